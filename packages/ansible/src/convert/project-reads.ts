import { specialVariables } from './direct/describe-play.ts';
import type { LoadedProject } from './load-project.ts';
import { LocalReads } from './local-reads.ts';
import type { LookupRecorder } from './lookup-recorder.ts';
import { type ProjectTasks, valuesOf } from './plan-host-tasks.ts';
import type { ProjectRoles } from './project-roles.ts';

/** Finds what all the plays of a project read on the machine that runs Ansible. */
export function readsOfProject(
  project: LoadedProject,
  roles: ProjectRoles,
  { plan, definitions, roots }: ProjectTasks,
  { folder, into }: { readonly folder: string; readonly into: string },
  recorder: LookupRecorder,
): LocalReads {
  const reads = new LocalReads(folder, into, plan.flow, definitions, recorder);
  for (const [play, root] of roots) {
    const special = project.direct && specialVariables(play.loaded);
    const values = play.loaded.hosts.map((host) => ({
      ansible_host: host,
      ...(project.direct?.connection === 'local' && { ansible_connection: 'local' }),
      ...special,
      ...valuesOf(project, play, roles, host),
    }));
    reads.add({ root, directory: play.loaded.directory, values });
  }
  return reads;
}
