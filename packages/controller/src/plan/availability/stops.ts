import type { CatalogResource, Change, JsonObject } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import { commandsIn, type Stop, stopsInCommand } from '@rolecall/protocol/command-stops';
import { isPackageKind, onlyMarksManual, transactionsOf } from '@rolecall/protocol/package-transaction';
import { hasPendingRestart } from '@rolecall/protocol/service-change';
import { kinds } from '@rolecall/resources';
import { disturbanceOf } from '../changes/disturbance.ts';

export type Resource = Pick<CatalogResource, 'kind' | 'key' | 'params'>;

/** A stop, and the resource that causes it. */
export type CausedStop = Stop & { readonly by: Pick<Resource, 'kind' | 'key'> };

const idOf = ({ kind, key }: Pick<Resource, 'kind' | 'key'>): string => `${kind}:${key}`;

/**
 * Returns the stops that planned changes may cause. `otherChanges` come from other roles that may precede it
 * on the host, and so make a conditional reboot necessary.
 */
export function stopsIn(
  resources: readonly Resource[],
  changes: readonly Change[],
  otherChanges: readonly Change[] = [],
): readonly CausedStop[] {
  const params = new Map(resources.map((resource) => [idOf(resource), resource.params]));
  const planned = changes.flatMap((change) =>
    stopsOfChange(change, params.get(idOf(change)) ?? {}).map((stop) => ({ ...stop, by: change })),
  );
  const unplanned = resources.flatMap((resource, index): readonly CausedStop[] => {
    if (runsUnlisted(resource, changes)) return stopsOfAction(resource);
    if (resource.kind !== 'reboot') return [];
    const earlier = [...changes.filter((change) => change.index < index), ...otherChanges];
    return earlier.some((change) => mayCallForReboot(change, resource.params)) ? [{ of: 'host', by: resource }] : [];
  });
  return [...planned, ...unplanned];
}

/** Plans don't list commands that claim to change nothing. */
const runsUnlisted = ({ params: { changesNothing, runOn } }: Resource, changes: readonly Change[]): boolean =>
  changesNothing === true && (!Array.isArray(runOn) || changes.some((change) => runOn.includes(idOf(change))));

function mayCallForReboot({ kind, key, action }: Change, { when, path, command }: JsonObject): boolean {
  if (when === 'once' || action === 'keep') return false;
  if (command !== undefined || key === (path ?? '/run/reboot-required')) return true;
  return isPackageKind(kind) || kind === 'command' || !Object.hasOwn(kinds, kind);
}

function stopsOfChange(change: Change, params: JsonObject): readonly Stop[] {
  const { kind, key, action } = change;
  if (action === 'keep' || onlyMarksManual(change)) return [];
  if (isPackageKind(kind)) return replacedPackages(change).map((name) => ({ of: 'package', name }));
  if (kind === 'service') return stopsUnit(change) ? [{ of: 'unit', name: key }] : [];
  if (action === 'remove' || (kind === 'reboot' && action === 'restore')) return [];
  return stopsOfAction({ kind, key, params });
}

function stopsUnit(change: Change): boolean {
  const { action, differences } = change;
  // A stopped service counts too, because its own role may start it first.
  if (action === 'remove' || hasPendingRestart(change)) return true;
  const onlyEnables = differences.length > 0 && differences.every(({ property }) => property === 'enabled');
  return !onlyEnables && disturbanceOf(change) === 'stops';
}

/** A package's own scripts restart its service when it is upgraded. */
function replacedPackages(change: Change): readonly string[] {
  const transactions = transactionsOf(change);
  const replaced = transactions.flatMap(({ steps }) => steps).filter(({ action }) => action !== 'install');
  const names = replaced.map(({ name }) => name);
  if (change.kind === 'package') return change.action === 'create' ? names : [change.key, ...names];
  return transactions.length === 0 || transactions.some(({ unknown }) => unknown !== undefined) ? ['*'] : names;
}

/** Returns the stops that a reboot, a command or an Ansible task causes when it runs. */
export function stopsOfAction(resource: Resource): readonly CausedStop[] {
  const { kind, params } = resource;
  if (kind === 'reboot') return [{ of: 'host', by: resource }];
  return commandsIn(kind, params).flatMap((command) =>
    stopsInCommand(command).map((stop) => ({ ...stop, by: resource })),
  );
}

/** Estimates the changes of a host that was offline during the plan. It gets its catalog if it reconnects in time. */
export function likelyChanges(applied: readonly Resource[], desired: readonly CatalogResource[]): readonly Change[] {
  const before = new Map(applied.map((resource) => [idOf(resource), canonical(resource.params)]));
  const differing = new Set(
    desired.filter((resource) => before.get(idOf(resource)) !== canonical(resource.params)).map(idOf),
  );
  return desired.flatMap(({ kind, key, source, params }, index) => {
    const triggers = [idOf({ kind, key }), params.restartOn ?? [], params.runOn ?? []].flat();
    const changes = triggers.some((id) => differing.has(String(id)));
    return changes ? [{ index, kind, key, source, action: 'update' as const, differences: [] }] : [];
  });
}
