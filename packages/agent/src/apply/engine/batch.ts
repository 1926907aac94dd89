import { advance, type FinalPhase, type Phase } from './advance.ts';
import { BatchWrite } from './batch-write.ts';
import type { BoundResource } from './bound.ts';
import { WriteRestarts } from './restart-on-change.ts';
import { type ApplyContext, type PendingWrite, report, wasBegun } from './settle.ts';

/**
 * Maximum batch size. It bounds how many resources a power failure can leave half-written, and how long a cancellation
 * waits.
 */
const MAX_BATCH_SIZE = 64;

/**
 * Returns the batch that starts at `index`: adjacent resources whose provider supports batched writes. Always includes
 * the first resource.
 */
export function batchAt(resources: readonly BoundResource[], index: number): readonly BoundResource[] {
  const provider = resources[index]?.provider;
  if (provider?.together !== true) return resources.slice(index, index + 1);
  const candidates = resources.slice(index, index + MAX_BATCH_SIZE);
  // A member of a parallel group runs with its group, and is never batched with the preceding resources.
  const end = candidates.findIndex((bound) => bound.provider !== provider || bound.resource.parallel !== undefined);
  return end === -1 ? candidates : candidates.slice(0, end);
}

/** A resource after it was read: either finished without a write, or waiting for one. */
type Step = { readonly bound: BoundResource; readonly end: FinalPhase } | PendingWrite;

/**
 * Applies a batch with one read and one write call. Returns the results of the resources that were reached, in order.
 */
export async function settleBatch(
  batch: readonly BoundResource[],
  initialPhase: (bound: BoundResource) => Phase,
  context: ApplyContext,
): Promise<readonly FinalPhase[]> {
  const steps = await readBatch(batch, initialPhase, context);
  const intended = steps.filter((step) => 'found' in step);
  const written = intended.length === 0 ? undefined : await BatchWrite.of(intended, context);
  const ends: FinalPhase[] = [];
  for (const step of steps) {
    const end = 'end' in step ? await finish(step, ends, context) : await written?.finish(step);
    if (end !== undefined) ends.push(end);
  }
  return ends;
}

/**
 * Reads the batch up to the first unreadable resource. That one fails in its own batch, after the earlier ones are
 * applied.
 */
async function readBatch(
  batch: readonly BoundResource[],
  initialPhase: (bound: BoundResource) => Phase,
  context: ApplyContext,
): Promise<readonly Step[]> {
  const steps: Step[] = [];
  await context.reader.prepare(batch);
  for (const bound of batch) {
    let phase = initialPhase(bound);
    while (phase.at !== 'writing' && phase.at !== 'done' && phase.at !== 'failed') {
      phase = await advance(phase, bound, (target) => context.reader.read(target));
    }
    if (phase.at === 'failed' && steps.length > 0) break;
    if (phase.at !== 'writing') steps.push({ bound, end: phase });
    else steps.push({ bound, found: phase.found, change: phase.change, begun: wasBegun(initialPhase(bound)) });
    if (phase.at === 'failed') break;
  }
  return steps;
}

/**
 * Finishes a resource that needed no write, because it was up to date or an interrupted agent already wrote it. Skipped
 * after a failure.
 */
async function finish(
  { bound, end }: { readonly bound: BoundResource; readonly end: FinalPhase },
  before: readonly FinalPhase[],
  { listeners, restartLedger, hooks }: ApplyContext,
): Promise<FinalPhase | undefined> {
  if (before.some(({ at }) => at === 'failed')) return undefined;
  if (end.at === 'done' && end.outcome === 'changed')
    await new WriteRestarts(bound, listeners, restartLedger).confirm();
  report(end, 0, hooks);
  return end;
}
