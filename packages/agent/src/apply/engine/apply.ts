import type { Fault, Outcome, ReportOf } from '@rolecall/protocol';
import type { Host } from '@rolecall/resources';
import type { PendingRestartLedger } from '../../host/contract.ts';
import type { FinalPhase, Phase } from './advance.ts';
import { batchAt, settleBatch } from './batch.ts';
import { BatchReader, type Observations } from './batch-reader.ts';
import type { BoundResource } from './bound.ts';
import { DeferredChecks } from './deferred-checks.ts';
import { groupAt, restOfGroup, settleGroup } from './parallel.ts';
import { listenersOf } from './restart-on-change.ts';
import { type ApplyContext, type ApplyHooks, settle } from './settle.ts';

/** The resources to apply, and the progress that a previous agent made. */
export interface ApplyWork {
  readonly resources: readonly BoundResource[];
  /** The host used for batched reads. */
  readonly host: Host;
  readonly restartLedger: PendingRestartLedger;
  /** Index of the first unfinished resource. `changed` counts the changes before it. */
  readonly next: number;
  readonly changed: number;
  /**
   * Number of failures before `next`. `fault` is the first one's error. After a failure, only the rest of its group is
   * applied.
   */
  readonly failed?: number;
  readonly fault?: Fault | undefined;
  /** Phases of the resources that a previous agent had started to write, by index. */
  readonly begun: ReadonlyMap<number, Phase>;
  /** Fresh observations that can be reused until the first write. */
  readonly seen?: Observations | undefined;
  /** Whether a new instance is creating the resource. Nothing else is written before earlier checks have passed. */
  readonly isNew?: (bound: BoundResource) => boolean;
}

export interface Applied {
  readonly outcome: Extract<Outcome, 'ok' | 'changed' | 'failed' | 'cancelled'>;
  readonly counts: ReportOf<'finished'>['counts'];
  readonly fault?: Fault | undefined;
}

interface Tally {
  /** The number of finished resources. */
  reached: number;
  changed: number;
  failed: number;
  /** The first error. */
  fault: Fault | undefined;
}

/**
 * Brings resources to their desired state in order, batching the writes of providers that support it. Stops at the
 * first failure.
 */
export async function applyCatalog(work: ApplyWork, hooks: ApplyHooks): Promise<Applied> {
  const { resources, host, restartLedger, next } = work;
  const tally: Tally = { reached: next, changed: work.changed, failed: work.failed ?? 0, fault: work.fault };
  const checks = new DeferredChecks((change, outcome, durationMs, fault) => {
    if (outcome !== 'ok') tally[outcome]++;
    tally.fault ??= fault;
    hooks.settled(change, outcome, durationMs, fault);
  });
  const context: ApplyContext = {
    reader: new BatchReader(resources, host, work.seen),
    listeners: listenersOf(resources),
    restartLedger,
    hooks: { ...hooks, settled: checks.report },
  };
  const initialPhase = (bound: BoundResource): Phase => work.begun.get(bound.index) ?? { at: 'accepted' };
  if (work.fault !== undefined) {
    tally.reached += (await settleGroup(restOfGroup(resources, next), initialPhase, context)).length;
    return resultOf(tally, resources.length);
  }
  while (tally.reached < resources.length) {
    const group = groupAt(resources, tally.reached);
    const batch = batchAt(resources, tally.reached);
    const mayOverlap = group.length === 0 && batch.every((bound) => isOverlapCandidate(bound, work));
    if (checks.arePending && !(mayOverlap && (await checks.canOverlap(batch, context.reader)))) {
      await checks.finish();
      // The services may have written files during the wait.
      context.reader.forget();
    }
    if (tally.fault !== undefined || hooks.isCancelled()) break;
    const ends =
      group.length > 0
        ? await settleGroup(group, initialPhase, context)
        : await settleRun(mayOverlap ? checks.allowFor(batch) : batch, initialPhase, context);
    tally.reached += ends.length;
    if (ends.some(({ at }) => at === 'failed')) break;
  }
  await checks.finish();
  return resultOf(tally, resources.length);
}

const isOverlapCandidate = (bound: BoundResource, { isNew, begun }: ApplyWork): boolean =>
  bound.provider.canOverlap !== undefined && isNew?.(bound) === true && !begun.has(bound.index);

async function settleRun(
  run: readonly BoundResource[],
  initialPhase: (bound: BoundResource) => Phase,
  context: ApplyContext,
): Promise<readonly FinalPhase[]> {
  const [head, ...rest] = run;
  if (head === undefined || rest.length > 0) return settleBatch(run, initialPhase, context);
  return [await settle(head, initialPhase(head), context)];
}

function resultOf({ reached, changed, failed, fault }: Tally, total: number): Applied {
  const ok = Math.max(0, reached - changed - failed);
  const counts = { ok, changed, removed: 0, failed, skipped: total - ok - changed - failed };
  if (fault !== undefined) return { outcome: 'failed', counts, fault };
  if (reached < total) return { outcome: 'cancelled', counts };
  return { outcome: changed > 0 ? 'changed' : 'ok', counts };
}
