import type { Define } from '../define.ts';
import { exitCode } from '../exit.ts';
import { listing } from '../list.ts';
import { openClient } from '../open.ts';
import { limitOption } from '../options/plan-options.ts';
import { printable } from '../views/printable.ts';
import { reportText } from '../vulnerabilities/report.ts';

/** `controller vulnerabilities [ID]`: matches the installed packages with the imported advisories. */
export const define: Define = (command, context) => {
  limitOption(command).argument('[id]', 'only this CVE or advisory, for example CVE-2024-6387');
  listing(command, context, {
    ask: async (client, { limit = '*' }: { readonly limit?: string }, [id]) => {
      const report = await client.call('vulnerabilities.list', { where: limit, id });
      for (const warning of report.warnings ?? []) context.stderr.write(`warning: ${printable(warning)}\n`);
      return report;
    },
    where: ({ limit }) => limit,
    document: (report) => ({ schema: 'rolecall/vulnerabilities/1', ...report }),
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
