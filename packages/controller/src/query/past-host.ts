import type { Json } from '@rolecall/protocol';
import type { Database } from '../store/core/database.ts';
import { begins, undo } from '../store/fact-values/difference.ts';
import { packageIn } from '../store/fact-values/paths.ts';
import { wholeAt } from '../store/fact-values/values-at.ts';
import { changesByHost, historyCompleteSince, lastBatches, type StoredChange } from '../store/facts/fact-history.ts';
import { groupOf, hasHistory } from './named-paths.ts';
import { type HostView, loadPaths } from './select.ts';

const NOT_REPORTED = { unknown: 'this host had not reported this fact at that time' };

/** Changes are loaded for a package, or for the whole fact group of any other path. */
const subjectOf = (path: string): string => (packageIn(path) === undefined ? groupOf(path) : path);

/** Changes by subject and host. */
type Changes = Map<string, ReadonlyMap<string, readonly StoredChange[]>>;

/** A host's facts at a past time: the current facts with all later changes undone. */
export class PastHost {
  readonly view: HostView;
  readonly #now: HostView;
  readonly #hasHistory: boolean;
  readonly #changes: Changes;
  readonly #groups = new Map<string, Json>();

  /**
   * Loads paths as they were at a time in epoch milliseconds. `views` must be fresh from one call to `viewHosts`. Omits
   * hosts that report a change during the call, because their facts and history may not match.
   */
  static async load(
    database: Database,
    views: readonly HostView[],
    paths: readonly string[],
    at: number,
  ): Promise<readonly PastHost[]> {
    const hosts = views.map(({ host }) => host.name);
    const before = await lastBatches(database, hosts, at);
    await loadPaths(views, ['hostname', ...paths]);
    const changes: Changes = new Map();
    for (const path of new Set(paths.filter(hasHistory).map(subjectOf))) {
      const byHost = await changesByHost(database, [...before.keys()], { after: at, path });
      changes.set(path, byHost);
      if (groupOf(path) !== 'package') await views[0]?.columns?.loadGroup([...byHost.keys()], path);
    }
    const after = await lastBatches(database, hosts, at);
    const stable = views.filter(({ host }) => before.get(host.name) === after.get(host.name));
    // The start of the history is read last, in case changes were pruned in the meantime.
    return Promise.all(
      stable.map(
        async (view) => new PastHost(view, changes, at >= (await historyCompleteSince(database, view.host.name))),
      ),
    );
  }

  private constructor(now: HostView, changes: Changes, isComplete: boolean) {
    this.#now = now;
    this.#changes = changes;
    this.#hasHistory = isComplete;
    this.view = {
      ...now,
      plain: (path) => (this.isKnown(path) && this.#changesOf(path).length === 0 ? now.plain(path) : undefined),
      version: (name) => this.#version(name),
      said: (group) => ({ [group]: this.#group(group) }),
    };
  }

  /** Whether the host had reported this path by then, and no later change has been pruned. */
  isKnown(path: string): boolean {
    if (!this.#hasHistory || this.#changesOf(path).some((change) => begins(change, path))) return false;
    return this.#now.plain('hostname') !== undefined;
  }

  #changesOf(path: string): readonly StoredChange[] {
    const byHost = this.#changes.get(subjectOf(path));
    if (byHost === undefined) throw new Error(`the history of "${path}" was not loaded`);
    return byHost.get(this.#now.host.name) ?? [];
  }

  #version(name: string): ReturnType<HostView['version']> {
    const path = `package.${name}`;
    if (!this.isKnown(path)) return NOT_REPORTED;
    const first = this.#changesOf(path).at(-1);
    return first === undefined ? this.#now.version(name) : (first.before as string | undefined);
  }

  #group(group: string): Json {
    const cached = this.#groups.get(group);
    if (cached !== undefined) return cached;
    const past = this.isKnown(group) ? this.#rewind(group) : NOT_REPORTED;
    this.#groups.set(group, past);
    return past;
  }

  #rewind(group: string): Json {
    const now: { readonly [key: string]: Json } = { [group]: wholeAt(this.#now.said(group), [group]) };
    const batches = Map.groupBy(this.#changesOf(group), (change) => change.together);
    const past = [...batches.values()].reduce((document, changes) => undo(document, changes, NOT_REPORTED), now);
    return past[group] ?? null;
  }
}
