import type { RunEventOf } from '@rolecall/protocol';
import type { Hub } from '../../contract/hub.ts';
import type { Services } from '../../contract/services.ts';
import type { Prepared } from '../../plan/index.ts';
import type { Change } from '../../store/commit.ts';
import { founderChanges } from '../state/founder-changes.ts';
import type { RunState } from '../state/state.ts';
import { siteChanges } from './site-changes.ts';
import { renamedUseChanges } from './start.ts';

/**
 * What is remembered of a site as a plan of it begins to be carried out. A recipe is about one cluster, and says nothing of the rest of its site;
 * a drill founds its cluster again, in a site of its own.
 */
export function beginningChanges(services: Services, run: RunState, prepared: Prepared): readonly Change[] {
  const [{ created, decided }, { site, decisions }] = [run, prepared];
  const { intent } = created ?? {};
  // It is about hosts, whatever site is on them.
  if (intent?.is === 'patch') return [];
  const wish = intent?.is === 'recipe' ? intent : undefined;
  const anew: readonly Change[] =
    wish?.recipe === 'drill' && wish.former === 'none' ? [['forgetCluster', site.name, wish.use]] : [];
  // What was not known yet is decided, and written down, when its turn comes.
  const known = decisions.filter(({ use }) => decided.some((one) => one.use === use));
  // What else was decided for a drill is about the site itself.
  const own = wish?.recipe === 'drill' ? known.filter(({ use }) => use === wish.use) : known;
  const founders = founderChanges(site.name, own);
  if (wish !== undefined) return [...anew, ...founders];
  return [...founders, ...renamedUseChanges(site), ...siteChanges(services, run, prepared)];
}

/** Which hosts of a run are away as it begins: whoever follows it has seen no link of theirs end. */
export function awayEvents({ instances }: RunState, hub: Pick<Hub, 'isLinked'>): readonly RunEventOf<'linked'>[] {
  const hosts = new Set(instances.values().map(({ host }) => host));
  return [...hosts].filter((host) => !hub.isLinked(host)).map((host) => ({ event: 'linked', host, linked: false }));
}
