import { writeFile } from 'node:fs/promises';
import type { Measured } from '@rolecall/protocol';
import { readSavedText } from '@rolecall/protocol/saved-text';
import { ControllerError } from '../../error.ts';
import type { Client } from '../client/client.ts';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { EXIT } from '../exit.ts';
import { openClient } from '../open.ts';
import { bringSite, printFindings, SITE_ARGUMENT } from '../site.ts';
import { type ParameterOptions, parameterOptions } from '../site-parameters.ts';
import { preflightCount, preflightTable } from '../views/preflight-text.ts';
import { styleFor } from '../views/style.ts';

interface Options extends ParameterOptions {
  readonly facts?: string;
  readonly saveFacts?: string;
  readonly json?: boolean;
}

/** Enough for the facts of 10,000 hosts. */
const MAX_FACTS_BYTES = 256 * 1024 * 1024;

/** `controller preflight SITE`: everything that its machines lack, before anything is touched. */
export const define: Define = (command, context) => {
  parameterOptions(command)
    .argument(...SITE_ARGUMENT)
    .option('--facts <file>', 'check the figures in this file instead of the hosts, for machines that do not exist yet')
    .option('--save-facts <file>', 'write the measured figures to this file')
    .option('--json', 'print one JSON document')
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
  const brought = await bringSite(client, context, path, options);
  if (!brought.ok) {
    printFindings(brought.findings, context);
    return EXIT.refused;
  }
  const answered = await client.call('site.preflight', { bundle: brought.bundle, measured });
  const { site, findings } = answered;
  if (options.saveFacts !== undefined)
    await writeFile(options.saveFacts, `${JSON.stringify(answered.measured, null, 2)}\n`);
  const hosts = Object.keys(site.hosts).length;
  if (options.json === true)
    context.stdout.write(`${JSON.stringify({ schema: 'rolecall/preflight/1', site: site.name, hosts, findings })}\n`);
  else {
    if (findings.length > 0) context.stdout.write(preflightTable(findings, styleFor(context.stdout)));
    context.stdout.write(`${preflightCount(site.name, hosts, findings)}\n`);
  }
  return findings.some(({ severity }) => severity === 'error') ? EXIT.refused : EXIT.fine;
}

/** The controller looks closer at what it says. @throws ControllerError for a file that cannot be read */
function readMeasured(file: string): Measured {
  try {
    return JSON.parse(readSavedText(file, MAX_FACTS_BYTES)) as Measured;
  } catch (cause) {
    const why = cause instanceof Error ? cause.message : String(cause);
    throw new ControllerError('bad_facts', `${file} cannot be read: ${why}`, {
      hint: 'controller preflight SITE --save-facts FILE writes one to start from',
      cause,
    });
  }
}
