import { isDeepStrictEqual } from 'node:util';
import type { Change, Fault } from '@rolecall/protocol';
import type { PendingRestartLedger } from '../../host/contract.ts';
import { withDenials } from '../../host/selinux/denials.ts';
import { advance, type FinalPhase, type Phase, readOne } from './advance.ts';
import type { BatchReader } from './batch-reader.ts';
import type { BoundResource, KnownState } from './bound.ts';
import { type Listeners, WriteRestarts } from './restart-on-change.ts';

/** A resource that is about to be written, with its observed state. */
export interface PendingWrite {
  readonly bound: BoundResource;
  readonly found: KnownState;
  readonly change: Change;
  /** True if an earlier attempt had started the write, so `found` may not be the original state. */
  readonly begun: boolean;
}

/** Callbacks through which the engine updates the journal. */
export interface ApplyHooks {
  /** Journals the writes and resolves once they are on disk. Resolving with an error prevents all of them. */
  beforeWrite(intended: readonly PendingWrite[]): Promise<Fault | undefined>;
  /** Called once it is certain that nothing was written after all. */
  untouched?(intended: PendingWrite): void;
  /** Called when a resource finishes, unless it is `ok` with nothing to report. */
  settled(change: Change, outcome: 'ok' | 'changed' | 'failed', durationMs: number, fault: Fault | undefined): void;
  isCancelled(): boolean;
}

/** Shared dependencies for applying resources. */
export interface ApplyContext {
  readonly reader: BatchReader;
  readonly listeners: Listeners;
  readonly restartLedger: PendingRestartLedger;
  readonly hooks: ApplyHooks;
}

/** Advances one resource to a terminal phase. */
export async function settle(bound: BoundResource, initialPhase: Phase, context: ApplyContext): Promise<FinalPhase> {
  const restarts = new WriteRestarts(bound, context.listeners, context.restartLedger);
  const started = performance.now();
  let phase = initialPhase;
  let intended: PendingWrite | undefined;
  while (phase.at !== 'done' && phase.at !== 'failed') {
    if (phase.at === 'writing') {
      intended = { bound, found: phase.found, change: phase.change, begun: wasBegun(initialPhase) };
      await restarts.expect(phase.change);
      const fault = await context.hooks.beforeWrite([intended]);
      context.reader.forget();
      if (fault !== undefined) phase = { at: 'failed', change: phase.change, fault };
    }
    phase = await advance(phase, bound, (target) => context.reader.read(target));
  }
  if (phase.at === 'done') {
    if (phase.outcome === 'changed') await restarts.confirm();
  } else if (intended !== undefined && (await isUntouched(intended))) {
    await restarts.withdraw();
    context.hooks.untouched?.(intended);
  }
  if (phase.at === 'failed')
    phase = { ...phase, fault: await withDenials(phase.fault, performance.now() - started, bound.hide) };
  report(phase, performance.now() - started, context.hooks);
  return phase;
}

/** Returns true if a previous agent or an earlier attempt had started to write the resource. */
export const wasBegun = (initialPhase: Phase): boolean =>
  'interrupted' in initialPhase && initialPhase.interrupted !== undefined;

/** Reports a finished resource, unless it has no change to report. */
export function report(end: FinalPhase, durationMs: number, hooks: ApplyHooks): void {
  if (end.at === 'failed') hooks.settled(end.change, 'failed', durationMs, end.fault);
  else if (end.change !== undefined) hooks.settled(end.change, end.outcome, durationMs, undefined);
}

/** Returns true if nothing was written for certain, because the resource reads the same as before. */
export async function isUntouched({ bound, found, begun }: PendingWrite): Promise<boolean> {
  if (begun || bound.provider.action === 'run') return false;
  const now = await readOne(bound).catch(() => undefined);
  return now !== undefined && isDeepStrictEqual(now, found);
}
