import type { Agents } from './agents.ts';
import type { Controller } from './controller.ts';
import type { Relay } from './relays.ts';

/** A controller and its simulated hosts under measurement. */
export interface Fleet {
  readonly hosts: number;
  readonly controller: Controller;
  readonly agents: Agents;
  /** Empty if the hosts connect directly. */
  readonly relays: readonly Relay[];
  /** Directory for the benchmark's files. */
  readonly folder: string;
  /** Logs progress. */
  readonly say: (line: string) => void;
}
