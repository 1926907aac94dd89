import { filterAsync } from '../async-arrays.ts';
import type { Handlers } from '../contract/handler.ts';
import type { RunService } from '../contract/services.ts';
import { driftOf } from '../run/drift/drift.ts';
import { checkedSites, targetsOf } from '../run/drift/targets.ts';
import type { Parts } from './parts.ts';

/** The API methods that check for drift and report it. */
export const driftHandlers = (
  { database }: Pick<Parts, 'database'>,
  checkDrift: RunService['checkDrift'],
): Handlers<'drift.list' | 'drift.check' | 'sites.check'> => ({
  'drift.list': () => driftOf(database),
  'drift.check': async (_, caller) =>
    Promise.all(
      (
        await filterAsync(await checkedSites(database), async (site) => (await targetsOf(database, site)).length > 0)
      ).map(async (site) => ({ site, run: await checkDrift(site, caller) })),
    ),
  'sites.check': async ({ site }, caller) => ({ run: await checkDrift(site, caller) }),
});
