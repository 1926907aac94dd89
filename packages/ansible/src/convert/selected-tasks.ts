import { differenceFromCompiled } from './check-compiled.ts';
import { rewriteTasks } from './direct/rewrite-tasks.ts';
import type { LoadedProject } from './load-project.ts';
import { type ProjectTasks, planProject } from './plan-host-tasks.ts';
import type { ProjectRoles } from './project-roles.ts';
import type { ReadPlay } from './read-play.ts';
import type { Finding } from './report.ts';
import { defaultKeywords } from './settings.ts';
import { selectByTags } from './tag-selection.ts';

export interface SelectedTasks extends ProjectTasks {
  /** How each play differs from what Ansible has compiled. */
  readonly mismatches: ReadonlyMap<ReadPlay, string | undefined>;
  readonly problems: readonly Finding[];
  readonly differences: readonly Finding[];
}

/** Plans the tasks of a project. For a direct run, `roots` only has the plays and tasks that its tags select. */
export function selectTasks(project: LoadedProject, plays: readonly ReadPlay[], roles: ProjectRoles): SelectedTasks {
  const all = planProject(project, plays, roles);
  const roots = [...all.roots];
  const defaults = defaultKeywords(project);
  const mismatches = new Map(roots.map(([play, root]) => [play, differenceFromCompiled(root, play.loaded, defaults)]));
  if (project.direct === undefined) return { ...all, mismatches, problems: [], differences: [] };
  const withHosts = roots.filter(([play]) => play.loaded.hosts.length > 0);
  const tagged = new Map(withHosts.map(([play, root]) => [root, play.loaded.tags]));
  const { hasChanged, idlePlays, problems } = selectByTags(tagged, project);
  // If Ansible sees other tasks or tags, the play may not be idle.
  const selected = roots
    .filter(([play, root]) => !idlePlays.includes(root) || mismatches.get(play))
    .map(([play]) => play);
  const written = hasChanged ? planProject(project, selected, roles) : all;
  const differences = rewriteTasks({ ...written, project, roles });
  return { ...planProject(project, [...written.roots.keys()], roles), mismatches, problems, differences };
}
