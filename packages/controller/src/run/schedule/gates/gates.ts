import type { Hold, Wait } from '@rolecall/protocol';
import type { InstanceState } from '../../state/instance-state.ts';
import type { RoundIndex } from '../round-index.ts';
import { batch } from './batch.ts';
import { confirmation } from './confirmation.ts';
import { earlyJob } from './early-job.ts';
import type { Gate, Obstruction } from './gate.ts';
import { hostLock } from './host-lock.ts';
import { interruption } from './interruption.ts';
import { lock } from './lock.ts';
import { needs } from './needs.ts';
import { atOnce } from './patch-concurrency.ts';
import { calendar, paused } from './pause.ts';
import { rollout } from './rollout.ts';
import { staged } from './staged.ts';

/** To add a gate, put it in its own file and list it here. */
const gates: readonly Gate[] = [
  paused,
  calendar,
  needs,
  confirmation,
  staged,
  earlyJob,
  batch,
  rollout,
  interruption,
  atOnce,
  lock,
  hostLock,
];

/** Returns the reason from every gate that blocks the instance. */
export const obstructionsOf = (
  instance: InstanceState,
  index: RoundIndex,
): readonly (Obstruction & { readonly gate: string })[] =>
  gates.flatMap((gate) => {
    const held = gate.holds(instance, index);
    return held === undefined ? [] : [{ gate: gate.name, ...held }];
  });

/** Whether any gate but `ignored` blocks the instance. Stops at the first, because most of a large run may be waiting. */
export const isHeld = (instance: InstanceState, index: RoundIndex, ignored?: Gate): boolean =>
  gates.some((gate) => gate !== ignored && gate.holds(instance, index) !== undefined);

/** Returns what blocks an instance, including the instances it waits for. Empty if it may start. */
export const waitsOf = (instance: InstanceState, index: RoundIndex): readonly Wait[] =>
  obstructionsOf(instance, index).map(({ gate, reason, by }) => ({ gate, reason, by: by ?? null }));

/** Returns the reasons why an instance cannot start yet, as printed by `controller why`. Empty if it may start. */
export const waitReasons = (instance: InstanceState, index: RoundIndex): readonly Hold[] =>
  waitsOf(instance, index).map(({ gate, reason }) => ({ gate, reason }));
