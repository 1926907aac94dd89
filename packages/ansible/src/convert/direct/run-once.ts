import { isDeepStrictEqual } from 'node:util';
import { HOST_VALUE } from '../../jinja/host-filters.ts';
import { OF_HOST } from '../host-dependence.ts';
import { isYes } from '../keywords.ts';
import { readTask } from '../read-task.ts';
import { ancestorsOf, type TaskNode } from '../task-graph.ts';
import { alwaysRuns, nodesOf, type Playbook, removeKeys } from './edit-tasks.ts';

/** Removes `run_once` where it makes no difference: with one host, or if each host would compute the same. */
export function dropNeedlessRunOnce({ project, roots, plan: { flow } }: Playbook): void {
  const uniform = new Set<TaskNode>();
  const hasFilesByHost = [...roots.keys()].some(({ loaded }) =>
    loaded.varsFiles.some(({ files }) => Object.keys(files).length > 1),
  );
  let mayDiffer = hasFilesByHost;
  for (const root of roots.values()) {
    const isUniform = (name: string): boolean =>
      !OF_HOST.test(name) &&
      name !== HOST_VALUE &&
      project.hosts.every(({ vars }) => isDeepStrictEqual(vars[name], project.hosts[0]?.vars[name])) &&
      flow.producersOf(name).every((producer) => uniform.has(producer) && ancestorsOf(producer).has(root));
    for (const node of nodesOf(root)) {
      const { module = '', given = {} } = (node.task && readTask(node.entry)) ?? {};
      // These can give any variable a value that depends on the host.
      mayDiffer ||=
        module === 'include_vars' ||
        given.public !== undefined ||
        Object.keys(given).some((name) => name.includes('{{'));
      if (mayDiffer || !/^(set_fact|assert)$/.test(module) || !alwaysRuns(node)) continue;
      if (!flow.namesOf(node.entry).every(isUniform)) continue;
      uniform.add(node);
      removeKeys(node.entry, 'run_once');
    }
  }
  const onSeveral = new Set([...roots].flatMap(([{ loaded }, root]) => (loaded.hosts.length > 1 ? nodesOf(root) : [])));
  const alone = [
    ...flow.nodes.filter((node) => !onSeveral.has(node)),
    ...[...roots.keys()].filter(({ loaded }) => loaded.hosts.length === 1),
  ];
  for (const { entry } of alone) removeKeys(entry, 'run_once', 'serial', 'throttle');
}

/** A `run_once` task that is delegated to the first host runs there anyway, where it can use that host's results. */
export function dropNeedlessDelegation({ roots, delegations }: Playbook): void {
  const isOnFirst = new Map<TaskNode, boolean>();
  for (const [{ loaded }, root] of roots) {
    for (const node of nodesOf(root).filter(({ entry }) => isYes(entry.run_once) && entry.delegate_to !== undefined))
      isOnFirst.set(node, isOnFirst.get(node) !== false && delegations.delegateOf(node, root) === loaded.hosts[0]);
  }
  for (const [{ entry }, isNeedless] of isOnFirst) if (isNeedless) removeKeys(entry, 'delegate_to');
}
