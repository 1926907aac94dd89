import { posix } from 'node:path';
import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import type { Host } from '../contract/host.ts';
import { parseMountinfo } from '../host/mountinfo.ts';
import { textOf } from '../host/regular-file.ts';
import { type Change, containersTo, isStray } from './changes.ts';
import { type Container, type Desired, fileSourcesOf, type Project } from './model.ts';

const OVERRIDE_FILES = ['compose', 'docker-compose'].flatMap((name) => [
  `${name}.override.yaml`,
  `${name}.override.yml`,
]);
const ANONYMOUS = /^[0-9a-f]{64}$/;

/** Returns a warning for each anonymous volume. It survives the removal of its container, but no new one mounts it. */
export const detachedVolumes = (containers: readonly Container[]): readonly DiagnosticText[] =>
  containers.flatMap(({ name, mounts }) =>
    mounts
      .filter(({ source }) => ANONYMOUS.test(source))
      .map(({ source, target }) =>
        diagnostic(
          'volume_detached',
          `${name} has ${target} in the volume ${source}, which no new container will mount`,
        ),
      ),
  );

/** Returns a warning for each volume or directory that a recreated or removed container would leave behind. */
export function lostMounts(project: Project, changes: readonly Change[]): readonly DiagnosticText[] {
  const { model } = project.desired;
  const lost = containersTo('recreate', project, changes).flatMap(({ name, service, mounts }) => {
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
        : diagnostic('volume_detached', `${name} will no longer have the data of ${source} in ${target}`);
    });
  });
  // A renamed service is removed, and its successor starts with empty anonymous volumes.
  return [...lost, ...detachedVolumes(containersTo('remove', project, changes))];
}

export const uncheckedImages = ({ images }: Desired): readonly DiagnosticText[] =>
  Object.entries(images).flatMap(([reference, { registryError }]) =>
    registryError === undefined
      ? []
      : diagnostic(
          'image_not_checked',
          `using the host's copy of ${reference}, which may be outdated: ${registryError}`,
        ),
  );

/** Only a recorded revision lists the files that Compose has copied into a container. */
function uncheckedCopies(project: Project, changes: readonly Change[]): readonly DiagnosticText[] {
  if (project.previous !== undefined) return [];
  const { model } = project.desired;
  const recreated = containersTo('recreate', project, changes);
  return project.containers
    .filter((container) => !recreated.includes(container))
    .filter(({ service }) => fileSourcesOf(model, model.services[service] ?? {}).some(({ file }) => file === undefined))
    .map(({ name }) =>
      diagnostic(
        'check_skipped',
        `${name} keeps the configs and secrets that it was started with`,
        'recreate it if they have changed',
      ),
    );
}

async function ignoredOverrides(host: Host, { directory }: Desired): Promise<readonly DiagnosticText[]> {
  const warnings: DiagnosticText[] = [];
  for (const path of OVERRIDE_FILES.map((name) => posix.join(directory, name)))
    if ((await host.stat(path)) !== undefined)
      warnings.push(diagnostic('compose_override_ignored', `${path} is ignored`));
  return warnings;
}

/** A container keeps the file that it mounted when another is renamed into its place, as `file` does. */
export async function replacedFiles(
  host: Host,
  project: Project,
  changes: readonly Change[],
): Promise<readonly DiagnosticText[]> {
  const recreated = containersTo('recreate', project, changes);
  const warnings: DiagnosticText[] = [];
  for (const { name, pid, mounts } of project.containers.filter(
    (container) => container.pid && !recreated.includes(container),
  )) {
    // The process may have exited since.
    const mountinfo = await textOf(host, `/proc/${pid}/mountinfo`).catch(() => undefined);
    for (const { root, path } of parseMountinfo(mountinfo ?? ''))
      if (root.endsWith('//deleted') && mounts.some(({ target }) => target.endsWith(path)))
        warnings.push(
          diagnostic(
            'container_has_old_file',
            `${name} still sees the old content of ${path}`,
            `run: docker restart ${name}`,
          ),
        );
  }
  return warnings;
}

export const warningsAbout = async (
  host: Host,
  project: Project,
  changes: readonly Change[],
): Promise<readonly DiagnosticText[]> => [
  ...lostMounts(project, changes),
  ...uncheckedImages(project.desired),
  ...uncheckedCopies(project, changes),
  ...(await replacedFiles(host, project, changes)),
  ...(await ignoredOverrides(host, project.desired)),
  ...project.containers
    .filter((container) => isStray(project, container))
    .map(({ name }) => diagnostic('compose_container_unmanaged', `${name} is not in the file, and is left alone`)),
];
