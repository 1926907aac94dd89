import type { Output } from '@rolecall/protocol';

export type ClusterMember = Output<'cluster.handover'>;

/** The leader's view of the controllers that share its PostgreSQL database. */
export interface Cluster {
  members(): readonly ClusterMember[];
  /** Returns the URLs for agents and clients to try. */
  addresses(): readonly string[];
  /**
   * Chooses a standby, and hands over to it in the background once `record` has resolved.
   * @throws ControllerError `no_standby`
   */
  handOver(to: string | undefined, record: (successor: ClusterMember) => Promise<void>): Promise<ClusterMember>;
}
