import type { Output, Period } from '@rolecall/protocol';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { freezeTimes, meaningOfZone, windowTimes } from '@rolecall/protocol/period-text';
import { splitList } from '@rolecall/protocol/token-grants';
import type { Command } from 'commander';
import { type Client, RefusedError } from '../client/client.ts';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { listing } from '../list.ts';
import { openClient } from '../open.ts';
import { siteNameOption } from '../options/site-options.ts';
import { printable } from '../views/printable.ts';
import { table } from '../views/table.ts';
import { warn } from '../warn.ts';

const EXAMPLES = `
Examples:
  controller maintenance add night --days Tue,Thu --from 22:00 --until 04:00 --time-zone Europe/Berlin
  controller maintenance freeze sale --site-name shop --from 2027-11-25T00:00 --until 2027-11-30T08:00
  controller maintenance remove sale`;

const asRow = ({ period, active, declaredFor }: Output<'windows.list'>[number]): string[] => [
  printable(period.name),
  period.is,
  period.site ?? '(all)',
  period.is === 'window' ? windowTimes(period) : freezeTimes(period),
  active ? 'yes' : 'no',
  declaredFor === undefined ? 'controller' : `site (${declaredFor.join(', ')})`,
];

/** A site that can no longer be evaluated must not hide the periods that are stored on the controller. */
async function listPeriods(client: Client, context: Context): Promise<Output<'windows.list'>> {
  try {
    return await client.call('windows.list', { declared: true });
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error;
    const stored = await client.call('windows.list', {});
    warn(
      context,
      'maintenance',
      diagnostic('check_skipped', `the sites' own windows and freezes are not listed: ${error.message}`),
    );
    return stored;
  }
}

/** `controller maintenance [add|freeze|remove]`: restricts when hosts may be changed, without editing a site. */
export const define: Define = (command, context) => {
  listing(command.addHelpText('after', EXAMPLES), context, {
    ask: (client) => listPeriods(client, context),
    document: (periods) => ({ schema: 'rolecall/windows/1', periods }),
    text: (periods) => table(['NAME', 'KIND', 'SITE', 'WHEN', 'ACTIVE', 'SOURCE'], periods.map(asRow)),
  });
  const setting = (subcommand: Command, is: Period['is'], format: string): Command =>
    siteNameOption(subcommand, 'only this site (default: all sites and hosts)')
      .requiredOption('--from <time>', `the start, as ${format}`)
      .requiredOption('--until <time>', `the end, as ${format}`)
      .option('--time-zone <zone>', 'an IANA time zone, such as Europe/Berlin', 'UTC')
      .action(async (name: string, { siteName, ...options }: { readonly siteName?: string }) => {
        const period = { is, name, site: siteName ?? null, ...options } as Period;
        const { active } = await openClient(context).call('windows.set', { period });
        context.stdout.write(`Saved the ${is} ${name}. It is ${active ? 'active' : 'not active'} now.\n`);
        const meaning = meaningOfZone(period.timeZone);
        if (meaning !== undefined) context.stdout.write(`The time zone ${period.timeZone} means ${meaning}.\n`);
      });
  setting(command.command('add <name>'), 'window', 'HH:MM')
    .description('add or replace a weekly maintenance window; apply and patch wait until one is open')
    .option('--days <days>', 'the days on which it opens, such as Tue,Thu (default: daily)', splitList);
  setting(command.command('freeze <name>'), 'freeze', 'YYYY-MM-DDTHH:MM').description(
    'add or replace a period in which apply and patch wait',
  );
  command
    .command('remove <name>')
    .description('remove a window or a freeze')
    .action(async (name: string) => {
      await openClient(context).call('windows.remove', { name });
      context.stdout.write(`removed ${name}\n`);
    });
};
