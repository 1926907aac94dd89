import { posix } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Container, Desired, Model, Revision, Service } from './model.ts';

export interface Change {
  readonly action: 'create' | 'recreate' | 'scale' | 'start' | 'remove';
  readonly service: string;
  /** Never contains a value from the file other than an image, because values may be secrets. */
  readonly reason: string;
}

export interface Project {
  readonly desired: Desired;
  readonly previous: Revision | undefined;
  readonly containers: readonly Container[];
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
const withDefinitions = (model: Model, service: Service): Readonly<Record<string, unknown>> => ({
  ...service,
  configs: service.configs?.map((entry) => [entry, model.configs?.[entry.source]]),
  secrets: service.secrets?.map((entry) => [entry, model.secrets?.[entry.source]]),
  networks: Object.entries(service.networks ?? {}).map((entry) => [entry, model.networks?.[entry[0]]]),
  volumes: service.volumes?.map((entry) => [entry, model.volumes?.[entry.source ?? '']?.name]),
});

/** Changing these does not recreate a container. */
const IN_PLACE = ['depends_on', 'scale', 'pull_policy', 'profiles'];

function changedKeys({ desired, previous }: Project, name: string, service: Service): readonly string[] {
  const old = previous?.model.services[name];
  if (previous === undefined || old === undefined) return [];
  const [before, after] = [withDefinitions(previous.model, old), withDefinitions(desired.model, service)];
  const isSameHash = previous.hashes[name] === desired.hashes[name];
  return Object.keys({ ...before, ...after }).filter(
    (key) =>
      !IN_PLACE.includes(key) && !(key === 'deploy' && isSameHash) && !isDeepStrictEqual(before[key], after[key]),
  );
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
    ...(hasOtherImage ? [`image ${from}`] : []),
    ...(containers.some(({ id }) => previous?.outdated.includes(id)) ? ['an earlier apply failed first'] : []),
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
  for (const { service } of project.containers) {
    if (!(service in services) && project.previous?.model.services[service] !== undefined)
      changes.set(service, { action: 'remove', service, reason: 'no longer in the file' });
  }
  return [...changes.values()];
}

export const describe = ({ action, service, reason }: Change): string => `${action} ${service} (${reason})`;

const ANONYMOUS = /^[0-9a-f]{64}$/;

/** Returns a warning for each anonymous volume. It survives the removal of its container, but no new one mounts it. */
export const detachedVolumes = (containers: readonly Container[]): readonly string[] =>
  containers.flatMap(({ name, mounts }) =>
    mounts
      .filter(({ source }) => ANONYMOUS.test(source))
      .map(({ source, target }) => `${name} has ${target} in the volume ${source}, which no new container will mount`),
  );

/** Returns a warning for each volume or directory that a recreated or removed container would leave behind. */
export function lostMounts({ desired: { model }, containers }: Project, changes: readonly Change[]): readonly string[] {
  const containersTo = (action: Change['action']): readonly Container[] =>
    containers.filter(({ service }) =>
      changes.some((change) => change.service === service && change.action === action),
    );
  const lost = containersTo('recreate').flatMap(({ name, service, mounts }) => {
    const { volumes = [], configs = [], secrets = [], volumes_from } = model.services[service] ?? {};
    const files = [
      ...configs.map(({ source, target = source }) => posix.resolve('/', target)),
      ...secrets.map(({ source, target = source }) => posix.resolve('/run/secrets', target)),
    ];
    return mounts.flatMap(({ source, target }) => {
      const next = volumes.find((volume) => volume.target === target);
      // Compose hands anonymous volumes to the new container.
      const isAnonymous = ANONYMOUS.test(source) && next?.source === undefined;
      const isIndirect = next === undefined && (files.includes(target) || volumes_from !== undefined);
      const isSame = (model.volumes?.[next?.source ?? '']?.name ?? next?.source) === source;
      return isAnonymous || isIndirect || isSame
        ? []
        : `${name} will no longer have the data of ${source} in ${target}`;
    });
  });
  // A renamed service is removed, and its successor starts with empty anonymous volumes.
  return [...lost, ...detachedVolumes(containersTo('remove'))];
}
