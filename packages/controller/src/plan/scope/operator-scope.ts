import { Catalog, type CatalogResource, type HostName, type Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { coversSecret } from '@rolecall/protocol/grant-rights';
import { flatMapAsync } from '../../async-arrays.ts';
import { missingRight } from '../../auth/operators/access.ts';
import { uploadingHost } from '../../auth/operators/backups.ts';
import { coversCertificateName } from '../../auth/operators/certificate-names.ts';
import type { Rights } from '../../auth/operators/rights.ts';
import type { Services } from '../../contract/services.ts';
import type { SiteScope } from '../../contract/site-scope.ts';
import { appliedCatalogsOn } from '../../store/applied/applied-catalogs.ts';
import { artifactOf } from '../../store/content/artifacts.ts';
import { listHosts } from '../../store/hosts/hosts.ts';

const LOOPBACK: ReadonlySet<string> = new Set(['localhost', '127.0.0.1', '::1']);

/** The name of a backed-up identity file: `identity/SITE/USE/HOST/ID`. */
const IDENTITY_SECRET = /^identity\/[^/]+\/[^/]+\/([^/]+)\/[0-9a-f]{12}$/;

/**
 * Limits a site to what its operators' grants cover. A host may also keep the secret versions and certificate names
 * that are already applied on it, because its root user has them anyway.
 */
export class OperatorScope implements SiteScope {
  readonly #services: Pick<Services, 'database' | 'blobs' | 'secrets'>;
  readonly #operators: readonly Rights[];
  #hostsByName: ReadonlyMap<string, readonly { readonly host: HostName }[]> | undefined;

  constructor(services: Pick<Services, 'database' | 'blobs' | 'secrets'>, operators: readonly Rights[]) {
    this.#services = services;
    this.#operators = operators;
  }

  sees(host: string): boolean {
    return this.#operators.every((rights) => rights.sees(host));
  }

  knowsSecret(name: string): boolean {
    return this.#operators.every((rights) => rights.knowsSecret(name));
  }

  async checkSecrets(host: HostName, names: readonly string[]): Promise<void> {
    for (const name of names) {
      const denied = this.#operators.find((rights) => !allowsSecret(rights, host, name));
      if (denied === undefined || (await this.#hasSecret(host, name))) continue;
      throw missingRight(denied.operator, `use the secret ${name} on ${host}`, '--secrets');
    }
  }

  async checkCertificates(host: HostName, resources: Catalog['resources']): Promise<void> {
    for (const name of resources.flatMap(signedNames)) {
      const denied = this.#operators.find((rights) => !this.#allowsName(rights, host, name));
      if (denied === undefined || (await this.#hasCertificate(host, name))) continue;
      throw missingRight(denied.operator, `get a certificate for ${name} on ${host}`, '--certificates');
    }
  }

  async checkArtifacts(host: HostName, hashes: readonly Sha256[]): Promise<void> {
    for (const hash of hashes) {
      const source = uploadingHost(await artifactOf(this.#services.database, hash));
      const denied = source && this.#operators.find((rights) => !rights.connects(source, host));
      if (!denied) continue;
      throw new ControllerError(
        'not_allowed',
        `${denied.operator} may not send artifact ${hash.slice(0, 12)} to ${host}: it is a backup of another operator's host`,
        { hint: 'ask an operator who has access to both hosts' },
      );
    }
  }

  #allowsName(rights: Rights, host: HostName, name: string): boolean {
    if (LOOPBACK.has(name) || rights.grantsOn(host).some((grant) => coversCertificateName(grant, name))) return true;
    // Hosts report their own addresses, so an address does not count if a host outside the scope also has it.
    return this.#hostsNamed(name)?.every((owner) => rights.connects(owner.host, host)) ?? false;
  }

  #hostsNamed(name: string): readonly { readonly host: HostName }[] | undefined {
    this.#hostsByName ??= Map.groupBy(
      listHosts(this.#services.database)
        .filter(({ revoked }) => !revoked)
        .flatMap((host) => [host.name, host.address ?? ''].map((alias) => ({ alias, host: host.name }))),
      ({ alias }) => alias,
    );
    return this.#hostsByName.get(name);
  }

  async #hasSecret(host: HostName, name: string): Promise<boolean> {
    const { secrets } = this.#services;
    if (secrets.look(name, () => true) === undefined) return false;
    const version = secrets.versions([name])[0]?.version;
    return (await this.#appliedOn(host)).some((catalog) =>
      catalog.secrets.some((applied) => applied.name === name && applied.version === version),
    );
  }

  async #hasCertificate(host: HostName, name: string): Promise<boolean> {
    return (await this.#appliedOn(host)).some(({ resources }) => resources.flatMap(signedNames).includes(name));
  }

  async #appliedOn(host: HostName): Promise<readonly Catalog[]> {
    const { database, blobs } = this.#services;
    return flatMapAsync(await appliedCatalogsOn(database, host), async (hash) => {
      const bytes = await blobs.get(hash);
      return bytes === undefined ? [] : [Catalog.parse(JSON.parse(Buffer.from(bytes).toString('utf8')))];
    });
  }
}

function allowsSecret(rights: Rights, host: HostName, name: string): boolean {
  if (rights.grantsOn(host).some((grant) => coversSecret(grant, name))) return true;
  const owner = IDENTITY_SECRET.exec(name)?.[1];
  return owner !== undefined && rights.connects(owner, host);
}

const signedNames = ({ kind, params }: CatalogResource): readonly string[] =>
  kind === 'certificate' && params.from === 'controller' && Array.isArray(params.names) ? params.names.map(String) : [];
