import type { Output } from '@rolecall/protocol';
import { parseDiagnostic, readable } from '@rolecall/protocol/diagnostic';
import type { Diagnostic } from '@rolecall/protocol/diagnostic-list';
import { describeCommandWarning } from '../command-warning.ts';
import type { Define } from '../define.ts';
import { exitCode } from '../exit.ts';
import { listing } from '../list.ts';
import { openClient } from '../open.ts';
import { limitOption } from '../options/plan-options.ts';
import { reportText } from '../vulnerabilities/report.ts';
import { report as reportWarnings } from '../warn.ts';

const gapsOf = ({ warnings = [] }: Output<'vulnerabilities.list'>): readonly Diagnostic[] =>
  warnings.map((text) =>
    describeCommandWarning({ code: 'advisory_gap', ...parseDiagnostic(text) }, { subject: 'advisories' }),
  );

/** `controller vulnerabilities [ID]`: matches the installed packages with the imported advisories. */
export const define: Define = (command, context) => {
  limitOption(command).argument('[id]', 'only this CVE or advisory, for example CVE-2024-6387');
  listing(command, context, {
    ask: async (client, { limit = '*' }: { readonly limit?: string }, [id]) => {
      const report = await client.call('vulnerabilities.list', { where: limit, id });
      reportWarnings(context, gapsOf(report));
      return report;
    },
    where: ({ limit }) => limit,
    document: (report) => ({
      schema: 'rolecall/vulnerabilities/1',
      ...report,
      warnings: report.warnings?.map(readable),
    }),
    diagnostics: gapsOf,
    text: reportText,
    exitCode: ({ findings, unknown }) => exitCode({ changed: findings.length > 0, failed: unknown.length > 0 }),
  });
  command
    .command('import')
    .description('import advisories in the OSV format')
    .argument('<source>', 'a JSON file, a zip or tar.xz archive, a directory or a URL')
    .action(async (source: string) => {
      const { importAdvisories } = await import('../vulnerabilities/import.ts');
      await importAdvisories(openClient(context), context, source);
    });
};
