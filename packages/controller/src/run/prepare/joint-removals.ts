// Whichever role drops a shared resource last removes it, with that role's `remove` setting.
import {
  type CatalogResource,
  type Fault,
  type HostName,
  type InstanceId,
  MAX_SIBLINGS,
  REVISION_OF_SIBLINGS,
} from '@rolecall/protocol';
import { isProgramDirectory } from '@rolecall/protocol/host-programs';
import { resourceId } from '@rolecall/protocol/id-parts';
import { type KnownKind, kinds } from '@rolecall/resources';
import { flatMapAsync } from '../../async-arrays.ts';
import { resourcesIn } from '../../content/blobs/resources-in.ts';
import type { Services } from '../../contract/services.ts';
import type { RunState } from '../state/state.ts';
import { hostInstances } from './host-instances.ts';

export type Deps = Pick<Services, 'database' | 'blobs' | 'hub'>;
type Declaration = CatalogResource & { readonly by: InstanceId };

const LEAVES_NOTHING = /^(absent|assert|command|exclusive|liveSettings|packageUpdates|reboot|unmanaged|wait)$/;
export const UPGRADE = 'controller hosts upgrade';

export const idOf = ({ kind, key }: Pick<CatalogResource, 'kind' | 'key'>): string => resourceId(kind, key);
const deletesData = ({ remove }: CatalogResource): boolean => remove === 'always' || remove === 'made';
export const isRemovedByDefault = ({ kind, remove }: CatalogResource): boolean =>
  remove !== 'keep' && kinds[kind as string as KnownKind]?.holdsData !== true;
export const isRemoved = (dropped: CatalogResource): boolean => deletesData(dropped) || isRemovedByDefault(dropped);

export const hasOlderAgent = ({ hub }: Deps, host: HostName, revision = REVISION_OF_SIBLINGS): boolean =>
  (hub.revisionOf(host) ?? revision) < revision;

/** Whether the host has more instances than `siblingsOf` can send to its agent. */
function isCrowded(run: RunState, host: HostName): boolean {
  const roles = run.instances.onHost(host).filter(({ job }) => job === null);
  const names = roles.flatMap(({ instance, formerly }) => [instance, ...formerly]);
  return names.length > MAX_SIBLINGS + 1;
}

/** Returns the previous declarations of each resource that several instances drop, and that none declares afterwards. */
export async function jointDrops(
  { database, blobs }: Deps,
  run: RunState,
  host: HostName,
): Promise<readonly Declaration[][]> {
  const edited = run.instances.onHost(host).filter(({ job, applied, becomes }) => job === null && applied !== becomes);
  if (edited.length < 2 || run.created?.intent.is === 'undo') return [];
  const { before, after } = await hostInstances(database, run, host);
  const former = await flatMapAsync(
    before.filter(({ catalog }) => after.every((other) => other.catalog !== catalog)),
    async ({ instance, catalog }) =>
      (await resourcesIn(blobs, catalog)).map((resource) => ({ ...resource, by: instance })),
  );
  const shared = [...Map.groupBy(former, idOf)].filter(([, all]) => all.length > 1 && !all.some(isProgramDirectory));
  if (shared.length === 0) return [];
  const declared = new Set((await flatMapAsync(after, ({ catalog }) => resourcesIn(blobs, catalog))).map(idOf));
  return shared.flatMap(([id, all]) =>
    declared.has(id) ? [] : [all.filter(({ kind }) => !LEAVES_NOTHING.test(kind))],
  );
}

/** Returns the IDs that one plan on the host removes and another keeps. */
function disputedOn(run: RunState, host: HostName): ReadonlySet<string> {
  const changes = run.instances.onHost(host).flatMap(({ planned }) => planned?.changes ?? []);
  const kept = new Set(changes.filter(({ action }) => action === 'keep').map(idOf));
  return new Set(changes.filter((change) => change.action === 'remove' && kept.has(idOf(change))).map(idOf));
}

/** Refuses a joint removal that depends on which role runs last, or that deletes data without the plan listing it. */
export async function whyNotRemoveJointly(deps: Deps, run: RunState, host: HostName): Promise<Fault | undefined> {
  const [isOlder, disputed] = [hasOlderAgent(deps, host), disputedOn(run, host)];
  const hasTooMany = isCrowded(run, host);
  if (!isOlder && !hasTooMany && disputed.size === 0) return undefined;
  for (const all of await jointDrops(deps, run, host)) {
    const [first] = all;
    if (first === undefined) continue;
    const what = `${first.kind} ${first.key}`;
    const other = all.find(({ remove }) => remove !== first.remove);
    const isUnlisted = isOlder && all.some(deletesData);
    if (other !== undefined && (isUnlisted || disputed.has(idOf(first))))
      return {
        code: 'conflict',
        message: `${first.by} and ${other.by} both drop ${what}, but their \`remove\` settings differ`,
        hint: 'drop it from one role per apply, and last from the role whose setting you want',
      };
    if (isUnlisted)
      return {
        code: 'older_agent',
        message: `several roles drop ${what}, and the agent on ${host} is too old to plan the deletion of its data`,
        hint: `drop it from one role per apply, or run: ${UPGRADE}`,
      };
    if (hasTooMany && all.some(isRemoved))
      return {
        code: 'conflict',
        message: `several roles drop ${what}, and ${host} has too many roles to plan that (over ${MAX_SIBLINGS})`,
        hint: 'drop it from one role per apply',
      };
  }
  return undefined;
}
