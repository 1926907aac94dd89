import type { PlaySteps } from '../parts.ts';
import { findingOn } from './direct/edit-tasks.ts';
import { hostDependence } from './host-dependence.ts';
import type { LoadedProject } from './load-project.ts';
import { PartPlanner } from './part-planner.ts';
import { type ProjectTasks, valuesOf } from './plan-host-tasks.ts';
import type { ProjectRoles } from './project-roles.ts';
import type { ReadPlay } from './read-play.ts';
import type { Entry } from './read-task.ts';
import type { Finding } from './report.ts';
import { isFatalByDefault } from './settings.ts';
import { descendantsOf, type TaskNode } from './task-graph.ts';
import { siteHostNames } from './write-inventory.ts';

/** A site has at most 1,000 uses, and each adds to the time of a plan. */
const MAX_PARTS = 500;

const UNORDERED = /free|host_pinned/;

const NOT_IN_STEP =
  'this may run on only some hosts, and the others do not wait for it. If they must, split the play here';

/** Splits the plays of a direct run into parts that keep their hosts in step. An import only reports the need. */
export class PlayParts {
  readonly findings: Finding[] = [];
  readonly #steps = new Map<ReadPlay, PlaySteps>();
  readonly #marks = new Map<Entry, string>();
  readonly #obstacles = new Map<Entry, string>();

  constructor(project: LoadedProject, roles: ProjectRoles, tasks: ProjectTasks) {
    const ids = new Map(tasks.graph.nodes.map((node, index) => [node, String(index)]));
    for (const [play, root] of tasks.roots) {
      const { hosts, varsFiles } = play.loaded;
      if (hosts.length === 0) continue;
      const values = new Map(hosts.map((host) => [host, valuesOf(project, play, roles, host)]));
      const ofHosts = project.hosts.filter(({ name }) => values.has(name)).map(({ vars }) => vars);
      const ofFiles = varsFiles.map(({ files }) => Object.values(files).map(({ vars }) => vars));
      const isLinear = hosts.length > 1 && !UNORDERED.test(String(play.entry.strategy));
      const planner = new PartPlanner({
        ...tasks,
        root,
        hosts,
        isLinear,
        valuesOf: (host) => values.get(host) ?? {},
        isFatalByDefault: isFatalByDefault(project),
        isSelective: isLinear ? hostDependence(root, [ofHosts, ...ofFiles], tasks.plan.flow) : () => false,
        markOf: (node) => ids.get(node) ?? '',
      });
      if (project.direct !== undefined) this.#add(play, root, planner, siteHostNames(project), ids);
      else if (planner.firstSelective && !play.entry.serial)
        this.findings.push(findingOn(planner.firstSelective, NOT_IN_STEP));
    }
  }

  #add(
    play: ReadPlay,
    root: TaskNode,
    { parts, route, obstacles, differences }: PartPlanner,
    names: ReadonlyMap<string, string>,
    ids: ReadonlyMap<TaskNode, string>,
  ): void {
    const rename = (host: string): string => names.get(host) ?? host;
    const [count, percentage] = [play.loaded.hosts.length, Number(play.entry.max_fail_percentage ?? 100)];
    const refuse = (what: string) => this.findings.push({ role: 'site', at: play.at, what });
    if (Number.isNaN(percentage) && count > 1) refuse('`max_fail_percentage` is not a number');
    if (parts.length > MAX_PARTS) refuse(`its hosts would wait for each other more than ${MAX_PARTS} times`);
    for (const [node, why] of obstacles) {
      // The plan may yet find a task or a block to be skipped.
      if (node.task ?? node.entry.block) this.#obstacles.set(node.entry, why);
      else this.findings.push(findingOn(node, why));
    }
    for (const [node, what] of differences) this.findings.push(findingOn(node, what, 'playbook_differs'));
    for (const node of parts.length > 1 ? descendantsOf(root) : []) this.#marks.set(node.entry, ids.get(node) ?? '');
    this.#steps.set(play, {
      // Ansible also stops the playbook if all hosts of a play have failed.
      maxFailed: Math.min(count - 1, Math.floor((count * (percentage || 0)) / 100)),
      parts: parts.map(({ delegation, needs, shares, ...part }) => ({
        ...part,
        ...(delegation && { delegation: { ...delegation, hosts: delegation.hosts.map(rename) } }),
        ...(needs && { needs: needs.map(rename) }),
        ...(shares && { shares: { ...shares, from: rename(shares.from) } }),
      })),
      route: parts.length > 1 ? route : [],
    });
  }

  /** Returns undefined for an import. */
  stepsOf(play: ReadPlay): PlaySteps | undefined {
    return this.#steps.get(play);
  }

  /** Returns the argument of `t.reach`, if the entry is in a play with several parts. */
  markOf(entry: Entry): string | undefined {
    return this.#marks.get(entry);
  }

  obstacleTo(entry: Entry): string | undefined {
    return this.#obstacles.get(entry);
  }
}
