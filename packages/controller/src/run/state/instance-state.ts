import type {
  AssignmentId,
  Baseline,
  Fault,
  HostName,
  InterruptedCluster,
  Interruption,
  Outcome,
  RunEventOf,
  Sha256,
  SideEffects,
  UseName,
} from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';

export type Node = RunEventOf<'graph'>['instances'][number];

/**
 * An instance's progress. Phases only advance, except that an instance returns to `waiting` after `staging`, which includes preparing, and to
 * `settled` after its soak. In `working`, its host has an unfinished assignment. In `asking`, a job is being checked to see if it is already done.
 */
export type Phase =
  | 'waiting'
  | 'staging'
  | 'asking'
  | 'draining'
  | 'drained'
  | 'working'
  | 'proving'
  | 'undraining'
  | 'soaking'
  | 'settled'
  | 'ended';

/** The work that a host did for an instance ahead of its turn. It does not count among the instance's attempts. */
export interface PreparationState {
  /** Whether it was the last try, just before a drain. */
  readonly isFinal: boolean;
  /** The packages that were installed early. */
  readonly installed: readonly string[];
  /** Null if everything was downloaded. Undefined until that is known. */
  readonly fault?: Fault | null;
}

/** The state of an instance or job in a run. */
export interface InstanceState extends Node {
  readonly use: UseName;
  /** For a job, the member that runs it or would run it. */
  readonly host: HostName;
  readonly phase: Phase;
  readonly planned: RunEventOf<'planned'> | null;
  /** Whether the planned changes may take the instance down. */
  readonly disturbs: boolean;
  /** Whether its change may reboot a host that has a cluster member. */
  readonly reboots: boolean;
  /** Other roles' clusters whose member on this host its change may stop. */
  readonly interrupts: readonly InterruptedCluster[];
  /** How it treats those members. Empty until its change begins. */
  readonly interruptions: readonly Interruption[];
  /** The host's current, unfinished assignment. */
  readonly assignment: AssignmentId | null;
  /** Whether the host has confirmed that it received its latest assignment. */
  readonly accepted: boolean;
  readonly attempts: number;
  /** Whether this step is a point of no return and has started. */
  readonly passed: boolean;
  /** Whether the job is only being checked, not run, because one of its locks is retained for another job. */
  readonly unlocked: boolean;
  /** Whether the job was checked and is not done. */
  readonly open: boolean;
  /** Whether the job was assigned to a host, and may therefore have taken effect. */
  readonly begun: boolean;
  /** For a job, the assigned catalog and the tail of its last command's output. */
  readonly handed: Sha256 | null;
  readonly output: string | null;
  /** The result that the host reported. */
  readonly result: 'ok' | 'changed' | 'failed' | 'cancelled' | 'unknown' | null;
  /** Whether a service was started, restarted or reloaded, so that the probes must run. */
  readonly disturbed: boolean;
  /** The unannounced stops that have not been resolved yet. */
  readonly sideEffects?: Omit<SideEffects, 'unchecked'> | undefined;
  readonly preparation?: PreparationState;
  /** Whether staging has finished. */
  readonly staged: boolean;
  readonly drained: boolean;
  /** Whether the probes can only pass after the undrain. */
  readonly undrainsFirst: boolean;
  /** Whether the instance's own probe and its cluster probe have passed. */
  readonly proven: boolean;
  readonly clustered: boolean;
  /** Whether the host has changed a resource, or tried to. */
  readonly wrote: boolean;
  /** The index of its batch, if its use has a rollout. */
  readonly batch: number | null;
  readonly baseline: Baseline | null;
  /** When it was back in service and its soak began, in milliseconds since the epoch. */
  readonly soakingSince: number | null;
  /** The host's boot ID when its soak began. */
  readonly soakingBoot?: string | undefined;
  /** Whether the operators were notified that it waits for them. */
  readonly notified?: true;
  readonly outcome: Outcome | null;
  readonly fault: Fault | null;
}

const NONE = [] as const;

/** Returns the initial state of a graph node. */
export const fresh = (node: Node): InstanceState => ({
  ...node,
  ...partsOfInstance(node.instance),
  ...(node.job === null ? {} : { host: node.job.hosts[0] as HostName }),
  phase: 'waiting',
  planned: null,
  disturbs: false,
  reboots: false,
  interrupts: NONE,
  interruptions: NONE,
  assignment: null,
  accepted: false,
  attempts: 0,
  passed: false,
  unlocked: false,
  open: false,
  begun: false,
  handed: null,
  output: null,
  result: null,
  disturbed: false,
  staged: false,
  drained: false,
  undrainsFirst: false,
  proven: false,
  clustered: false,
  wrote: false,
  batch: null,
  baseline: null,
  soakingSince: null,
  outcome: null,
  fault: null,
});
