import type { Output } from '@rolecall/protocol';
import { parseDiagnostic } from '@rolecall/protocol/diagnostic';
import { describeError, describeWarning } from '@rolecall/protocol/run-diagnostics';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { refreshEditorConfig } from '../editor-config.ts';
import { EXIT } from '../exit.ts';
import { failOnWarningOption } from '../options/fail-on-warning.ts';
import { type ParameterOptions, parameterOptions } from '../options/site-parameters.ts';
import { printFindings, SITE_ARGUMENT, siteFile, uploadSite } from '../site.ts';
import { type ControllerHandle, connectOrStartTemporary, validateBundle } from '../temporary-controller.ts';
import { showSource } from '../views/source-location.ts';
import { fromController, logOf, report } from '../warn.ts';

interface Options extends ParameterOptions {
  readonly json?: boolean;
}

/** `controller validate SITE`: reports all errors in a site with their source locations, without changing anything. */
export const define: Define = (command, context) => {
  parameterOptions(command)
    .argument(...SITE_ARGUMENT)
    .option('--json', 'output as JSON')
    .addOption(failOnWarningOption())
    .action(async (site: string | undefined, options: Options) => {
      refreshEditorConfig(siteFile(site));
      await using controller = await connectOrStartTemporary(context);
      process.exitCode = await validate(controller, context, site, options);
    });
};

async function validate(
  { client, alone }: ControllerHandle,
  context: Context,
  site: string | undefined,
  options: Options,
): Promise<number> {
  const json = options.json === true;
  const loaded = await uploadSite(client, context, site, options);
  const result: Output<'site.validate'> = loaded.ok
    ? await validateBundle({ client, alone }, context, loaded.bundle)
    : { site: null, findings: [...loaded.findings] };
  const { findings, warnings = [] } = result;
  const { name: subject = siteFile(site), acceptWarnings } = result.site ?? {};
  const log = logOf(context);
  const inSource = log.release(acceptWarnings);
  const ofSite = warnings.map((text) =>
    describeWarning(parseDiagnostic(fromController(text)), { subject }, acceptWarnings),
  );
  report(context, ofSite);
  if (json) {
    const errors = findings.map((finding) => describeError(finding, finding.at ? showSource(finding.at) : subject));
    const document = {
      schema: 'rolecall/findings/1',
      findings,
      warnings: [...inSource.map((it) => `${it.subject}: ${it.message}`), ...ofSite.map((it) => it.message)],
      diagnostics: [...log.all, ...errors],
    };
    context.stdout.write(`${JSON.stringify(document)}\n`);
  } else printFindings(findings, context);
  if (findings.length > 0 || result.site === null) return EXIT.refused;
  const { name, hosts, uses } = result.site;
  if (!json)
    context.stdout.write(
      `${name}: ${pluralize(Object.keys(hosts).length, 'host', 'hosts')}, ${pluralize(uses.length, 'role use', 'role uses')}; no errors\n`,
    );
  if (alone) context.stderr.write(NO_CONTROLLER_NOTE);
  return EXIT.success;
}

const NO_CONTROLLER_NOTE =
  'no controller is running, so checks that depend on host facts or secret values were skipped\n';

const pluralize = (count: number, singular: string, plural: string): string =>
  `${count} ${count === 1 ? singular : plural}`;
