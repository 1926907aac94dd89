import type { Calendar, HostName, UseName } from '@rolecall/protocol';
import { whyClosed } from '../rollout/calendar.ts';
import { type Progress, progressOfRollouts, type Stop, stopOf } from '../rollout/progress.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { hasBegunChange } from '../state/instance-status.ts';
import type { RunState } from '../state/state.ts';

/** The state of a run's rollouts at the start of a scheduling round. */
export class RolloutIndex {
  readonly stop: Stop | undefined;
  readonly #run: RunState;
  readonly #now: number | undefined;
  readonly #calendars: readonly Calendar[];
  readonly #progress: ReadonlyMap<UseName, Progress>;
  readonly #closed = new Map<UseName, readonly { readonly why: string; readonly hosts?: ReadonlySet<HostName> }[]>();
  readonly #begun = new Map<UseName, boolean>();
  readonly #earlyJobs = new Map<UseName, readonly InstanceState[]>();

  constructor(run: RunState, now: number | undefined, calendars: readonly Calendar[] = []) {
    this.#calendars = calendars;
    this.#run = run;
    this.#now = now;
    this.#progress = progressOfRollouts(run);
    this.stop = stopOf(run, this.#progress);
  }

  progressOf(use: UseName): Progress | undefined {
    return this.#progress.get(use);
  }

  /** Returns the freeze or the maintenance windows that forbid changing the instance now. */
  whyClosed({ use, host }: InstanceState): string | undefined {
    const now = this.#now;
    if (now === undefined || this.#run.overridesWindow) return undefined;
    const closed = remembered(this.#closed, use, () =>
      [...this.#calendars, ...(this.#run.rollouts.get(use)?.calendars ?? [])].flatMap((calendar) => {
        const why = whyClosed(calendar, now);
        return why === undefined ? [] : [{ why, ...(calendar.hosts && { hosts: new Set(calendar.hosts) }) }];
      }),
    );
    return closed.find(({ hosts }) => hosts?.has(host) ?? true)?.why;
  }

  /** Whether a member of the use has started its change. */
  hasBegun(use: UseName): boolean {
    return remembered(this.#begun, use, () => this.#run.instances.ofUse(use).some(hasBegunChange));
  }

  /** Returns the use's jobs that run before its members. */
  earlyJobsOf(use: UseName): readonly InstanceState[] {
    const { instances } = this.#run;
    if (!instances.byWhole.has(use)) return [];
    return remembered(this.#earlyJobs, use, () => instances.ofWhole(use).filter(({ job }) => job?.beforeRollout));
  }
}

function remembered<V>(cache: Map<UseName, V>, use: UseName, compute: () => V): V {
  if (!cache.has(use)) cache.set(use, compute());
  return cache.get(use) as V;
}
