import type { RunbookRow } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import type { PlanDeps } from '../../plan/deps.ts';
import type { Reach } from '../../query/reach.ts';
import { appliedStates, sitesOnHosts } from '../../store/applied-state.ts';
import { summariseHosts } from '../sites/host-summary.ts';

/** Lists the applied runbooks whose hosts are all within `reach`. */
export async function listRunbooks(planning: PlanDeps, reach: Reach | undefined): Promise<RunbookRow[]> {
  const { database } = planning.services;
  const rows: RunbookRow[] = [];
  for (const site of await sitesOnHosts(database)) {
    const states = (await appliedStates(database, site)).toSorted((a, b) => b.at - a.at);
    for (const [name, members] of Map.groupBy(states, ({ instance }) => partsOfInstance(instance).use)) {
      const hosts = members.map(({ instance }) => partsOfInstance(instance).host);
      const bundle = members[0]?.bundle;
      if (bundle == null || hosts.some((host) => reach?.has(host) === false)) continue;
      const evaluator = planning.evaluatorOf(bundle);
      const { uses, roles } = await evaluator.ask({ call: 'site' });
      const roleName = uses.find(({ use }) => use === name)?.role;
      if (!roles.some((role) => role.name === roleName && role.recipes?.includes('runbook'))) continue;
      const fields = await evaluator.ask({ call: 'form', runbook: name });
      rows.push({ site, name, hosts: summariseHosts(hosts), fields });
    }
  }
  return rows.sort((a, b) => `${a.site} ${a.name}`.localeCompare(`${b.site} ${b.name}`));
}
