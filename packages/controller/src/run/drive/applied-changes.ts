import type { InstanceId, Json, JsonObject } from '@rolecall/protocol';
import { type SiteVersion, versionOf } from '../../plan/site-version.ts';
import { appliedAfter, appliedFrozen } from '../../store/applied.ts';
import type { Change } from '../../store/commit.ts';
import type { Database } from '../../store/database.ts';
import type { InstanceState } from '../state/instance-state.ts';
import type { RunState } from '../state/state.ts';

type Known = Pick<InstanceState, 'instance' | 'after' | 'becomes' | 'formerly'>;

/** What else is noted with an instance that is up. */
export interface Noted {
  readonly output?: Json | undefined;
  readonly frozen?: JsonObject | null | undefined;
  /** What it waits for in its site, where that is not what it waited for in the run. */
  readonly after?: readonly InstanceId[] | undefined;
  /** In a rollback: the version of the site that it has returned to. */
  readonly version?: SiteVersion | undefined;
}

/** What the next plan knows of an instance: the catalog that counts as applied. A run that is undone leaves the one before it. */
export function appliedChanges(
  database: Database,
  { created }: Pick<RunState, 'created'>,
  known: Known,
  { output, frozen, after: own, version }: Noted = {},
): readonly Change[] {
  if (created === null) return [];
  const { site, run, intent } = created;
  const { instance, becomes } = known;
  const renamed = known.formerly.map((former) => ['forgetApplied', site, former] as const);
  const back = ['identitiesAreBack', site, instance, known.formerly] as const;
  // A failed run may have left writes before the run that is rolled back, and they are on the host again.
  const restored = intent.is === 'undo' ? [['restoreWrites', { site, instance, run: intent.run }] as const] : [];
  if (becomes === null) return [['forgetApplied', site, instance], back, ...renamed, ...restored];
  const source = intent.is === 'undo' ? version : versionOf(database, created);
  const applied = {
    ...{ site, instance, run, catalog: becomes, version: source && { run: source.run, bundle: source.bundle } },
    // What is undone goes backwards through the graph: what it waits for in this run is not what it needs.
    after: intent.is === 'undo' ? appliedAfter(database, site, instance) : (own ?? known.after),
    ...(output === undefined ? {} : { output }),
    // The first that was noted stays; a role of a later release may name more.
    ...(frozen == null ? {} : { frozen: { ...frozen, ...appliedFrozen(database, site, instance) } }),
  };
  return [['noteApplied', applied], back, ...renamed, ...restored];
}
