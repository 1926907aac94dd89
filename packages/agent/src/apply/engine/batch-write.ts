import type { Fault } from '@rolecall/protocol';
import { ResourceError } from '@rolecall/resources/error';
import { faultOf } from '../../fault.ts';
import { withDenials } from '../../host/selinux/denials.ts';
import { type FinalPhase, readOne, verify } from './advance.ts';
import { readAll } from './batch-reader.ts';
import { WriteRestarts } from './restart-on-change.ts';
import { type ApplyContext, isUntouched, type PendingWrite, report, settle } from './settle.ts';

/** The error of a failed batch write, and the resource responsible if known. */
interface Failure {
  readonly fault: Fault;
  readonly blamed: PendingWrite | undefined;
}

/**
 * A batched write of resources of one kind. They are journaled before the call and verified individually afterwards.
 *
 * If the call fails, resources that reached their desired state still count as changed, and the one named by the error
 * fails. If the error names none, the rest are retried one at a time until one fails. Resources that weren't reached
 * are skipped, and their pending restarts are withdrawn.
 */
export class BatchWrite {
  readonly #context: ApplyContext;
  readonly #restarts: ReadonlyMap<PendingWrite, WriteRestarts>;
  readonly #verified: ReadonlyMap<PendingWrite, FinalPhase>;
  readonly #failure: Failure | undefined;
  /** Each resource's share of the total duration. */
  readonly #shareMs: number;
  #failed = false;

  static async of(intended: readonly PendingWrite[], context: ApplyContext): Promise<BatchWrite> {
    const started = performance.now();
    const restarts = new Map(
      intended.map((item) => [item, new WriteRestarts(item.bound, context.listeners, context.restartLedger)] as const),
    );
    for (const [{ change }, restart] of restarts) await restart.expect(change);
    const refusal = await context.hooks.beforeWrite(intended);
    context.reader.forget();
    if (refusal !== undefined) {
      return new BatchWrite(context, restarts, new Map(), { fault: refusal, blamed: intended[0] }, 0);
    }
    const thrown = await errorOf(() => write(intended));
    const verified = await verifyAll(intended);
    const failure = thrown === undefined ? undefined : failureOf(thrown.error, intended, verified);
    const durationMs = performance.now() - started;
    const explained = failure && {
      ...failure,
      fault: await withDenials(failure.fault, durationMs, intended[0]?.bound.hide),
    };
    return new BatchWrite(context, restarts, verified, explained, durationMs / intended.length);
  }

  private constructor(
    context: ApplyContext,
    restarts: ReadonlyMap<PendingWrite, WriteRestarts>,
    verified: ReadonlyMap<PendingWrite, FinalPhase>,
    failure: Failure | undefined,
    shareMs: number,
  ) {
    this.#context = context;
    this.#restarts = restarts;
    this.#verified = verified;
    this.#failure = failure;
    this.#shareMs = shareMs;
  }

  /** Finishes and reports one resource. Returns undefined if it wasn't reached. Call it in catalog order. */
  async finish(intended: PendingWrite): Promise<FinalPhase | undefined> {
    const end = this.#endOf(intended);
    if (end === undefined) return this.#finishOpen(intended);
    this.#failed ||= end.at === 'failed';
    if (end.at === 'done') await this.#restarts.get(intended)?.confirm();
    else await this.#release(intended);
    report(end, this.#shareMs, this.#context.hooks);
    return end;
  }

  async #finishOpen(intended: PendingWrite): Promise<FinalPhase | undefined> {
    if (this.#failed || this.#failure?.blamed !== undefined) {
      await this.#release(intended);
      return undefined;
    }
    const { bound, change } = intended;
    const end = await settle(bound, { at: 'accepted', interrupted: change }, this.#context);
    this.#failed ||= end.at === 'failed';
    // Only the batch knows the state from before the first attempt.
    if (end.at === 'failed') await this.#release(intended);
    return end;
  }

  /** Returns the resource's result from the batch write, or undefined if that was inconclusive. */
  #endOf(intended: PendingWrite): FinalPhase | undefined {
    const failure = this.#failure;
    if (failure?.blamed === intended) return { at: 'failed', change: intended.change, fault: failure.fault };
    const result = this.#verified.get(intended);
    return failure === undefined || result?.at === 'done' ? result : undefined;
  }

  /** Withdraws pending restarts, but only if it is certain that nothing was written. */
  async #release(intended: PendingWrite): Promise<void> {
    const restart = this.#restarts.get(intended);
    if (restart === undefined || !(await isUntouched(intended))) return;
    await restart.withdraw();
    this.#context.hooks.untouched?.(intended);
  }
}

const write = ([first, ...others]: readonly PendingWrite[]): Promise<unknown> | undefined =>
  first?.bound.provider.write(
    first.bound.host,
    [first, ...others].map(({ bound, found }) => ({ params: bound.params, found })),
  );

/** Runs `work` and returns its error, if any. */
async function errorOf(work: () => Promise<unknown> | undefined): Promise<{ readonly error: unknown } | undefined> {
  try {
    await work();
    return undefined;
  } catch (error) {
    return { error };
  }
}

/** Reads the resources back in one call and verifies each one. */
async function verifyAll(intended: readonly PendingWrite[]): Promise<ReadonlyMap<PendingWrite, FinalPhase>> {
  const bounds = intended.map(({ bound }) => bound);
  const observed = await readAll(bounds);
  const verified = new Map<PendingWrite, FinalPhase>();
  for (const item of intended) {
    const { bound, change } = item;
    verified.set(item, await verify(bound, async () => observed.get(bound) ?? readOne(bound), change));
  }
  return verified;
}

/**
 * Blames the resource that the error names. If it names none and every resource is up to date anyway, blames the first.
 */
function failureOf(
  thrown: unknown,
  intended: readonly PendingWrite[],
  verified: ReadonlyMap<PendingWrite, FinalPhase>,
): Failure {
  const concerned = thrown instanceof ResourceError ? (thrown.concerns ?? []) : [];
  const named = intended.filter(({ bound }) => concerned === 'all' || concerned.includes(bound.params));
  const isUnfinished = (item: PendingWrite): boolean => verified.get(item)?.at !== 'done';
  const blamed = named.find(isUnfinished) ?? named[0] ?? (intended.some(isUnfinished) ? undefined : intended[0]);
  return { fault: faultOf(thrown, intended[0]?.bound.hide), blamed };
}
