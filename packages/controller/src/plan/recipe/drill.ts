import type {
  Declared,
  HostName,
  RecipeDocument,
  RecipeRequest,
  SiteDocument,
  Source,
  StepDocumentOf,
  UseName,
} from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { isProgramDirectory } from '@rolecall/protocol/host-programs';
import { resourceId } from '@rolecall/protocol/id-parts';
import { flatMapAsync } from '../../async-arrays.ts';
import { resourcesIn } from '../../content/blobs/resources-in.ts';
import type { Services } from '../../contract/services.ts';
import { DRILL_MARKER } from '../../drill-site.ts';
import { appliedRowsOn } from '../../store/applied/applied.ts';
import { findHost } from '../../store/hosts/hosts.ts';

export { realSiteName } from '../../drill-site.ts';

/** Names are limited to 63 characters, including the `-drill` suffix. */
const MAX_USE_LENGTH = 57;

/**
 * Returns the site name that a recipe runs under. A drill gets its own name. Leases, cluster records, applied state,
 * frozen settings, outputs and jobs are all keyed by site name, so this isolates the drill from the real site.
 */
export const siteOfRecipe = (site: string, { recipe, use }: Pick<RecipeRequest, 'recipe' | 'use'>): string =>
  recipe === 'drill' ? `${site}${DRILL_MARKER}${use})` : site;

export const isOfDrill = (site: string): boolean => site.includes(DRILL_MARKER);

/**
 * Returns the name of a drill's cluster, e.g. `etcd-drill`. It is used for cleanup and for locks, which therefore never
 * conflict with those of the real cluster.
 */
export const drillUse = (use: UseName): UseName => `${use.slice(0, MAX_USE_LENGTH)}-drill` as UseName;

/** Returns the site used to set up a drill's members. Their identity files are not backed up. */
export const drilledSite = (site: SiteDocument, use: UseName): SiteDocument => ({
  ...site,
  name: siteOfRecipe(site.name, { recipe: 'drill', use }),
  roles: site.roles.map(({ identity: _, ...role }) => role),
});

/** Whether this run only cleans up. A failed drill is never resumed. */
export const isCleanupOnly = ({ recipe, former }: Pick<RecipeRequest, 'recipe' | 'former'>): boolean =>
  recipe === 'drill' && former !== 'none';

/**
 * Adapts a role's recipe for a drill: it takes separate locks, and always ends by restoring each host to its original
 * state.
 */
export function asDrill(document: RecipeDocument, request: RecipeRequest, source: Source): RecipeDocument {
  const cleanupStep = (host: HostName): StepDocumentOf<'remove'> => ({
    does: 'remove',
    title: `remove everything that was brought to ${host}, data included`,
    source,
    host,
    noReturn: null,
  });
  const note = 'this only cleans up an unfinished drill; run the same command again to start a new one';
  return {
    steps: isCleanupOnly(request) ? [] : document.steps,
    finally: [...document.finally, ...[...new Set(request.on)].map(cleanupStep)],
    locks: document.locks.map((lock) => (lock.of === 'cluster' ? { ...lock, cluster: drillUse(lock.cluster) } : lock)),
    notes: isCleanupOnly(request) ? [note] : document.notes,
  };
}

/**
 * Drops revoked hosts from a drill cleanup, so that it does not wait for them.
 * @throws ControllerError `not_enrolled` if no host remains
 */
export function withoutRevokedHosts({ database }: Services, request: RecipeRequest): RecipeRequest {
  if (!isCleanupOnly(request)) return request;
  const on = (request.on ?? []).filter((host) => findHost(database, host)?.revoked === false);
  if (on.length > 0) return { ...request, on };
  const lock = `cluster:${drillUse(request.use)}:topology`;
  throw new ControllerError('not_enrolled', 'every host of the unfinished drill was revoked', {
    hint: `there is nothing to clean up; run: controller locks release ${lock}`,
  });
}

/**
 * Marks a drill's resources for removal along with their data, unless they existed before. File systems are exempt,
 * because formatting cannot be undone. Whatever a real role on the host declares keeps its data: if that role is
 * removed before the cleanup, the agent can no longer tell whose data it is.
 */
export async function asThrowaway(
  { database, blobs }: Services,
  host: HostName,
  resources: readonly Declared[],
): Promise<readonly Declared[]> {
  const neighbours = (await appliedRowsOn(database, host)).filter(({ site }) => !isOfDrill(site));
  const theirs = await flatMapAsync(neighbours, ({ catalog }) => resourcesIn(blobs, catalog));
  const shared = new Set(theirs.map(({ kind, key }) => resourceId(kind, key)));
  return resources.map((declared): Declared => {
    const { remove, ...withoutRemove } = declared;
    if (shared.has(resourceId(declared.kind, declared.key)))
      return remove === 'keep' || isProgramDirectory(declared) ? declared : withoutRemove;
    return declared.kind === 'filesystem' || remove === 'always' ? declared : { ...declared, remove: 'made' };
  });
}
