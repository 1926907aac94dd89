import type { Fault } from '@rolecall/protocol';

export interface RunningService {
  readonly name: string;
  /** Its own name, its aliases, and the units that it is part of. Stopping any of them stops it. */
  readonly stopsWith: readonly string[];
  /** The socket units that start it on demand. */
  readonly sockets: readonly string[];
  /** Identifies this start of the service. */
  readonly invocation: string;
  /** Its unit file, its init script and its program. */
  readonly files: readonly string[];
  /** Whether its program was replaced after it started. */
  readonly isOutdated: boolean;
}

export interface OpenPort {
  /** For example `tcp/443`. */
  readonly name: string;
  /** The service that listens. Omitted for a socket that only systemd holds, or for a program outside any service. */
  readonly unit?: string | undefined;
  readonly program: string;
  /** Whether it is bound to more than loopback. */
  readonly isReachable: boolean;
}

export interface RunningContainer {
  readonly engine: 'docker' | 'podman';
  readonly name: string;
  readonly pid: number;
  /** Its Compose project, or the unit that runs it. */
  readonly owner?: string | undefined;
  /** Whether its restart policy keeps it running. */
  readonly isPermanent: boolean;
}

/** A host's running services, ports and containers at one moment. */
export interface Activity {
  readonly boot: string;
  /** Milliseconds since the epoch. */
  readonly at: number;
  readonly services: readonly RunningService[];
  /** Services that stay active after their command has exited, such as `wg-quick@`. Older agents did not record them. */
  readonly oneshots?: readonly RunningService[];
  readonly ports: readonly OpenPort[];
  readonly containers: readonly RunningContainer[];
  /** The readings that failed, with their reasons. */
  readonly unchecked: readonly string[];
}

/** The state of an assignment's host just before its first write. */
export interface Baseline {
  readonly activity: Activity;
  /** The keys of the services that already had a pending restart, among those whose restart can be undone. */
  readonly pendingRestarts: readonly string[];
}

/** The decision to undo the restarts of the services at these indexes. */
export interface Undoing {
  readonly services: readonly number[];
  readonly fault: Fault;
}

/** The record that an assignment keeps to judge its own effects. */
export interface EffectRecord extends Baseline {
  /** The indexes of the resources that it began to write. */
  readonly written: number[];
  /** The index of the first resource that failed. */
  failedAt?: number;
  undoing?: Undoing;
}
