import { JinjaError } from '../jinja/error.ts';
import { type Dict, isDict, itemsOf } from '../jinja/values.ts';
import { loopVariables, mapValues } from '../loop-variables.ts';
import { itemsFor } from '../loops.ts';
import { Literal, type Variables } from '../variables.ts';
import { controlOf, extendedOf, loopKeyword, searchFolderOf } from './loop.ts';
import type { Entry } from './read-task.ts';
import type { TaskNode } from './task-graph.ts';

/** Returns the message if `work` fails to evaluate something. */
export function attempt(work: () => void): string | undefined {
  try {
    work();
    return undefined;
  } catch (error) {
    if (error instanceof JinjaError) return error.message;
    throw error;
  }
}

/** Adds the variables of a task, block, include or role entry. Returns a function that removes them. */
export function addScope({ entry, params, task, parents }: TaskNode, variables: Variables): () => void {
  const varsOf = (keywords: unknown): Dict => (isDict(keywords) && isDict(keywords.vars) ? keywords.vars : {});
  // A play's variables are already there, below the extra variables.
  const own = parents.length === 0 ? {} : { ...varsOf(entry), ...varsOf(task?.given.apply), ...params };
  const outranksFacts = params !== undefined || /^include_(tasks|role)$/.test(task?.module ?? '');
  return variables.add(own, outranksFacts ? 'include params' : 'task vars');
}

/** Calls `work` once, or with the variables of each item of a loop if they are known. Returns the number of calls. */
export function forEachIteration(
  entry: Entry,
  variables: Variables,
  files: Parameters<typeof itemsFor>[2],
  work: () => void,
): number {
  const keyword = loopKeyword(entry);
  if (keyword === undefined) {
    work();
    return 1;
  }
  let items: readonly unknown[] = [];
  attempt(() => {
    const over = variables.fill(entry[keyword]);
    items = keyword === 'loop' ? itemsOf(over) : itemsFor(keyword, over, { ...files, folder: searchFolderOf(entry) });
  });
  const { loop_var: variable = 'item', index_var: index } = controlOf(entry) as Record<string, string | undefined>;
  for (const i of items.keys()) {
    const values = loopVariables({ variable, index, extended: extendedOf(entry) }, items, i);
    const restore = variables.add(
      mapValues(values, (value) => new Literal(value)),
      'scoped built in',
    );
    work();
    restore();
  }
  return items.length;
}
