import { modules } from '../modules/index.ts';
import { keywordsAround } from './host-task-reasons.ts';
import { isNo, isOnlyForChecks } from './keywords.ts';
import { isCommand } from './module-categories.ts';
import { parameterDifferences } from './parameters.ts';
import { ancestorsOf, type TaskNode } from './task-graph.ts';

/** The differences between resources and modules that lead to the same packages and files. */
export const MINOR_DIFFERENCES = /^package lists are refreshed|^Rolecall's own rules for downgrades/;

/** Returns the reason why a resource would differ from Ansible's module, if any. */
export function inexactReason(node: TaskNode): string | undefined {
  const { task, isLeaf } = node;
  if (task === undefined || !isLeaf || task.isLocal || !Object.hasOwn(modules, task.module)) return undefined;
  if (/^(line|block)infile$/.test(task.module)) return 'edits of one file must stay separate and in order';
  if (isCommand(task.module) && keywordsAround(node).some(({ check_mode: mode }) => isNo(mode ?? true)))
    return 'it has `check_mode: false`, so a plan must not run it';
  const inherits = (keyword: string) =>
    [...ancestorsOf(node)].some(({ entry }) => !isNo(entry[keyword] ?? false) && !isOnlyForChecks(entry[keyword]));
  if (inherits('ignore_errors')) return 'it inherits `ignore_errors`';
  if (inherits('environment') && /^(apt|dnf|yum|package)$/.test(task.module)) return 'it inherits `environment`';
  return parameterDifferences(task.module, task.given).find((what) => !MINOR_DIFFERENCES.test(what));
}
