import type { Output, VersionRow } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Command } from 'commander';
import type { Client } from './client/client.ts';
import type { Context } from './context.ts';
import { listing } from './list.ts';
import { printable } from './views/printable.ts';
import { table } from './views/table.ts';

export const MAX_VERSIONS = 1_000;

/** Returns the given site, or else the only applied site. */
export async function siteNamed(client: Client, name: string | undefined): Promise<string> {
  if (name !== undefined) return name;
  const sites = (await client.call('sites.list', {})).filter(({ applied }) => applied !== null).map(({ site }) => site);
  const [only, ...others] = sites;
  if (only === undefined) throw new ControllerError('no_site', 'no site has been applied yet');
  if (others.length === 0) return only;
  throw new ControllerError('ambiguous', `specify one of the sites: ${sites.join(', ')}`);
}

/** Adds `history` to `controller sites`. */
export function defineHistory(command: Command, context: Context): void {
  listing(
    command.command('history [site]').description("list a site's versions, and the hosts that have each"),
    context,
    {
      ask: async (client, _, [name]) => {
        const site = await siteNamed(client, name);
        return { site, ...(await client.call('site.history', { site, limit: MAX_VERSIONS })) };
      },
      document: (history) => ({ schema: 'rolecall/site-history/1', ...history }),
      text: historyText,
    },
  );
}

const historyText = ({ desired, versions, more }: Output<'site.history'>): string =>
  table(
    ['VERSION', 'STATE', 'HOSTS', 'CREATED', 'OPERATOR', 'COMMIT', 'RUN', 'PARAMETERS'],
    versions.map((row) => asRow(row, row.version === desired)),
  ) + (more > 0 ? `${more} more versions are not shown.\n` : '');

const asRow = (
  { version, state, hosts, at, operator, git, run, parameters }: VersionRow,
  isDesired: boolean,
): string[] => [
  `${version}`,
  isDesired ? `${state}, desired` : state,
  hosts.text,
  new Date(at).toISOString().replace(/\.\d+/, ''),
  operator,
  git === undefined ? '' : `${git.commit.slice(0, 12)}${git.dirty ? '-dirty' : ''}`,
  run,
  printable(
    Object.entries(parameters)
      .map(([name, value]) => `${name}=${value}`)
      .join(' '),
  ),
];
