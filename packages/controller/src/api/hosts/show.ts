import type { HostDrift, HostInstance, HostName, InstanceId, Outcome, Output, RunId } from '@rolecall/protocol';
import { flatMapAsync } from '../../async-arrays.ts';
import { loadPaths, viewHosts } from '../../query/select.ts';
import { siteDrift } from '../../run/drift/drift.ts';
import { appliedOn } from '../../store/applied/applied.ts';
import { enrolledAt } from '../../store/hosts/hosts.ts';
import { instanceFailures } from '../../store/instances/instance-failures.ts';
import { partialWrites } from '../../store/instances/partial-writes.ts';
import { endOf, findRun } from '../../store/runs/runs.ts';
import { type HostParts, ROW_PATHS, rowBuilder } from './row.ts';

/** Maximum number of instance outcomes to cache. */
const MAX_CACHED_OUTCOMES = 20_000;

/** Builds the detail view of a host. The web console polls this, so expensive lookups that cannot change are cached. */
export class HostDetailsReader {
  readonly #parts: HostParts;
  /** Outcomes of instances in finished runs. */
  readonly #outcomes = new Map<string, Outcome | undefined>();

  constructor(parts: HostParts) {
    this.#parts = parts;
  }

  /** Returns a host's status, its applied instances and their drift, or undefined if there is no such host. */
  async show(name: HostName): Promise<Output<'hosts.show'> | undefined> {
    const { database, hub } = this.#parts;
    const [view] = await viewHosts(database, hub.isLinked, [name]);
    if (view === undefined) return undefined;
    await loadPaths([view], ROW_PATHS);
    const failures = (await instanceFailures(database, { hosts: [name] })).filter(
      ({ outcome }) => outcome !== 'incomplete',
    );
    // A failure replaces the applied state of its instance, which may never have been applied.
    const entries = new Map(
      [...(await appliedOn(database, name)), ...failures].map((entry) => [`${entry.site} ${entry.instance}`, entry]),
    );
    const applied = await flatMapAsync([...entries.values()], async (entry) => (await this.#latestState(entry)) ?? []);
    return {
      host: (await rowBuilder(this.#parts, [name]))(view),
      enrolled: enrolledAt(database, name),
      applied,
      drift: await this.#driftOn(name, new Set(applied.map(({ site }) => site))),
    };
  }

  /** Describes an instance as of `run`, or of a later run that has started to change it. */
  async #latestState({
    site,
    instance,
    run,
  }: Pick<HostInstance, 'site' | 'instance' | 'run'>): Promise<HostInstance | undefined> {
    const { database } = this.#parts;
    const writers = (await partialWrites(database, site, instance)).map((write) => write.run);
    const runs = await flatMapAsync([...new Set([run, ...writers])], async (id) => (await findRun(database, id)) ?? []);
    const last = runs.toSorted((a, b) => a.started - b.started).at(-1);
    if (last === undefined) return undefined;
    const outcome = (await this.#outcomeOf(last.run, instance)) ?? null;
    return { site, instance, run: last.run, operator: last.operator, started: last.started, outcome };
  }

  async #outcomeOf(run: RunId, instance: InstanceId): Promise<Outcome | undefined> {
    const { database } = this.#parts;
    const key = `${run} ${instance}`;
    if (this.#outcomes.has(key)) return this.#outcomes.get(key);
    const isOpen = (await findRun(database, run))?.finished == null;
    const outcome = (await endOf(database, run, instance))?.outcome;
    if (isOpen) return outcome;
    if (this.#outcomes.size >= MAX_CACHED_OUTCOMES) this.#outcomes.clear();
    this.#outcomes.set(key, outcome);
    return outcome;
  }

  async #driftOn(host: HostName, sites: ReadonlySet<string>): Promise<HostDrift[]> {
    const found: HostDrift[] = [];
    for (const site of sites) {
      const known = await siteDrift(this.#parts.database, site, host);
      if (known === undefined) continue;
      const { checked, unknown, drifted } = known;
      const why = [...new Set(unknown.map((entry) => entry.why))].join('; ');
      found.push({ site, checked, ...(why === '' ? {} : { why }), drifted });
    }
    return found;
  }
}
