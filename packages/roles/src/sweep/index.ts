export type { Attempt, Fault, FaultKind, Simulation } from './attempt.ts';
export { type Outcome, type Sweep, simulate, sweepFaults } from './sweep.ts';
export { VirtualClock } from './virtual-clock.ts';
