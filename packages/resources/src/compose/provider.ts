import { randomBytes } from 'node:crypto';
import { type DiagnosticText, diagnostic, joinDiagnostics } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { Observed, Provider } from '../contract/provider.ts';
import { readEach, reasonOf } from '../host/read-each.ts';
import { changesOf, describe } from './changes.ts';
import { changedVolumes, differsOnlyInLabels } from './definitions.ts';
import { containersOf, hasDocker, pullImages, run } from './docker.ts';
import type { Project } from './model.ts';
import { inspectProject } from './project.ts';
import { refuseOtherDirectory, refuseUnsafeChanges } from './refusals.ts';
import { resolveProject } from './resolve.ts';
import type { ComposeParams } from './resource.ts';
import { revisionsOf } from './revisions.ts';
import { up } from './up.ts';
import { detachedVolumes, uncheckedImages, warningsAbout } from './warnings.ts';

export interface ComposeState {
  /** `up to date`, what must be done to them, or why that is unknown. */
  readonly containers: string;
  /** False for a project that was started by hand. A rollback needs a recorded revision. */
  readonly recorded: boolean;
  /** Never compared. */
  readonly warnings: readonly DiagnosticText[];
}

const UP_TO_DATE = 'up to date';
/** The revision in a snapshot of a project that was started by hand. */
const BY_HAND = 'started by hand';

const projectOf = async (host: Host, params: ComposeParams): Promise<Project> =>
  inspectProject(host, params.name, await resolveProject(host, params));

async function read(host: Host, params: ComposeParams): Promise<Observed<ComposeState>> {
  if (!(await hasDocker(host))) return { is: 'absent' };
  const recorded = (await revisionsOf(host, params.name)).length > 0;
  try {
    if ((await containersOf(host, params.name)).length === 0) return { is: 'absent' };
    const project = await projectOf(host, params);
    const changes = changesOf(project);
    const volumes = changedVolumes(project)
      .filter((volume) => !differsOnlyInLabels(volume))
      .map(({ name }) => `the volume ${name} differs`);
    const containers = [...volumes, ...changes.map(describe)].join('; ') || UP_TO_DATE;
    return { is: 'present', state: { containers, recorded, warnings: await warningsAbout(host, project, changes) } };
  } catch (error) {
    return { is: 'present', state: { containers: `unknown: ${reasonOf(error)}`, recorded, warnings: [] } };
  }
}

async function down(host: Host, { name }: ComposeParams): Promise<void> {
  const argv = ['docker', 'compose', '--ansi=never', `--project-name=${name}`, 'down'];
  if (await hasDocker(host)) await run(host, `failed to stop the project ${name}`, argv);
}

/** Manages projects with the host's own `docker compose`. */
export const composeProvider: Provider<ComposeParams, ComposeState> = {
  want: () => ({ containers: UP_TO_DATE, recorded: true }),
  read: (host, resources) => readEach(resources, (params) => read(host, params)),
  async write(host, changes) {
    const warnings: DiagnosticText[] = [];
    for (const { params } of changes) {
      await refuseOtherDirectory(host, params);
      const desired = await resolveProject(host, params);
      await up(host, params, desired, randomBytes(6).toString('hex'));
      warnings.push(...uncheckedImages(desired));
    }
    return joinDiagnostics(warnings) || undefined;
  },
  async download(host, params) {
    await pullImages(host, await resolveProject(host, params));
  },
  async foresee(host, { params }) {
    // The plan already reports why a project cannot be read, and the same apply may provide the missing part.
    const project = await projectOf(host, params).catch(() => undefined);
    if (project === undefined) return;
    await refuseOtherDirectory(host, params);
    await refuseUnsafeChanges(host, project);
  },
  async affects(host, { params, state, going, back }) {
    if (back !== undefined || (state !== undefined && !going) || !(await hasDocker(host))) return [];
    // The differences list the containers only if the project exists both before and after.
    const note = (change: string) => diagnostic('compose_container_change', change);
    try {
      if (going) {
        const containers = await containersOf(host, params.name);
        return [...containers.map(({ name }) => note(`remove ${name}`)), ...detachedVolumes(containers)];
      }
      const project = await projectOf(host, params);
      return [...changesOf(project).map(describe).map(note), ...(await warningsAbout(host, project, []))];
    } catch (error) {
      return [diagnostic('check_skipped', `the containers are unknown: ${reasonOf(error)}`)];
    }
  },
  warnings: (_, state) => state?.warnings ?? [],
  footprint: () => ({}),
  remove: down,
  async capture(host, { name }) {
    const exists = (await hasDocker(host)) && (await containersOf(host, name)).length > 0;
    return { state: { revision: exists ? ((await revisionsOf(host, name))[0]?.id ?? BY_HAND) : null } };
  },
  keptByUndo: ({ state }) => (state?.revision === BY_HAND ? 'it was started by hand, from an unknown file' : undefined),
  restoresLast: ({ state }) => state?.revision !== null,
  async restore(host, params, { state }) {
    if (state?.revision === null) return down(host, params);
    const revision = (await revisionsOf(host, params.name)).find(({ id }) => id === state?.revision);
    if (revision === undefined)
      throw new ResourceError('no_prior', `that version of ${params.name} is no longer kept.`);
    await up(host, params, revision, revision.id);
  },
};
