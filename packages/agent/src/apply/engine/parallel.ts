import type { Fault } from '@rolecall/protocol';
import { advance, type FinalPhase, type Phase } from './advance.ts';
import type { BoundResource } from './bound.ts';
import { WriteRestarts } from './restart-on-change.ts';
import { type ApplyContext, isUntouched, type PendingWrite, report, wasBegun } from './settle.ts';

/** Number of group members written concurrently. This is enough to keep two cores and one disk busy. */
const CONCURRENCY = 4;

/** Returns the parallel group from `index` onward, or an empty array if that resource isn't in a group. */
export function groupAt(resources: readonly BoundResource[], index: number): readonly BoundResource[] {
  if (resources[index]?.resource.parallel === undefined) return [];
  let end = index + 1;
  while (resources[end]?.resource.parallel === 'next') end++;
  return resources.slice(index, end);
}

/** Returns the rest of a partly applied group, or an empty array if `index` isn't in the middle of one. */
export const restOfGroup = (resources: readonly BoundResource[], index: number): readonly BoundResource[] =>
  resources[index]?.resource.parallel === 'next' ? groupAt(resources, index) : [];

/** A member that needs a write, with its pending restarts. */
interface Member extends PendingWrite {
  readonly around: WriteRestarts;
}

/**
 * Applies a parallel group. All changes are journaled first and then written concurrently, and a failure doesn't stop
 * the other members. Results are reported in catalog order, so that a journal cut off at any point describes everything
 * before it.
 */
export async function settleGroup(
  group: readonly BoundResource[],
  initialPhase: (bound: BoundResource) => Phase,
  context: ApplyContext,
): Promise<readonly FinalPhase[]> {
  const { reader, listeners, restartLedger, hooks } = context;
  await reader.prepare(group);
  const read = new Map<BoundResource, FinalPhase | Member>();
  for (const bound of group) {
    const found = await readMember(bound, initialPhase(bound), context);
    const around = new WriteRestarts(bound, listeners, restartLedger);
    read.set(bound, found.at === 'writing' ? { bound, ...found, begun: wasBegun(initialPhase(bound)), around } : found);
  }
  const members = [...read.values()].filter((entry) => 'around' in entry);
  for (const { around, change } of members) await around.expect(change);
  const refusal = members.length === 0 ? undefined : await hooks.beforeWrite(members);
  reader.forget();
  const written = writeAll(members, refusal);
  const ends: FinalPhase[] = [];
  for (const bound of group) ends.push(await finishMember(bound, read.get(bound), await written.get(bound), context));
  return ends;
}

/** Advances a member until it is finished or ready to be written. */
async function readMember(
  bound: BoundResource,
  initialPhase: Phase,
  { reader }: ApplyContext,
): Promise<Extract<Phase, { at: 'writing' }> | FinalPhase> {
  let phase = initialPhase;
  while (phase.at !== 'writing' && phase.at !== 'done' && phase.at !== 'failed') {
    phase = await advance(phase, bound, (target) => reader.read(target));
  }
  return phase;
}

interface Written {
  readonly end: FinalPhase;
  readonly tookMs: number;
}

/** Writes the members with a fixed pool of workers. */
function writeAll(
  members: readonly Member[],
  refusal: Fault | undefined,
): ReadonlyMap<BoundResource, Promise<Written>> {
  const ends = members.map((member) => ({ one: member, ...Promise.withResolvers<Written>() }));
  const queue = ends.values();
  const work = async (): Promise<void> => {
    for (const { one: member, resolve } of queue) resolve(await writeOne(member, refusal));
  };
  for (let lane = 0; lane < CONCURRENCY; lane++) void work();
  return new Map(ends.map(({ one: member, promise }) => [member.bound, promise]));
}

async function writeOne({ bound, change, found }: Member, refusal: Fault | undefined): Promise<Written> {
  if (refusal !== undefined) return { end: { at: 'failed', change, fault: refusal }, tookMs: 0 };
  const started = performance.now();
  let phase: Phase = { at: 'writing', change, found };
  while (phase.at !== 'done' && phase.at !== 'failed') phase = await advance(phase, bound, neverRead);
  return { end: phase, tookMs: performance.now() - started };
}

/** The reader for the write phase, which must never repeat the initial read. */
const neverRead = (): Promise<never> => Promise.reject(new Error('a resource must be read before it is written'));

async function finishMember(
  bound: BoundResource,
  read: FinalPhase | Member | undefined,
  written: Written | undefined,
  { listeners, restartLedger, hooks }: ApplyContext,
): Promise<FinalPhase> {
  const { end, tookMs } = written ?? { end: read as FinalPhase, tookMs: 0 };
  const around = new WriteRestarts(bound, listeners, restartLedger);
  if (end.at === 'done') {
    if (end.outcome === 'changed') await around.confirm();
  } else if (read !== undefined && 'around' in read && (await isUntouched(read))) {
    await around.withdraw();
    hooks.untouched?.(read);
  }
  report(end, tookMs, hooks);
  return end;
}
