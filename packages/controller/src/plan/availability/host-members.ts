import type { HostName, InstanceId, RoleDocument, Sha256, SiteDocument } from '@rolecall/protocol';
import { instanceId, partsOfInstance } from '@rolecall/protocol/id-parts';
import { flatMapAsync } from '../../async-arrays.ts';
import { type AppliedState, appliedStates, sitesOnHosts } from '../../store/applied/applied-state.ts';
import { cached } from '../cached.ts';
import type { PlanDeps } from '../deps.ts';
import { formsCluster } from '../graph/forms-cluster.ts';
import type { Prepared, PreparedInstance } from '../prepared.ts';
import { isOfDrill } from '../recipe/drill.ts';
import type { AppliedClusters, ClusterName } from './applied-clusters.ts';

/** A member of a cluster on one host. */
export interface HostMember extends ClusterName {
  readonly instance: InstanceId;
  readonly catalog: Sha256 | null;
  /** Undefined if its site cannot be read, so that it may or may not belong to a cluster. */
  readonly role: RoleDocument | undefined;
}

/** Lists the cluster members on a host, in all sites, including members that the run adds. */
export class HostMembers {
  readonly #deps: PlanDeps;
  readonly #prepared: Prepared;
  readonly #clusters: AppliedClusters;
  readonly #inRun: ReadonlyMap<HostName, readonly PreparedInstance[]>;
  readonly #documents = new Map<Sha256, Promise<SiteDocument | undefined>>();
  #sites: Promise<readonly string[]> | undefined;

  constructor(deps: PlanDeps, prepared: Prepared, clusters: AppliedClusters) {
    this.#deps = deps;
    this.#prepared = prepared;
    this.#clusters = clusters;
    this.#inRun = Map.groupBy(
      prepared.instances.filter(({ job }) => job === null),
      ({ host }) => host,
    );
  }

  /** Omits the members that the run removes. */
  async on(host: HostName): Promise<readonly HostMember[]> {
    const { database } = this.#deps.services;
    this.#sites ??= sitesOnHosts(database);
    const sites = (await this.#sites).filter((site) => !isOfDrill(site));
    const members = new Map<InstanceId, HostMember>();
    for (const state of await flatMapAsync(sites, (site) => appliedStates(database, site, host))) {
      const name = this.#clusters.nameOf(state);
      const instance = instanceId(name.use, host);
      members.set(instance, { ...name, instance, catalog: state.catalog, role: await this.#roleOf(state) });
    }
    for (const { instance, catalog, becomes } of this.#inRun.get(host) ?? []) {
      const use = this.#prepared.uses?.get(partsOfInstance(instance).use);
      if (catalog !== null && becomes === null) members.delete(instance);
      else if (use !== undefined && !members.has(instance))
        members.set(instance, {
          site: this.#prepared.site.name,
          use: use.use,
          instance,
          catalog: becomes,
          role: use.role,
        });
    }
    return [...members.values()].filter(({ role }) => role === undefined || formsCluster({ role }));
  }

  async #roleOf({ site, bundle, instance }: AppliedState): Promise<RoleDocument | undefined> {
    const name = partsOfInstance(instance).use;
    const declared = site === this.#prepared.site.name ? this.#prepared.uses?.get(name)?.role : undefined;
    if (declared !== undefined || bundle === null) return declared;
    const document = await cached(this.#documents, bundle, () =>
      this.#deps
        .evaluatorOf(bundle)
        .ask({ call: 'site' })
        .catch(() => undefined),
    );
    const roleName = document?.uses.find(({ use }) => use === name)?.role;
    return document?.roles.find((role) => role.name === roleName);
  }
}
