import type { Answers, ClusterRecord, Host } from '@rolecall/roles';
import type { Found, Server, Watched } from './answers.ts';
import type { Engine } from './engines.ts';
import type { Installation } from './installation.ts';

export interface View {
  readonly peers: readonly Host[];
  readonly record: ClusterRecord | null;
  /** Defaults to Redis. */
  readonly engine?: Engine;
}

export interface Observed {
  /** The primary's address, according to each host's sentinel. */
  readonly primary: Answers<string>;
  readonly watched: Answers<Watched>;
  /** The status of each host's server. */
  readonly server: Answers<Server>;
  /** Each host's existing installation. Once the cluster has formed, only non-members report one. */
  readonly found?: Answers<Found>;
  readonly installation?: Answers<Installation>;
  /** The number of databases of each running server. */
  readonly databases?: Answers<number>;
  /** The memory limit in bytes from the last apply. Queried only if the site sets none. */
  readonly limit?: Answers<number>;
}

/** The parameters that must be checked against the hosts. */
export interface TopologyParams {
  readonly quorum: number;
  readonly minReplicas: number;
  /** Memory limit in bytes. Unchanged if omitted. */
  readonly maxMemory?: number | undefined;
  /** Users other than the default user. */
  readonly users?: readonly string[];
  readonly port?: number;
  readonly tls?: boolean;
}
