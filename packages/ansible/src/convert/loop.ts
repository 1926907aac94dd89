import { namesInTexts } from '../jinja/names.ts';
import { isDict } from '../jinja/values.ts';
import type { Extended } from '../loop-variables.ts';
import { dataCode, type Locals, literal, valueCode } from './expression.ts';
import { isNo } from './keywords.ts';
import { type Entry, readTask } from './read-task.ts';
import { isFreeIdentifier } from './role-names.ts';

/** A task's loop. */
export interface Loop {
  /** The loop variable. */
  readonly name: string;
  /** The variables that the loop defines. */
  readonly names: readonly string[];
  /** Its name in the generated code. */
  readonly identifier: string;
  readonly code: string;
  /** Variables that the list expression reads. */
  readonly reads: readonly string[];
}

/** Returns the task's `loop` or `with_*` keyword, if it has one. */
export const loopKeyword = (entry: Entry): string | undefined =>
  Object.keys(entry).find((name) => name === 'loop' || name.startsWith('with_'));

export const controlOf = (entry: Entry): Entry => (isDict(entry.loop_control) ? entry.loop_control : {});

export function extendedOf(entry: Entry): Extended | undefined {
  const { extended = false, extended_allitems: hasAll = true } = controlOf(entry);
  return isNo(extended) ? undefined : !isNo(hasAll) || 'without allitems';
}

/** Returns the directory in which `with_first_found` looks for a task's files, unless it is `files`. */
export const searchFolderOf = (entry: Entry): string | undefined =>
  loopKeyword(entry) === 'with_first_found'
    ? { template: 'templates', include_vars: 'vars' }[readTask(entry)?.module ?? '']
    : undefined;

/** Returns true if a task with a loop may notify other handlers for each item. */
export const notifiesByItem = (entry: Entry): boolean =>
  loopKeyword(entry) !== undefined && namesInTexts(entry.notify).length > 0;

/**
 * Generates the code for a task's loop.
 * @throws JinjaError
 */
export function loopOf(entry: Entry, locals: Locals): Loop | undefined {
  const keyword = loopKeyword(entry);
  if (keyword === undefined) return undefined;
  const control = controlOf(entry);
  const name = typeof control.loop_var === 'string' ? control.loop_var : 'item';
  const over = valueCode(entry[keyword], locals);
  const extended = extendedOf(entry);
  const index = typeof control.index_var === 'string' ? `, ${literal(control.index_var)}` : '';
  const options = extended === undefined ? index : `${index || ', undefined'}, ${dataCode(extended)}`;
  const folder = searchFolderOf(entry);
  const items = keyword === 'loop' ? over : `t.items(${literal(keyword)}, ${over}${folder ? `, '${folder}'` : ''})`;
  return {
    name,
    names: [name, 'ansible_loop', 'ansible_loop_var', ...(index === '' ? [] : [String(control.index_var)])],
    identifier: isFreeIdentifier(name) ? name : '_',
    reads: namesInTexts(entry[keyword]),
    code: `t.loop(${items}${name === 'item' && options === '' ? '' : `, ${literal(name)}`}${options})`,
  };
}

/** Returns the names that are in scope inside a loop. */
export const within = ({ loops, onHost, results }: Locals, name: string, itemsOnHost: readonly string[]): Locals => ({
  results,
  loops: isFreeIdentifier(name) ? [...loops, name] : loops,
  onHost: new Set([...onHost, ...itemsOnHost]),
});
