import type { Dict } from '../jinja/values.ts';
import type { Usage } from './context.ts';
import { deferTask } from './direct/defer-task.ts';
import type { LoadedProject } from './load-project.ts';
import type { LocalReads } from './local-reads.ts';
import type { ProjectTasks } from './plan-host-tasks.ts';
import type { PlayParts } from './play-parts.ts';
import type { ProjectRoles } from './project-roles.ts';
import type { ReadPlay } from './read-play.ts';
import { UNSELECTED_TAG } from './tag-selection.ts';
import { mayMissFirstHost } from './task-graph.ts';
import { entriesOf, usageOf } from './usage.ts';
import { dependenciesOf } from './write-role.ts';
import { readRoleEntries } from './write-role-entries.ts';

interface Parts {
  readonly project: LoadedProject;
  readonly projectRoles: ProjectRoles;
  readonly tasks: ProjectTasks;
  readonly localReads: LocalReads;
  readonly playParts: PlayParts;
}

export const roleEntriesOf = ({ entry, file, path }: ReadPlay) => readRoleEntries(entry.roles, file, path);

/** Returns the usage of all plays that share a role with this one, since a role is converted once for all of them. */
export function usageFor(play: ReadPlay, { project, projectRoles, tasks, localReads, playParts }: Parts): Usage {
  const roles = projectRoles.of(play);
  const related = [...tasks.roots.keys()].filter(
    (other) => other === play || projectRoles.of(other).some((role) => roles.includes(role)),
  );
  const folders = [...new Set(related.flatMap((other) => projectRoles.of(other)))].map(({ folder }) => folder);
  const roleEntries = [...related.flatMap(roleEntriesOf), ...folders.flatMap(dependenciesOf)];
  const containers = [
    ...related.map(({ loaded }) => ({ tags: loaded.tags })),
    ...roleEntries.flatMap(({ keywords, params }) => [keywords, { vars: params }]),
  ];
  const own = usageOf([...related, ...folders].flatMap(entriesOf), containers);
  const { graph, delegations } = tasks;
  const isSelected = project.direct !== undefined;
  const skipTags = isSelected ? [UNSELECTED_TAG] : project.skipTags;
  const surroundingsOf: Usage['surroundingsOf'] = (entry, level) => {
    // A block is only outside the graph if it wraps a handler.
    const node = graph.nodeOf(entry);
    const isHandler = node?.isHandler ?? level === 'block';
    return {
      ...own.surroundingsOf(entry, level),
      hasSite: true,
      skipTags: isHandler ? [] : skipTags,
      isSelected,
      isInStep: isSelected,
      obstacle: playParts.obstacleTo(entry),
    };
  };
  return {
    ...own,
    surroundingsOf,
    delegations,
    localReads,
    ...(project.direct && { defer: (entry: Dict) => deferTask(entry, tasks) }),
    markOf: (entry: Dict) => playParts.markOf(entry),
    mayMissFirstHost: (entry: Dict) => !isSelected && mayMissFirstHost(graph.nodeOf(entry)),
  };
}
