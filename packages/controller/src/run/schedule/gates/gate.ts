import type { InstanceId } from '@rolecall/protocol';
import type { InstanceState } from '../../state/instance-state.ts';
import type { RoundIndex } from '../round-index.ts';

/** Why an instance may not start, in one sentence for a person. */
export interface Obstruction {
  readonly reason: string;
  /** Who has to end or to come up first, where it is one instance of the run. */
  readonly by?: InstanceId | undefined;
  /** The wait depends on something outside the run, such as a host that reconnects, so it is never part of a deadlock. */
  readonly external?: boolean;
}

/** A rule that keeps an instance from starting. It changes nothing, looks at no other instance one by one, and says why. */
export interface Gate {
  readonly name: string;
  /** Nothing where it may start. */
  holds(instance: InstanceState, index: RoundIndex): Obstruction | undefined;
}
