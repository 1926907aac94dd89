import type { AnsibleResult, HostName, InstanceId, RunEvent } from '@rolecall/protocol';
import type { RunLog } from '../state/run-log.ts';
import { instanceOn, instanceWithoutAgent, resultEvent } from './events.ts';

/** A result is listed only while the run has fewer than this many, which leaves room for the important ones. */
const MAX_LISTED = { ok: 20_000, skipped: 20_000, changed: 40_000, failed: 50_000, unreachable: 50_000 };
const MAX_INSTANCES = 20_000;
const TRUNCATED: RunEvent = {
  event: 'noted',
  about: 'ansible',
  note: 'this run has too many task results to list them all',
  hosts: [],
};

/** Stores the task results of one Ansible run. */
export class Results {
  /** For each instance with a result, whether a task has changed it. */
  readonly changed = new Map<InstanceId, boolean>();
  /** Ansible's recap omits these with `ignore_unreachable`, and if they were delegated to. */
  readonly unreachable = new Set<InstanceId>();
  readonly #isReserved: (host: HostName) => boolean;
  #received = 0;
  #listed = 0;
  #isTruncated = false;

  constructor(isReserved: (host: HostName) => boolean) {
    this.#isReserved = isReserved;
  }

  /** Skips the results that an earlier call has stored. Calls must not overlap. */
  async store(log: RunLog, offset: number, results: readonly AnsibleResult[]): Promise<void> {
    const placed = results.slice(Math.max(0, this.#received - offset)).flatMap((result) => this.#place(result));
    const events: RunEvent[] = [];
    for (const [instance, result] of placed) {
      if (!this.changed.has(instance) && this.changed.size >= MAX_INSTANCES) continue;
      this.changed.set(instance, this.changed.get(instance) === true || result.outcome === 'changed');
      if (result.outcome === 'unreachable') this.unreachable.add(instance);
      const index = this.#listed + events.length;
      if (index < MAX_LISTED[result.outcome]) events.push(resultEvent(log.run, instance, result, index));
    }
    const isTruncated = events.length < placed.length;
    if (isTruncated && !this.#isTruncated) events.push(TRUNCATED);
    if (events.length > 0) await log.appendAll(events);
    this.#isTruncated ||= isTruncated;
    this.#listed += events.length;
    this.#received = Math.max(this.#received, offset + results.length);
  }

  /** A delegated task is also listed on the hosts where it ran. */
  #place(result: AnsibleResult): (readonly [InstanceId, AnsibleResult])[] {
    const { host, task, delegates = [] } = result;
    const others = delegates.filter((other) => other !== host && this.#isReserved(other));
    return [
      [this.#isReserved(host) ? instanceOn(host) : instanceWithoutAgent(host), result],
      ...others.map((other) => [instanceOn(other), { ...result, task: `${task} (for ${host})` }] as const),
    ];
  }
}
