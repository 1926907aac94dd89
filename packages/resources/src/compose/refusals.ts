import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import { changesOf, containersTo, isStray } from './changes.ts';
import { changedNetworks, changedVolumes, differsOnlyInLabels } from './definitions.ts';
import { containersOf, containersOnNetwork } from './docker.ts';
import type { Project } from './model.ts';
import type { ComposeParams } from './resource.ts';
import { revisionsOf } from './revisions.ts';

const refusal = (message: string, hint: string) => new ResourceError('immutable', message, { hint });

/** The relative paths of a project that was started by hand would point to new, empty directories. */
export async function refuseOtherDirectory(host: Host, { name, directory }: ComposeParams): Promise<void> {
  if ((await revisionsOf(host, name)).length > 0) return;
  const other = (await containersOf(host, name)).find((container) => container.directory !== directory)?.directory;
  if (other !== undefined)
    throw refusal(
      `the project ${name} was started in ${other}, not in ${directory}.`,
      `Set \`directory\` to ${other}.`,
    );
}

async function refuseMoveWithoutData(host: Host, { previous, desired, containers }: Project): Promise<void> {
  if (previous === undefined || previous.directory === desired.directory) return;
  for (const { name, service, mounts } of containers) {
    for (const { source, target } of mounts) {
      const next = desired.model.services[service]?.volumes?.find((volume) => volume.target === target);
      if (next?.type !== 'bind' || next.source === undefined || next.source === source) continue;
      if ((await host.stat(next.source)) !== undefined) continue;
      throw refusal(
        `${name} would start without the data of ${source}, because ${next.source} does not exist.`,
        `Stop the project and move its data, or set \`directory\` to ${previous.directory}.`,
      );
    }
  }
}

/** A rollback could not bring back the settings that an override file had added to a container that was started by hand. */
async function refuseDroppedFiles(host: Host, project: Project): Promise<void> {
  if (project.previous !== undefined) return;
  for (const { name, files } of containersTo('recreate', project, changesOf(project))) {
    for (const path of files.slice(1)) {
      if ((await host.stat(path)) === undefined) continue;
      throw refusal(
        `${name} would be recreated without the settings in ${path}.`,
        "Merge that file into the site's Compose file, and then rename it on the host.",
      );
    }
  }
}

function refuseChangedVolumes(project: Project): void {
  const volume = changedVolumes(project).find((mismatch) => !differsOnlyInLabels(mismatch));
  if (volume === undefined) return;
  throw refusal(
    `the volume ${volume.name} differs in ${volume.paths.join(', ')}, and Docker cannot change a volume.`,
    'Restore its definition, or copy its data and give the volume another `name`.',
  );
}

async function refuseSharedNetworks(host: Host, project: Project): Promise<void> {
  const own = project.containers.filter((container) => !isStray(project, container)).map(({ name }) => name);
  for (const { name, paths, isOwn } of changedNetworks(project)) {
    const problem = `the network ${name} must be recreated to change ${paths.join(', ')}`;
    if (!isOwn)
      throw refusal(
        `${problem}, but this project did not create it.`,
        'Mark it as `external`, or give it another `name`.',
      );
    const others = (await containersOnNetwork(host, name)).filter((container) => !own.includes(container));
    if (others.length > 0)
      throw refusal(
        `${problem}, but other containers use it: ${others.join(', ')}.`,
        'Disconnect them, or give the network another `name`.',
      );
  }
}

/** Throws `immutable` if the change cannot take effect, or only by leaving data or settings behind. */
export async function refuseUnsafeChanges(host: Host, project: Project): Promise<void> {
  refuseChangedVolumes(project);
  await refuseMoveWithoutData(host, project);
  await refuseDroppedFiles(host, project);
  await refuseSharedNetworks(host, project);
}
