import { object } from '@rolecall/kubernetes-objects';
import {
  ask,
  defineRole,
  type NetworkedHost,
  type RawAnswers,
  type Role,
  RoleError,
  type Secret,
  valuesByHost,
  type z,
} from '@rolecall/roles';
import {
  type Applied,
  type Data,
  emptyStarts,
  orderOf,
  placementChanges,
  refuseLoss,
  unverifiedCopies,
} from './change.ts';
import { dataCommand, statefulServicesOf } from './data.ts';
import { dataOf, guardPath } from './guard.ts';
import { objectsOf, probeWarnings } from './in-cluster.ts';
import { type Decision, type Member, probeOf, processOn, resourcesOn } from './on-hosts.ts';
import { type ClusterParams, clusterParams, type HostParams, hostParams } from './params.ts';
import { serviceSetPaths } from './paths.ts';
import { placementOf, servicesOn } from './placement.ts';
import type { AnySet, Service, ServiceSet } from './set.ts';

/** The address and ports of a service. */
export interface Endpoint {
  readonly address: string;
  readonly ports: Readonly<Record<string, number>>;
}

type Keys = { readonly keys?: Readonly<Record<string, Secret>> };
type OnHosts<Settings> = Keys & {
  readonly release: z.input<ReturnType<typeof hostParams>>['release'];
  readonly settings: Settings;
};

/** Parameters that a site passes to a service set. */
export type SetParams<Settings, Name extends string> =
  | (OnHosts<Settings> & { readonly mode: 'single' | 'ha' })
  | (OnHosts<Settings> & { readonly mode: 'scaled'; readonly place: Readonly<Record<Name, readonly string[]>> })
  | (Keys & {
      readonly mode: 'kubernetes';
      readonly image: string;
      readonly settings: Settings;
      readonly namespace?: string;
      readonly replicas?: { readonly [K in Name]?: number };
      readonly kubeconfig?: string;
    });

const readApplied = ({ content }: RawAnswers['file']): Applied => JSON.parse(content) as Applied;
const readData = ({ exitCode, stdout }: RawAnswers['command']): readonly string[] | undefined =>
  exitCode === 0 ? stdout.split('\n').filter(Boolean) : undefined;

/** Returns the role for `kubernetes` mode. It runs on a host that has access to the cluster. */
const roleInCluster = (set: AnySet): object =>
  defineRole({
    name: `${set.name}-in-kubernetes`,
    needs: { families: { debian: 'tested', rhel: 'untested' } },
    kinds: [object],
    params: clusterParams(set),
    resources: ({ use, params }) => objectsOf({ set, use, params: params as ClusterParams }),
    warnings: () => probeWarnings(set),
  });

/**
 * Defines a role for a program whose single binary runs the services listed in its configuration. The role's `mode`
 * parameter selects where the services run. The program is configured the same way in every mode.
 */
export function defineServiceSet<
  Settings extends z.ZodObject,
  const Services extends Readonly<Record<string, Service>>,
>(
  given: ServiceSet<Settings, Services>,
): Role<
  SetParams<z.input<Settings>, keyof Services & string>,
  Endpoint,
  Readonly<Record<keyof Services & string, readonly Endpoint[]>>
> {
  const set = given as unknown as AnySet;
  const services = Object.keys(set.services);
  if (services.length === 0) throw new RoleError('bad_role', `${set.name} must declare at least one service`);
  const statefulServices = statefulServicesOf(set);
  const inCluster = roleInCluster(set);
  const paths = serviceSetPaths(set.name);

  const role = defineRole({
    name: set.name,
    needs: { families: { debian: 'tested', rhel: 'untested' } },
    params: hostParams(set),
    instead: ({ mode }) => (mode === 'kubernetes' ? inCluster : undefined),
    cluster: { maxUnavailable: 1 },
    observe: {
      applied: () => ask.file(paths.applied, { parse: readApplied }),
      data: () =>
        statefulServices.length === 0
          ? null
          : ask.command(dataCommand(set, 'list', guardPath(set)), { reads: 'everything', parse: readData }),
    },
    decide: ({ params, peers, answers, appliedOn }): Decision => {
      const hosts = peers.map(({ name }) => name);
      const { mode, place } = params as HostParams;
      const placement = placementOf({ mode, services, hosts, place });
      const next = { mode, placement };
      const records = valuesByHost(answers.applied);
      const before = records.map(([, applied]) => applied);
      const data: Data = Object.fromEntries(valuesByHost(answers.data));
      refuseLoss({ name: set.name, keeping: statefulServices }, { before, appliedOn, data }, next);
      const reinstalled = appliedOn.filter((host) => answers.applied[host]?.is === 'absent');
      const warnings = [
        ...placementChanges(before, next),
        ...emptyStarts(statefulServices, reinstalled, data, next),
        ...unverifiedCopies(statefulServices, { before, appliedOn, data }, next),
      ];
      const current = Object.fromEntries(records.map(([host, applied]) => [host, servicesOn(applied.placement, host)]));
      return { placement, warnings, order: orderOf(hosts, before, next), current };
    },
    order: ({ decided, instances }) => decided.order.filter((host) => instances.includes(host)),
    ...(statefulServices.length > 0 && {
      data: ({ host, decided }: Pick<Member, 'host' | 'decided'>) =>
        dataOf(set, servicesOn(decided.placement, host.name)),
    }),
    resources: (context) => resourcesOn(set, context as unknown as Member),
    probe: (context) => probeOf(set, context as unknown as Member),
    outputs: (context): Endpoint => {
      const { services: localServices, address } = processOn(set, context as unknown as Member);
      return { address, ports: portsOf(set, localServices) };
    },
    clusterOutputs: ({ peers, decided }) =>
      Object.fromEntries(
        services.map((service) => [
          service,
          endpointsOf(peers, decided.placement[service] ?? [], portsOf(set, [service])),
        ]),
      ),
    cannot: {
      move: 'add the new host to the site and apply, then remove the old one, so that the services keep running throughout',
      successor: 'replace the lost host with the new one in the site, and apply',
    },
  });
  return role as never;
}

const portsOf = (set: AnySet, names: readonly string[]): Endpoint['ports'] =>
  Object.assign({}, ...names.map((service) => set.services[service]?.ports ?? {}));

const endpointsOf = (
  peers: readonly NetworkedHost[],
  hosts: readonly string[],
  ports: Endpoint['ports'],
): readonly Endpoint[] => peers.filter(({ name }) => hosts.includes(name)).map(({ address }) => ({ address, ports }));
