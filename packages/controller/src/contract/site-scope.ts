import type { Catalog, HostName, Sha256 } from '@rolecall/protocol';

/**
 * Limits the data that a site's code gets from the controller. The checks must be awaited: they reject with
 * `ControllerError` `not_allowed`.
 */
export interface SiteScope {
  /** Whether the site may see the host's facts. */
  sees(host: string): boolean;
  /** Whether the site may generate the secret, and learn whether it is set. */
  knowsSecret(name: string): boolean;
  checkSecrets(host: HostName, names: readonly string[]): Promise<void>;
  /** Checks the names in certificates that the service CA would sign. */
  checkCertificates(host: HostName, resources: Catalog['resources']): Promise<void>;
  /** Checks that none of the artifacts is the backup of a host outside the scope. */
  checkArtifacts(host: HostName, hashes: readonly Sha256[]): Promise<void>;
}
