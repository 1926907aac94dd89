import type { Hold, Wait } from '@rolecall/protocol';
import type { InstanceState } from '../../state/instance-state.ts';
import type { RoundIndex } from '../round-index.ts';
import { atOnce } from './at-once.ts';
import type { Gate, Obstruction } from './gate.ts';
import { hostLock } from './host-lock.ts';
import { lock } from './lock.ts';
import { needs } from './needs.ts';
import { rollout } from './rollout.ts';
import { staged } from './staged.ts';

/** Every gate; a new one is a file and a line here. */
const gates: readonly Gate[] = [needs, staged, rollout, atOnce, lock, hostLock];

/** Returns the objection of every gate that holds the instance back. */
export const obstructionsOf = (
  instance: InstanceState,
  index: RoundIndex,
): readonly (Obstruction & { readonly gate: string })[] =>
  gates.flatMap((gate) => {
    const held = gate.holds(instance, index);
    return held === undefined ? [] : [{ gate: gate.name, ...held }];
  });

/** What keeps an instance from starting, with who has to come first; empty when it may. */
export const waitsOf = (instance: InstanceState, index: RoundIndex): readonly Wait[] =>
  obstructionsOf(instance, index).map(({ gate, reason, by }) => ({ gate, reason, by: by ?? null }));

/** Why an instance may not start yet; empty when it may. `controller why` prints this. */
export const whyNot = (instance: InstanceState, index: RoundIndex): readonly Hold[] =>
  waitsOf(instance, index).map(({ gate, reason }) => ({ gate, reason }));
