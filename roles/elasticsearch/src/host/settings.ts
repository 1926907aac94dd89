/** Describes the node and its peers to the host programs. */
export interface NodeSettings {
  readonly name: string;
  readonly cluster: string;
  readonly product: string;
  /** The URL of this node on the loopback address. */
  readonly url: string;
  /** The URLs of the other nodes. */
  readonly peers: readonly string[];
  /** The CAs that verify the nodes. Only set for HTTPS. */
  readonly trust?: { readonly authorityFile: string | undefined; readonly system: boolean };
  /** How long a recovery, a snapshot or a restore may make no progress. */
  readonly recoveryMs: number;
  /** How long the shards of a leaving node may make no progress. */
  readonly movingMs: number;
  /** How long a drained node may be away before the cluster replaces its copies. */
  readonly absenceMs: number;
  /** The number of master-eligible nodes in the site. */
  readonly masters: number;
  /** Whether the version must be told how many nodes make a majority. */
  readonly needsQuorum: boolean;
  readonly hasMappingTypes: boolean;
  /** The names of the indexes that the site declares. */
  readonly indexes: readonly string[];
}
