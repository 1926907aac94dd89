import { isDeepStrictEqual } from 'node:util';
import { changedNetworks } from './definitions.ts';
import type { Container, FileSource, Model, Project, Service } from './model.ts';

export interface Change {
  readonly action: 'create' | 'recreate' | 'scale' | 'start' | 'restart' | 'remove';
  readonly service: string;
  /** Never contains a value from the file other than an image, because values may be secrets. */
  readonly reason: string;
}

const replicasOf = (service: Service): number => service.deploy?.replicas ?? service.scale ?? 1;

/** Servers also exit with 0 when they are stopped, so the file must say that a service is meant to end. */
const isTask = ({ services }: Model, name: string): boolean =>
  services[name]?.restart === 'no' ||
  Object.values(services).some(({ depends_on }) => depends_on?.[name]?.condition === 'service_completed_successfully');

/** Returns why a container is not serving, or undefined if it is, or has completed. */
export function problemOf({ service, status, exitCode, health }: Container, model: Model): string | undefined {
  if (status === 'exited' && exitCode === 0 && isTask(model, service)) return undefined;
  if (status !== 'running') return status === 'exited' ? `exited with ${exitCode}` : status;
  return health === '' || health === 'healthy' ? undefined : health;
}

/** Compose's checksum does not cover the definitions that a service only refers to. */
function withDefinitions(
  model: Model,
  service: Service,
  variables: Readonly<Record<string, string>> = {},
): Readonly<Record<string, unknown>> {
  const withValue = (source: FileSource | undefined) => [source, variables[source?.environment ?? '']];
  return {
    ...service,
    configs: service.configs?.map((entry) => [entry, withValue(model.configs?.[entry.source])]),
    secrets: service.secrets?.map((entry) => [entry, withValue(model.secrets?.[entry.source])]),
    networks: Object.entries(service.networks ?? {}).map((entry) => [entry, model.networks?.[entry[0]]?.name]),
    volumes: service.volumes?.map((entry) => [entry, model.volumes?.[entry.source ?? '']?.name]),
  };
}

/** Changing these does not recreate a container. */
const IN_PLACE = ['depends_on', 'scale', 'pull_policy', 'profiles'];

function changedKeys({ desired, previous }: Project, name: string, service: Service): readonly string[] {
  const old = previous?.model.services[name];
  if (previous === undefined || old === undefined) return [];
  const before = withDefinitions(previous.model, old, previous.variables ?? desired.variables);
  const after = withDefinitions(desired.model, service, desired.variables);
  const isSameHash = previous.hashes[name] === desired.hashes[name];
  return Object.keys({ ...before, ...after }).filter(
    (key) =>
      !IN_PLACE.includes(key) && !(key === 'deploy' && isSameHash) && !isDeepStrictEqual(before[key], after[key]),
  );
}

/** A container refers to its networks by ID, so it cannot start on a new one of the same name. */
function networkReasons(project: Project, { networks = {} }: Service): readonly string[] {
  const changed = changedNetworks(project);
  return Object.keys(networks)
    .flatMap((key) => project.desired.model.networks?.[key] ?? [])
    .filter(({ external }) => !external)
    .flatMap(({ name }) => {
      if (!project.networks.some(({ Name }) => Name === name)) return `new network ${name}`;
      const paths = changed.find((network) => network.name === name)?.paths;
      return paths === undefined ? [] : `changed ${paths.join(', ')} of the network ${name}`;
    });
}

function changeOf(project: Project, name: string, service: Service): Change | undefined {
  const { desired, previous } = project;
  const containers = project.containers.filter((container) => container.service === name);
  const image = desired.images[service.image ?? ''];
  const from = image?.pinned ?? service.image;
  const change = (action: Change['action'], reason: string): Change => ({ action, service: name, reason });
  if (containers.length === 0) return replicasOf(service) === 0 ? undefined : change('create', `from ${from}`);
  const hashes = [desired.hashes[name], previous?.hashes[name] === desired.hashes[name] && previous?.labels[name]];
  const keys = changedKeys(project, name, service).filter((key) => key !== 'image');
  const hasOtherImage = containers.some(({ imageId }) => imageId !== image?.id);
  const reasons = [
    ...(keys.length > 0 ? [`changed ${keys.join(', ')}`] : []),
    ...networkReasons(project, service),
    ...(hasOtherImage ? [`image ${from}`] : []),
    ...(containers.some(({ id }) => previous?.outdated.includes(id)) ? ['an earlier apply failed first'] : []),
    // Compose may have failed before it copied the secrets in.
    ...(containers.some(({ status }) => status === 'created') ? ['it never started'] : []),
  ];
  if (reasons.length > 0 || containers.some(({ hash }) => !hashes.includes(hash)))
    return change('recreate', reasons.join(', ') || 'it was created with other settings');
  if (containers.length !== replicasOf(service))
    return change('scale', `${containers.length} to ${replicasOf(service)}`);
  const problem = containers.map((container) => problemOf(container, desired.model)).find(Boolean);
  return problem === undefined ? undefined : change('start', problem);
}

/** Returns the services whose namespaces or volumes a service uses. */
const sharedWith = ({ network_mode, ipc, pid, volumes_from }: Service): readonly string[] => [
  ...[network_mode, ipc, pid].flatMap((mode) => /^service:(.+)/.exec(`${mode}`)?.[1] ?? []),
  ...(Array.isArray(volumes_from) ? volumes_from.map((source) => `${source}`.replace(/:r[ow]$/, '')) : []),
];

/** Returns the services that ask to be restarted when a dependency is replaced. */
const restartedDependents = ({ services }: Model, isReplaced: (name: string) => boolean): readonly Change[] =>
  Object.entries(services).flatMap(([name, service]) => {
    const [other] =
      Object.entries(service.depends_on ?? {}).find(([key, { restart }]) => restart && isReplaced(key)) ?? [];
    if (other === undefined || isReplaced(name) || replicasOf(service) === 0) return [];
    return { action: 'restart', service: name, reason: `it depends on ${other}` };
  });

/** Compose starts everything that a service depends on, including tasks that have completed. */
function repeatedTasks({ desired, containers }: Project, started: readonly string[]): readonly Change[] {
  const tasks: Change[] = [];
  const needed = new Set(started);
  for (const name of needed) {
    for (const other of Object.keys(desired.model.services[name]?.depends_on ?? {})) {
      if (!needed.has(other) && containers.some(({ service, status }) => service === other && status === 'exited'))
        tasks.push({ action: 'start', service: other, reason: `${name} depends on it` });
      needed.add(other);
    }
  }
  return tasks;
}

/** Returns what `docker compose up` must do, and the services that an earlier revision left behind. */
export function changesOf(project: Project): readonly Change[] {
  const { services } = project.desired.model;
  const changes = new Map<string, Change>();
  for (const [name, service] of Object.entries(services)) {
    const change = changeOf(project, name, service);
    if (change !== undefined) changes.set(name, change);
  }
  const isReplaced = (name: string): boolean => /create$/.test(changes.get(name)?.action ?? '');
  // Each pass follows one more link of a chain.
  for (const _ of Object.keys(services)) {
    for (const [name, service] of Object.entries(services)) {
      const other = isReplaced(name) ? undefined : sharedWith(service).find(isReplaced);
      if (other !== undefined)
        changes.set(name, { action: 'recreate', service: name, reason: `it is attached to ${other}` });
    }
  }
  for (const change of restartedDependents(project.desired.model, isReplaced)) changes.set(change.service, change);
  for (const change of repeatedTasks(project, [...changes.keys()])) changes.set(change.service, change);
  for (const { service } of project.containers) {
    if (!(service in services) && project.previous?.model.services[service] !== undefined)
      changes.set(service, { action: 'remove', service, reason: 'no longer in the file' });
  }
  return [...changes.values()];
}

export const describe = ({ action, service, reason }: Change): string => `${action} ${service} (${reason})`;

export const containersTo = (
  action: Change['action'],
  { containers }: Project,
  changes: readonly Change[],
): readonly Container[] =>
  containers.filter(({ service }) => changes.some((change) => change.service === service && change.action === action));

/** Returns true for a container whose service is in neither this version of the file nor the last. */
export const isStray = ({ desired, previous }: Project, { service }: Container): boolean =>
  !(service in { ...previous?.model.services, ...desired.model.services });
