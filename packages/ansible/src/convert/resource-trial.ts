import { JinjaError } from '../jinja/error.ts';
import { type Dict, isDict } from '../jinja/values.ts';
import { inherit } from '../keywords.ts';
import { checkArguments } from '../modules/checks.ts';
import { modules } from '../modules/index.ts';
import type { ModuleContext } from '../modules/module.ts';
import { known, without, yes } from '../modules/values.ts';
import type { Variables } from '../variables.ts';
import { argumentReason } from './host-task-reasons.ts';
import { inheritedFrom } from './keywords.ts';
import { isCommand, noEquivalentReason } from './module-categories.ts';
import type { Task } from './read-task.ts';
import { hasVault } from './read-yaml.ts';
import { forEachItem, tryFill } from './subjects.ts';
import { ancestorsOf, type TaskNode } from './task-graph.ts';

/** These check each argument on its own, so they can be tried even if some are unknown. */
const FILE_MODULES = /^(file|copy|template|lineinfile|blockinfile)$/;

function contextFor(node: TaskNode, variables: Variables): ModuleContext {
  const levels = [node, ...ancestorsOf(node)].toReversed().map(({ entry }) => inheritedFrom(entry));
  return {
    name: '',
    options: (tryFill(variables, null, () => inherit(levels, {}, variables)) as Dict | undefined) ?? {},
    variables,
    isLegacy: false,
    isTriggered: node.isHandler,
    file: () => '',
    files: () => [],
    project: undefined,
    add: () => true,
    addSilentCommand: () => true,
    where: (_, then) => then(),
  };
}

function tryResource(node: TaskNode, task: Task, variables: Variables): string | undefined {
  const all = Object.entries(task.given).map(([name, value]) => [name, tryFill(variables, value, known)] as const);
  const filled = all.filter(([, value]) => value !== undefined && !hasVault(value));
  const given = without(Object.fromEntries(filled));
  const reason = argumentReason(node, { ...task, given });
  const isFile = FILE_MODULES.test(task.module);
  if (reason !== undefined || isCommand(task.module) || (!isFile && filled.length < all.length)) return reason;
  // The content of a file has no bearing on whether a resource can write it.
  const hasContent = /^(copy|template)$/.test(task.module) && !yes(given, 'remote_src');
  const module = modules[hasContent ? 'copy' : (task.module as keyof typeof modules)];
  const args = {
    ...given,
    ...(isFile && { dest: String(given.dest ?? given.name ?? given.destfile ?? '/').replace(/\/$/, '/file') }),
    ...(hasContent && { src: undefined, content: '' }),
  };
  try {
    checkArguments(task.module, module, given, {});
    module.run(args, contextFor(node, variables));
    return undefined;
  } catch (error) {
    if (!(error instanceof JinjaError)) throw error;
    return error.code === 'unsupported' ? `no resource can express it (${error.message})` : undefined;
  }
}

/**
 * Declares a task's resources on trial, and returns the reason if a plan would reject them.
 * @param hosts the variables that the project's files define for each host
 */
export function resourceTrialReason(node: TaskNode, hosts: readonly Dict[]): string | undefined {
  const { task } = node;
  if (task === undefined || task.isLocal || !Object.hasOwn(modules, task.module) || noEquivalentReason(task))
    return undefined;
  // Each host already has the play's own variables.
  const scoped = [...ancestorsOf(node)].filter(({ parents }) => parents.length > 0).map(({ entry }) => entry.vars);
  const inherited: Dict = Object.assign({}, ...scoped.filter(isDict).toReversed());
  return hosts
    .flatMap((values) =>
      forEachItem(node, { ...values, ...inherited }, (variables) => tryResource(node, task, variables)),
    )
    .find((reason) => reason !== undefined);
}
