import type { Facts } from '@rolecall/protocol';
import type { ClusterBackups } from './backups/cluster-backups.ts';

/** A host as seen by a role, based on the controller's stored data. */
export interface Host {
  readonly name: string;
  /** Address at which other hosts reach it. */
  readonly address: string;
  readonly labels: Readonly<Record<string, string>>;
  /**
   * Facts collected by the host's agent. Each may be unknown, with a reason. Usage metrics, services and packages are
   * excluded, because declarations must not depend on the effects of earlier runs.
   */
  readonly facts: Partial<Omit<Facts, 'usage' | 'services' | 'packages'>>;
}

/** A host as passed to a role's functions. */
export interface NetworkedHost extends Host {
  /**
   * Returns the host's address in one of the site's networks, e.g. `host.addressIn('private')`.
   * @throws RoleError `no_address` if the host has no address there, or several equally good ones
   */
  addressIn(network: string): string;
}

/** The site's stored record of a cluster. */
export interface ClusterRecord {
  /** The host that was chosen to bootstrap the cluster. */
  readonly founder: string;
  /** Whether all members have come up and the cluster probe has passed at least once. */
  readonly formed: boolean;
}

/** Context for role functions that work on the whole cluster. */
export interface ClusterContext<Params, H extends Host = Host> {
  readonly use: string;
  readonly params: Params;
  /** The hosts that the role is applied to, sorted by name. */
  readonly peers: readonly H[];
  /** Null until the cluster has been bootstrapped. */
  readonly record: ClusterRecord | null;
  /** Set if the role declares `backup`, and the site gives it a repository. */
  readonly backups?: ClusterBackups | undefined;
}

/** Context for role functions that work on one host. */
export interface HostContext<Params, H extends Host = Host> extends ClusterContext<Params, H> {
  readonly host: H;
}

/** The result of `decide`, passed to the functions that run after it. */
export interface Decided<D> {
  readonly decided: D;
}
