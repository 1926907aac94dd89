import { writeFile } from 'node:fs/promises';
import type { Measured } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { describeFinding, mergeDiagnostics } from '@rolecall/protocol/run-diagnostics';
import { readSavedText } from '@rolecall/protocol/saved-text';
import type { Client } from '../client/client.ts';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { EXIT } from '../exit.ts';
import { openClient } from '../open.ts';
import { failOnWarningOption } from '../options/fail-on-warning.ts';
import { type ParameterOptions, parameterOptions } from '../options/site-parameters.ts';
import { printFindings, SITE_ARGUMENT, uploadSite } from '../site.ts';
import { diagnosticLines } from '../views/diagnostic-text.ts';
import { preflightCount, preflightTable } from '../views/preflight-text.ts';
import { styleFor } from '../views/style.ts';
import { logOf } from '../warn.ts';

interface Options extends ParameterOptions {
  readonly facts?: string;
  readonly saveFacts?: string;
  readonly json?: boolean;
}

/** Enough for the facts of 10,000 hosts. */
const MAX_FACTS_BYTES = 256 * 1024 * 1024;

/** `controller preflight SITE`: checks that the hosts meet the site's requirements, without changing anything. */
export const define: Define = (command, context) => {
  parameterOptions(command)
    .argument(...SITE_ARGUMENT)
    .option('--facts <file>', 'check against the facts in this file, for machines that do not exist yet')
    .option('--save-facts <file>', 'save the measured facts to this file')
    .option('--json', 'output as JSON')
    .addOption(failOnWarningOption())
    .action(async (site: string | undefined, options: Options) => {
      process.exitCode = await preflight(openClient(context), context, site, options);
    });
};

async function preflight(
  client: Client,
  context: Context,
  path: string | undefined,
  options: Options,
): Promise<number> {
  const measured = options.facts === undefined ? null : readMeasured(options.facts);
  const loaded = await uploadSite(client, context, path, options);
  if (!loaded.ok) {
    printFindings(loaded.findings, context);
    return EXIT.refused;
  }
  const result = await client.call('site.preflight', { bundle: loaded.bundle, measured });
  const { site, findings } = result;
  if (options.saveFacts !== undefined)
    await writeFile(options.saveFacts, `${JSON.stringify(result.measured, null, 2)}\n`);
  const hosts = Object.keys(site.hosts).length;
  const log = logOf(context);
  log.release(site.acceptWarnings);
  const found = mergeDiagnostics(findings.map((finding) => describeFinding(finding, site.acceptWarnings)));
  log.add(found);
  const diagnostics = [...log.all, ...found.filter(({ severity }) => severity === 'error')];
  const style = styleFor(context.stdout);
  const lines =
    options.json === true
      ? [JSON.stringify({ schema: 'rolecall/preflight/1', site: site.name, hosts, findings, diagnostics })]
      : [
          ...diagnosticLines(log.takeUnshown(), style),
          `${preflightTable(findings, style)}${preflightCount(site.name, hosts, findings, log.all)}`,
        ];
  context.stdout.write(`${lines.join('\n')}\n`);
  return findings.some(({ severity }) => severity === 'error') ? EXIT.refused : EXIT.success;
}

/**
 * Parses a facts file. The controller validates its contents.
 * @throws ControllerError if the file cannot be read
 */
function readMeasured(file: string): Measured {
  try {
    return JSON.parse(readSavedText(file, MAX_FACTS_BYTES)) as Measured;
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause);
    throw new ControllerError('bad_facts', `cannot read ${file}: ${reason}`, {
      hint: 'to create a starting point, save the facts of real hosts with --save-facts',
      cause,
    });
  }
}
