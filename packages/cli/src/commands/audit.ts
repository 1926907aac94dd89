import type { Output, Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Define } from '../define.ts';
import { listing } from '../list.ts';
import { openClient } from '../open.ts';
import { aliasOption } from '../options/aliases.ts';
import { parsePastTime } from '../options/parse-time.ts';
import { wholeNumber } from '../options/whole-number.ts';
import { table } from '../views/table.ts';

interface Options {
  readonly number: string;
  readonly who?: string;
  readonly action?: string;
  readonly about?: string;
  readonly since?: string;
}

/** `controller audit`: shows the latest audit entries. `audit verify` checks the whole chain. */
export const define: Define = (command, context) => {
  const filtered = command
    .option('-n, --number <count>', 'number of recent entries to show', '50')
    .option('--who <operator>', 'filter by operator')
    .option('--action <name>', 'filter by action, or by a prefix such as "runs."')
    .option('--about <text>', 'only entries that contain this text')
    .option('--since <time>', 'only entries since this time, such as 2h or 2026-12-01');
  listing(aliasOption(filtered, '--did', '--action'), context, {
    ask: (client, { number, who, action, about, since }: Options) =>
      client.call('audit.list', {
        limit: wholeNumber('--number', number, 10_000),
        ...(who === undefined ? {} : { operator: who }),
        ...(action === undefined ? {} : { verb: action }),
        ...(about === undefined ? {} : { subject: about }),
        ...(since === undefined ? {} : { since: parsePastTime(since) }),
      }),
    document: (rows) => ({ schema: 'rolecall/audit/1', rows }),
    text: (rows) => table(['ENTRY', 'TIME', 'OPERATOR', 'ACTION', 'DETAILS'], rows.toReversed().map(asRow)),
  });
  command
    .command('verify')
    .description('fail if any entries were modified, reordered or removed')
    .option('--known <hash>', 'a hash from an earlier verify, which the chain must contain')
    .action(async ({ known }: { readonly known?: string }) => {
      const input = known === undefined ? {} : { known: known as Sha256 };
      const { rows, head, broken } = await openClient(context).call('audit.verify', input);
      if (broken !== null) {
        throw new ControllerError('audit_broken', `the audit chain is broken at entry ${broken.seq}: ${broken.why}`, {
          hint: `the preceding ${rows} entries are intact; the store was modified directly, or restored from an older copy`,
        });
      }
      context.stdout.write(`verified ${rows} entries; the latest hash is ${head}\n`);
    });
  aliasOption(command, '--limit', '--number');
};

const asRow = ({ seq, at, operator, verb, subject }: Output<'audit.list'>[number]): string[] => [
  String(seq),
  new Date(at).toISOString(),
  operator,
  verb,
  subject,
];
