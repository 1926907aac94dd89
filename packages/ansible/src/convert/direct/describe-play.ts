import { hostname } from 'node:os';
import { relative } from 'node:path';
import { type DirectPlay, FACT_PROGRAMS, LOCAL_PATHS } from '../../direct/direct-play.ts';
import { namesInTexts } from '../../jinja/names.ts';
import type { Dict } from '../../jinja/values.ts';
import { PLAYBOOK } from '../../project.ts';
import type { LoadedPlay } from '../load-project.ts';
import { includedVariables, type ReadPlay } from '../read-play.ts';
import type { TaskNode } from '../task-graph.ts';
import { siteHostNames } from '../write-inventory.ts';
import { nodesOf, type Playbook } from './edit-tasks.ts';
import { gathersFacts, isSetup } from './gather-facts.ts';
import { sharedFiles, sharedNamesOf } from './shared-values.ts';

export function specialVariables({ special, directory }: LoadedPlay): Dict {
  const inventory =
    special.inventory_dir && `${PLAYBOOK}/${relative(directory, String(special.inventory_dir))}`.replace(/\/$/, '');
  return { ...special, template_host: hostname(), ...(inventory ? { inventory_dir: inventory } : {}) };
}

/** Returns the variables that the tasks of these plays may set, or undefined if their names are unknown. */
function assignedBy(
  plays: readonly ReadPlay[],
  { roots, roles, plan }: Playbook,
  projectFiles: Dict,
): readonly string[] | undefined {
  const nodes = [...roots].flatMap(([play, root]) => (plays.includes(play) ? nodesOf(root) : []));
  const files = plays.flatMap((play) => [
    includedVariables(play),
    ...roles.of(play).map(({ folder }) => folder.variables),
  ]);
  const names = [
    ...nodes.flatMap((node) => (isSetup(node) ? (node.entry.register ?? []) : plan.flow.passedOnBy(node))),
    ...nodes.flatMap(({ task }) => (task?.module === 'include_vars' ? (task.given.name ?? []) : [])),
    ...[...files, projectFiles].flatMap(Object.values).flatMap(Object.keys),
  ].map(String);
  const setsAnyFact = nodes.some(({ task }) => /(?<!gather|package|service)_facts$/.test(task?.module ?? ''));
  return setsAnyFact || names.some((name) => name.includes('{{')) ? undefined : [...new Set(names)];
}

/**
 * Returns the `direct` property of a play, and the hosts outside of it whose values it reads.
 * @param all includes the plays that only gather facts
 * @param projectFiles the variable files that tasks load from outside of roles
 */
export function describePlay(
  play: ReadPlay,
  all: readonly ReadPlay[],
  playbook: Playbook,
  projectFiles: Dict,
): { direct: DirectPlay; others: readonly string[] } {
  const {
    project,
    roots,
    graph,
    plan: { flow },
  } = playbook;
  const nodes = nodesOf(roots.get(play) as TaskNode);
  // The flow does not cover keywords, or the names of included files.
  const direct = [...nodes.flatMap(({ entry }) => [...flow.namesOf(entry), ...namesInTexts(entry)]), 'ansible_user'];
  const read = new Set(flow.closure(direct));
  const shared = new Set(nodes.flatMap((node) => sharedNamesOf(node, playbook)));
  const own = {
    variables: Object.fromEntries(Object.entries(specialVariables(play.loaded)).filter(([name]) => read.has(name))),
    readsPaths: LOCAL_PATHS.some((name) => read.has(name)),
    readFacts: Object.keys(FACT_PROGRAMS).filter(
      (name) => shared.has(name) || (name === 'ansible_distribution_version' && read.has(name)),
    ),
  };
  const soFar = all.slice(0, all.indexOf(play) + 1);
  const assigned = read.has('hostvars') ? assignedBy(soFar, playbook, projectFiles) : undefined;
  if (assigned === undefined) return { direct: own, others: [] };
  const names = siteHostNames(project);
  const renamed = (hosts: readonly string[]) => hosts.flatMap((host) => names.get(host) ?? []);
  const hasSetup = (other: ReadPlay) => roots.has(other) && nodesOf(roots.get(other) as TaskNode).some(isSetup);
  const gathered = new Set(
    soFar.filter((other) => gathersFacts(other, project) || hasSetup(other)).flatMap(({ loaded }) => loaded.hosts),
  );
  const mayKnowMore =
    project.settings.some(({ name }) => name === 'CACHE_PLUGIN') ||
    graph.nodes.some(({ entry }) => entry.delegate_facts);
  const files = sharedFiles(playbook).filter(({ name }) => shared.has(name));
  const hostvars = {
    assigned: assigned.filter((name) => !files.some((file) => file.name === name)),
    withoutFacts: mayKnowMore ? [] : renamed([...names.keys()].filter((host) => !gathered.has(host))),
    files: Object.fromEntries(files.map(({ name, path, hosts }) => [name, { path, hosts: renamed(hosts) }])),
  };
  const sources = new Set([...gathered, ...files.flatMap(({ hosts }) => hosts)]);
  return {
    direct: { ...own, hostvars },
    others: [...sources].filter((host) => names.has(host) && !play.loaded.hosts.includes(host)),
  };
}
