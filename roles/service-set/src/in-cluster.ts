import { kubeObject, type Manifest, named } from '@rolecall/kubernetes-objects';
import { type Declared, type DiagnosticText, diagnostic, RoleError } from '@rolecall/roles';
import type { ClusterParams } from './params.ts';
import { runningOf } from './running.ts';
import type { AnySet, Service } from './set.ts';

/** UID of `nobody` in all distributions. */
const NOBODY = 65_534;
const DEFAULT_POD_ADDRESS = '$(POD_IP)';
const PROBE_PERIOD_SECONDS = 2;

interface Cast {
  readonly set: AnySet;
  readonly use: string;
  readonly params: ClusterParams;
}

const labelsOf = ({ set }: Cast, service: string) => ({
  'app.kubernetes.io/name': set.name,
  'app.kubernetes.io/component': service,
});

const objectName = ({ set }: Cast, service: string): string => `${set.name}-${service}`;

/** Describes the process that runs in a service's pods. */
function processOf({ set, use, params }: Cast, service: string) {
  const places = Object.keys(set.services).map((name) => [name, [`${set.name}-${name}.${params.namespace}`]]);
  return runningOf(set, {
    use,
    mode: params.mode,
    settings: params.settings,
    keys: params.keys,
    services: [service],
    address: set.podAddress ?? DEFAULT_POD_ADDRESS,
    places: Object.fromEntries(places),
  });
}

/**
 * Returns the configuration Secret. Its name depends on its content, so old pods keep their configuration until they
 * are replaced.
 */
const configOf = (context: Cast, service: string): Manifest =>
  named({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { generateName: `${objectName(context, service)}-`, namespace: context.params.namespace },
    stringData: { [context.set.configFile]: context.set.config(processOf(context, service) as never) },
  });

function readinessProbeOf({ readinessProbe, ports = {} }: Service = {}): Service['readinessProbe'] {
  const [port] = Object.keys(ports);
  const probe = readinessProbe ?? (port === undefined ? undefined : { tcpSocket: { port } });
  return probe && { ...probe, periodSeconds: probe.periodSeconds ?? PROBE_PERIOD_SECONDS };
}

function deploymentOf(context: Cast, service: string, config: string): Manifest {
  const { set, params } = context;
  const labels = labelsOf(context, service);
  const configDir = `/etc/${set.name}`;
  const running = { ...processOf(context, service), configFile: `${configDir}/${set.configFile}` };
  const ports = Object.entries(set.services[service]?.ports ?? {});
  const readinessProbe = readinessProbeOf(set.services[service]);
  const container = {
    name: service,
    image: params.image,
    args: [...set.words(running as never)],
    env: [
      { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
      // The image may have no passwd entry for this UID, and programs often look up the current user.
      { name: 'USER', value: set.name },
      { name: 'HOME', value: '/tmp' },
    ],
    ports: ports.map(([name, containerPort]) => ({ name, containerPort })),
    ...(readinessProbe === undefined ? {} : { readinessProbe }),
    volumeMounts: [{ name: 'config', mountPath: configDir, readOnly: true }],
  };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: objectName(context, service), namespace: params.namespace, labels },
    spec: {
      replicas: params.replicas[service] ?? 1,
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: {
          securityContext: { runAsNonRoot: true, runAsUser: NOBODY, fsGroup: NOBODY },
          containers: [container],
          volumes: [{ name: 'config', secret: { secretName: config } }],
        },
      },
    },
  };
}

/** Returns a headless Service, because members of a set connect to specific pods and must not be load-balanced. */
const headlessService = (context: Cast, service: string): readonly Manifest[] => {
  const ports = Object.entries(context.set.services[service]?.ports ?? {});
  if (ports.length === 0) return [];
  return [
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: objectName(context, service), namespace: context.params.namespace },
      spec: {
        clusterIP: 'None',
        selector: labelsOf(context, service),
        ports: ports.map(([name, port]) => ({ name, port })),
      },
    },
  ];
};

/** @throws RoleError `bad_params` if a service is stateful, or `replicas` names an unknown service */
function validate({ set, params }: Cast): void {
  const stateful = Object.keys(set.services).find((service) => set.services[service]?.keepsData === true);
  if (stateful !== undefined)
    throw new RoleError(
      'bad_params',
      `${stateful} of ${set.name} stores data on its host, so it cannot run in pods: use the mode single, ha or scaled`,
    );
  const unknown = Object.keys(params.replicas).find((service) => set.services[service] === undefined);
  if (unknown !== undefined)
    throw new RoleError('bad_params', `\`replicas\` refers to ${unknown}, which is not a service of ${set.name}`);
}

/** Warns if the set's only health check is `probe`, which needs an agent and so cannot run in a pod. */
export function probeWarnings({ name, probe, services }: AnySet): readonly DiagnosticText[] {
  if (probe === undefined || Object.values(services).some(({ readinessProbe }) => readinessProbe !== undefined))
    return [];
  return [
    diagnostic(
      'no_readiness_probe',
      `the \`probe\` of ${name} does not run in pods, so the apply may end before they can serve`,
    ),
  ];
}

/** Returns all Kubernetes objects of the set, with one Deployment per service. */
export function objectsOf(context: Cast): readonly Declared[] {
  validate(context);
  const { namespace, kubeconfig } = context.params;
  const objects = Object.keys(context.set.services).flatMap((service) => {
    const config = configOf(context, service);
    return [config, ...headlessService(context, service), deploymentOf(context, service, config.metadata.name)];
  });
  const namespaceManifest: Manifest = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } };
  return [namespaceManifest, ...objects].map((manifest) => kubeObject(manifest, { kubeconfig }));
}
