import type { HostRow, SiteDrift } from '@rolecall/protocol';
import type { Define } from '../define.ts';
import { EXIT } from '../exit.ts';
import { listing } from '../list.ts';
import { limitOption } from '../plan-options.ts';
import { readPlan } from '../plan-run.ts';
import { printable } from '../views/printable.ts';
import { since } from '../views/since.ts';

interface Options {
  readonly check?: boolean;
  readonly limit?: string;
}

/** `controller drift`: which hosts are no longer as they were applied, since when, and in what. */
export const define: Define = (command, context) => {
  limitOption(command).option('--check', 'check all hosts now (default: show the result of the last check)');
  let isChecked = false;
  listing(command, context, {
    ask: async (client, { check, limit }: Options) => {
      // Watched, it is checked once, and then shows what others find.
      if (check === true && !isChecked)
        for (const { run } of await client.call('drift.check', {})) await readPlan(client, context, run);
      isChecked = true;
      const sites = await client.call('drift.list', {});
      return limit === undefined ? sites : sites.map(onHosts(await client.call('hosts.list', { where: limit })));
    },
    where: ({ limit }) => limit,
    document: (sites) => ({ schema: 'rolecall/drift/1', sites }),
    text: (sites) => sites.map(textOf).join(''),
    exitCode: (sites) => (sites.some(({ drifted }) => drifted.length > 0) ? EXIT.changed : EXIT.fine),
  });
};

/** What is known of some hosts only. */
function onHosts(hosts: readonly HostRow[]): (site: SiteDrift) => SiteDrift {
  const names = new Set(hosts.map(({ name }) => name));
  return (site) => ({
    ...site,
    away: site.away.filter((host) => names.has(host)),
    drifted: site.drifted.filter(({ host }) => names.has(host)),
  });
}

function textOf({ site, checked, away, drifted, why }: SiteDrift): string {
  if (why !== undefined) return `${site}: drift is unknown: ${why}. Apply it first\n`;
  if (checked === null) return `${site}: not checked since its last apply: controller drift --check\n`;
  const missing = away.length === 0 ? '' : `; ${away.join(', ')} could not be asked`;
  const head = `${site}, checked ${since(checked)} ago: ${drifted.length === 0 ? 'as it was applied' : 'no longer as it was applied'}${missing}\n`;
  const lines = drifted.flatMap(({ host, use, since: from, changes }) => [
    `  ${host} ${use}, for at least ${since(from)}\n`,
    ...changes.map((change) => `    ${printable(change)}\n`),
  ]);
  return head + lines.join('');
}
