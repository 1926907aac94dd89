import type { Dict } from '../jinja/values.ts';
import type { Usage } from './context.ts';
import { Delegations } from './delegations.ts';
import { HostTaskPlan } from './host-task-plan.ts';
import { isUnobserved } from './inventory-changes.ts';
import { moveItemConditions } from './item-conditions.ts';
import type { LoadedProject } from './load-project.ts';
import { sharesHosts } from './play-problems.ts';
import type { ProjectRole, ProjectRoles } from './project-roles.ts';
import { alwaysIncluded, includedVariables, type ReadPlay } from './read-play.ts';
import type { Entry, Task } from './read-task.ts';
import type { RoleFolder } from './role-folder.ts';
import { settingVariables } from './settings.ts';
import { positionOf, type Source, TaskGraph, type TaskNode } from './task-graph.ts';
import { entriesOf, usageOf } from './usage.ts';
import type { PlayInput } from './write-play.ts';
import { dependenciesOf } from './write-role.ts';
import { readRoleEntries } from './write-role-entries.ts';

/** The tasks of a project, and the decision which of them the host evaluates. */
export interface ProjectTasks {
  readonly graph: TaskGraph;
  readonly roots: ReadonlyMap<ReadPlay, TaskNode>;
  /** Every dictionary of variables. */
  readonly definitions: readonly Dict[];
  readonly delegations: Delegations;
  readonly plan: HostTaskPlan;
}

/** Trying the tasks with more hosts rarely finds anything, because most differ only by name. */
const MAX_TRIAL_HOSTS = 20;

const definitionsOf = (role: RoleFolder): readonly Dict[] => [
  role.defaults,
  role.vars,
  ...Object.values(role.variables),
  ...dependenciesOf(role).map(({ params }) => params),
];

/** Returns the results that can be read before a plan. That happens without privileges, so `sudo` and `su` would fail. */
function readableIn(entries: readonly Entry[]): ReadonlySet<string> {
  const { reads, registeredBy } = usageOf(entries);
  const switchesUser = ({ given }: Task) => /(^|\W|\\n)(sudo|su|runuser)[\s"]/.test(JSON.stringify(given));
  return new Set([...reads].filter((name) => !registeredBy(name).some(switchesUser)));
}

const varsFilesOf = ({ loaded }: ReadPlay): readonly Dict[] =>
  loaded.varsFiles.flatMap(({ files }) => Object.values(files).map(({ vars }) => vars));

const ownVariablesOf = (play: ReadPlay): readonly Dict[] => [
  play.loaded.vars,
  ...varsFilesOf(play),
  ...readRoleEntries(play.entry.roles, play.file, play.path).map(({ params }) => params),
];

/** Returns the variables that a play's files define for a host. The variables of its roles are mixed. */
export function valuesOf(project: LoadedProject, play: ReadPlay, roles: ProjectRoles, host: string | undefined): Dict {
  const folders = roles.of(play).map(({ folder }) => folder);
  return Object.assign(
    { groups: Object.fromEntries(project.groups.map(({ name, hosts }) => [name, hosts])) },
    ...folders.map(({ defaults }) => defaults),
    project.hosts.find(({ name }) => name === host)?.vars,
    ...ownVariablesOf(play),
    ...folders.map(({ vars }) => vars),
    ...alwaysIncluded(play),
    project.extra,
    { inventory_hostname: host, ansible_play_hosts: play.loaded.hosts },
  );
}

export function planProject(project: LoadedProject, plays: readonly ReadPlay[], roles: ProjectRoles): ProjectTasks {
  const graph = new TaskGraph();
  const sources = new Map<ProjectRole, Source>();
  const sourceOf = (name: string, play: ReadPlay, from?: ProjectRole): Source | undefined => {
    const role = roles.find(name, play, from);
    if (role === undefined) return undefined;
    const roleNamed = (other: string) => sourceOf(other, play, role);
    if (!sources.has(role))
      sources.set(role, { ...role.folder, directory: role.directory, roleNamed, roles: dependenciesOf(role.folder) });
    return sources.get(role);
  };
  const roots = plays.map((play) => {
    const { loaded, entry, tasks } = play;
    const entries = readRoleEntries(entry.roles, play.file, play.path);
    const source = {
      folder: loaded.directory,
      tasks,
      roles: entries,
      variables: includedVariables(play),
      roleNamed: (name: string) => sourceOf(name, play),
    };
    const node = graph.addRoot(source, { ...entry, when: loaded.when }, play.at, true);
    const otherValues = loaded.hosts.slice(1, MAX_TRIAL_HOSTS).map((host) => valuesOf(project, play, roles, host));
    return { play, node, otherValues, hosts: loaded.hosts, values: valuesOf(project, play, roles, loaded.hosts[0]) };
  });
  const folders = roles.all.map(({ folder }) => folder);
  const definitions = [
    ...project.hosts.map(({ vars }) => vars),
    project.extra,
    settingVariables(project),
    ...plays.flatMap(ownVariablesOf),
    ...plays.flatMap((play) => Object.values(includedVariables(play))),
    ...folders.flatMap(definitionsOf),
  ];
  const reads = readableIn([...plays, ...folders].flatMap(entriesOf));
  const plan = new HostTaskPlan({
    graph,
    roots,
    definitions,
    reads,
    isExact: project.direct !== undefined,
    obstructed: graph.nodes.filter(
      (node) => node.isLeaf && project.direct?.hostTasks?.some((at) => at === positionOf(node)),
    ),
    isUnobserved: (node, flow) => isUnobserved(node, project, roots, flow),
  });
  if (moveItemConditions(plan.flow)) return planProject(project, plays, roles);
  const delegating = roots.map(({ play, node, hosts }) => ({
    node,
    hosts,
    valuesOf: (host: string) => valuesOf(project, play, roles, host),
  }));
  return {
    graph,
    roots: new Map(roots.map(({ play, node }) => [play, node])),
    definitions,
    delegations: new Delegations(project, delegating, plan),
    plan,
  };
}

/** Like `planProject`, for a role that is imported alone. */
export function planRole(role: RoleFolder): HostTaskPlan {
  const graph = new TaskGraph();
  const node = graph.addRoot({ ...role, roles: [], roleNamed: () => undefined }, {}, 'tasks/main.yml:1', false);
  const roots = [{ node, hosts: [], values: { ...role.defaults, ...role.vars } }];
  const plan = new HostTaskPlan({ graph, roots, definitions: definitionsOf(role), reads: readableIn(entriesOf(role)) });
  return moveItemConditions(plan.flow) ? planRole(role) : plan;
}

/** Returns the usage without the results that are recorded on the host, which only host tasks read. */
export function withPlan(usage: Usage, plan: HostTaskPlan): Usage {
  const unrecorded = (names: ReadonlySet<string>) => new Set([...names].filter((name) => !plan.recorded.has(name)));
  const surroundingsOf: Usage['surroundingsOf'] = (...args) => ({
    ...usage.surroundingsOf(...args),
    hasHostTasks: true,
  });
  return { ...usage, registered: unrecorded(usage.registered), reads: unrecorded(usage.reads), plan, surroundingsOf };
}

/** Returns the properties through which a play gets variables from earlier plays, and passes them to later ones. */
export function sharedFacts(
  play: ReadPlay,
  converted: readonly { readonly name: string; readonly play: ReadPlay }[],
  { roots, plan }: ProjectTasks,
  hostNames: ReadonlyMap<string, string>,
): Pick<PlayInput, 'factsFrom' | 'sharesFacts'> {
  const between = (earlier: ReadPlay, later: ReadPlay): readonly string[] => {
    const [from, to] = [roots.get(earlier), roots.get(later)];
    return from && to && sharesHosts(earlier, later) ? plan.flow.factsBetween(from, to) : [];
  };
  const sources = converted.filter((other) => between(other.play, play).length > 0);
  const plays = sources.map((other) => [other.name, other.play.loaded.hosts.map((host) => hostNames.get(host))]);
  const names = [...new Set(sources.flatMap((other) => between(other.play, play)))];
  const all = [...roots.keys()];
  return {
    factsFrom: names.length === 0 ? {} : { names, plays: Object.fromEntries(plays) },
    sharesFacts: all.slice(all.indexOf(play) + 1).some((later) => between(play, later).length > 0),
  };
}
