import { posix } from 'node:path';
import { modules } from '../modules/index.ts';
import { isNo, isOnlyForChecks } from './keywords.ts';
import { LANGUAGE } from './language.ts';
import { isCommand, isReadOnlyCommand, NO_OP_MODULES, noEquivalentReason } from './module-categories.ts';
import { parameterDifferences } from './parameters.ts';
import type { Task } from './read-task.ts';
import { ancestorsOf, type TaskNode } from './task-graph.ts';
import { mayStopPlay, type VariableFlow } from './variable-flow.ts';

/** The differences between resources and modules that lead to the same packages and files. */
export const MINOR_DIFFERENCES = /^package lists are refreshed|^Rolecall's own rules for downgrades/;

/** Returns the values of a keyword, from the task outwards to the nearest include or role. */
export function blockKeyword({ entry, parents: [parent] }: TaskNode, name: string): readonly unknown[] {
  const inherits = parent !== undefined && (parent.entry.block !== undefined || parent.task?.module === 'import_tasks');
  return [entry[name] ?? [], inherits ? blockKeyword(parent, name) : []].flat();
}

/** A file resource must know its path, but an earlier task may create `dest` as a directory. */
function mayCopyIntoDirectory({ module, given: { src, dest } }: Task): boolean {
  if (!/^(copy|template)$/.test(module) || typeof src !== 'string' || String(dest).endsWith('/')) return false;
  const name = posix.basename(String(dest));
  return !posix.basename(src).startsWith(name) && !/\.(?!d$)\w+$/.test(name);
}

const setsDefaultAcl = ({ task }: TaskNode): boolean =>
  task !== undefined &&
  (/(^|\.)acl$/.test(task.module)
    ? !isNo(task.given.default ?? false) || /^d(efault)?:/.test(String(task.given.entry))
    : isCommand(task.module) && /\bsetfacl\b.*(\W-[a-zA-Z]*d|\bd(efault)?:)/.test(JSON.stringify(task.given)));

/** Resources only imitate the parts of a result that say whether they have changed something. */
function needsResult({ entry: { register } }: TaskNode, module: string, flow: VariableFlow): boolean {
  if (typeof register !== 'string') return false;
  const isChecked = ({ task, entry }: TaskNode) =>
    /^(assert|fail)$/.test(task?.module ?? '') && flow.namesOf(entry).includes(register);
  return (
    isCommand(module) ||
    (flow.isRead(register) && (module === 'stat' || module in LANGUAGE || flow.nodes.some(isChecked)))
  );
}

/** Returns the reason why a resource or a plan would differ from Ansible's module, if any. */
export function inexactReason(node: TaskNode, flow: VariableFlow): string | undefined {
  const { task, isLeaf, entry: own } = node;
  if (task === undefined || !isLeaf || task.isLocal) return undefined;
  const inherits = (keyword: string) =>
    [...ancestorsOf(node)].some(({ entry }) => !isNo(entry[keyword] ?? false) && !isOnlyForChecks(entry[keyword]));
  // `raw` often installs the Python that host tasks need.
  const isBootstrap = task.module === 'raw' && !isReadOnlyCommand(task) && !flow.isRead(String(own.register));
  if (!isBootstrap && needsResult(node, task.module, flow)) return 'only Ansible has its exact result';
  if (mayStopPlay(node) || flow.printsUndefined(node)) return 'it may fail';
  if (/^(assert|fail)$/.test(task.module) && inherits('ignore_errors')) return 'it inherits `ignore_errors`';
  const mayTransform = task.module === 'template' || /\||\{%/.test(JSON.stringify(task.given));
  if (
    mayTransform &&
    /^(assert|set_fact|copy|template)$/.test(task.module) &&
    flow.hasSecret(task.given, flow.namesOf(own))
  )
    return 'only the host can apply a filter to a secret';
  if (task.module in LANGUAGE || NO_OP_MODULES.includes(task.module)) return undefined;
  if (!Object.hasOwn(modules, task.module)) return `no resource does what ${task.module} does`;
  if (!isNo(blockKeyword(node, 'check_mode')[0] ?? false)) return 'it has `check_mode`';
  if (/\bb64decode\b/.test(String(task.given.content))) return 'its content may be binary';
  if (/^(copy|template)$/.test(task.module) && String(task.given.dest).endsWith('/'))
    return 'it may create its directory';
  if (/^(command|shell)$/.test(task.module)) return 'it needs the environment and working directory of a login';
  if (/^(copy|template|file)$/.test(task.module) && flow.nodes.some(setsDefaultAcl))
    return 'the playbook sets a default ACL';
  if (mayCopyIntoDirectory(task)) return 'its destination may be a directory';
  if (!isBootstrap && (own.until ?? own.retries) !== undefined) return 'it has `retries`';
  if (/^(line|block)infile$/.test(task.module)) return 'edits of one file must stay separate and in order';
  if (inherits('ignore_errors')) return 'it inherits `ignore_errors`';
  if ((own.environment || inherits('environment')) && /^(apt|dnf|yum|package)$/.test(task.module))
    return 'it has `environment`';
  return (
    noEquivalentReason(task) ??
    parameterDifferences(task.module, task.given).find((what) => !MINOR_DIFFERENCES.test(what))
  );
}
