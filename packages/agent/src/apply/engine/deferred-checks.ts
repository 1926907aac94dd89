import type { Fault } from '@rolecall/protocol';
import { faultOf } from '../../fault.ts';
import { withDenials } from '../../host/selinux/denials.ts';
import type { BatchReader } from './batch-reader.ts';
import type { BoundResource } from './bound.ts';
import type { ApplyHooks } from './settle.ts';

type Report = ApplyHooks['settled'];

/**
 * The checks of writes that are still running while the engine continues, such as that a new service stays up.
 *
 * Until they finish, all results are held back. The journal therefore still lists those resources as being written, and
 * an agent that resumes the work checks them again.
 */
export class DeferredChecks {
  readonly #report: Report;
  /** By resource index. */
  readonly #pending = new Map<number, Promise<Fault | undefined>>();
  readonly #held: Parameters<Report>[] = [];
  #hasFailed = false;

  constructor(report: Report) {
    this.#report = report;
  }

  get arePending(): boolean {
    return this.#pending.size > 0;
  }

  /** Returns the batch with hosts that let its provider defer checks. */
  allowFor(batch: readonly BoundResource[]): readonly BoundResource[] {
    const deferCheck = (params: object, check: Promise<void>): void => {
      const bound = batch.find((candidate) => candidate.params === params);
      if (bound === undefined) throw new Error('a provider deferred a check for a resource that it is not writing');
      this.#pending.set(bound.index, this.#faultIn(check, bound));
    };
    return batch.map((bound) => ({ ...bound, host: { ...bound.host, deferCheck } }));
  }

  /** Returns true if the batch may be applied before the pending checks finish. */
  async canOverlap(batch: readonly BoundResource[], reader: BatchReader): Promise<boolean> {
    await reader.prepare(batch);
    for (const bound of batch) {
      const found = await reader.read(bound).catch(() => undefined);
      if (found === undefined || found.is === 'unknown') return false;
      if (bound.provider.canOverlap?.({ params: bound.params, found }) !== true) return false;
    }
    return !this.#hasFailed;
  }

  /** Reports a result, or holds it back while checks are pending. */
  readonly report: Report = (...result) => {
    if (this.arePending) this.#held.push(result);
    else this.#report(...result);
  };

  /** Waits for the checks, and reports the held results in order. A failed check fails its own resource. */
  async finish(): Promise<void> {
    for (const [change, outcome, durationMs, fault] of this.#held.splice(0)) {
      const started = performance.now();
      const failure = await this.#pending.get(change.index);
      this.#report(change, failure ? 'failed' : outcome, durationMs + performance.now() - started, failure ?? fault);
    }
    this.#pending.clear();
  }

  #faultIn(check: Promise<void>, { hide }: BoundResource): Promise<Fault | undefined> {
    const started = performance.now();
    return check.then(
      () => undefined,
      (thrown) => {
        this.#hasFailed = true;
        return withDenials(faultOf(thrown, hide), performance.now() - started, hide);
      },
    );
  }
}
