import type { HostDrift, HostInstance, HostName, InstanceId, Outcome, Output, RunId } from '@rolecall/protocol';
import { siteDrift } from '../drift/drift.ts';
import { viewHosts } from '../query/select.ts';
import { appliedOn } from '../store/applied.ts';
import { certificateEnds } from '../store/certificates.ts';
import { enrolledAt } from '../store/hosts.ts';
import { appliesSince, endOf, findRun } from '../store/runs.ts';
import { type HostParts, rowOf } from './row.ts';

/** So many ends of instances are remembered. */
const MOST_ENDS = 20_000;

/** Single hosts with what is applied there. Pages ask again and again: what takes long to find out is remembered for as long as it stays so. */
export class ShownHosts {
  readonly #parts: HostParts;
  /** How instances ended in runs that are over. */
  readonly #ends = new Map<string, Outcome | undefined>();

  constructor(parts: HostParts) {
    this.#parts = parts;
  }

  /** How a host stands, what is applied there, and what of that has drifted. Nothing where there is none of this name. */
  async show(name: HostName): Promise<Output<'hosts.show'> | undefined> {
    const { database, hub } = this.#parts;
    const [view] = viewHosts(database, hub.isLinked, [name]);
    if (view === undefined) return undefined;
    const applied = appliedOn(database, name).flatMap((one) => this.#asLeft(one) ?? []);
    return {
      host: rowOf(this.#parts, view, certificateEnds(database, [name]).get(name)),
      enrolled: enrolledAt(database, name),
      applied,
      drift: await this.#driftOn(name, new Set(applied.map(({ site }) => site))),
    };
  }

  /** An instance as the last run left it that had to do with it; that may be a later one than brought it about. */
  #asLeft({ site, instance, run }: ReturnType<typeof appliedOn>[number]): HostInstance | undefined {
    const { database } = this.#parts;
    const later = appliesSince(database, site, run).find((one) => this.#endOf(one.run, instance) !== undefined);
    const last = later ?? findRun(database, run);
    if (last === undefined) return undefined;
    const outcome = this.#endOf(last.run, instance) ?? null;
    return { site, instance, run: last.run, operator: last.operator, started: last.started, outcome };
  }

  #endOf(run: RunId, instance: InstanceId): Outcome | undefined {
    const { database } = this.#parts;
    const key = `${run} ${instance}`;
    if (this.#ends.has(key)) return this.#ends.get(key);
    const outcome = endOf(database, run, instance)?.outcome;
    if (findRun(database, run)?.finished == null) return outcome;
    if (this.#ends.size >= MOST_ENDS) this.#ends.clear();
    this.#ends.set(key, outcome);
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
