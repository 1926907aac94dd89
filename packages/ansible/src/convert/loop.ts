import { namesInTexts } from '../jinja/names.ts';
import { isDict } from '../jinja/values.ts';
import { type Locals, literal, valueCode } from './expression.ts';
import type { Entry } from './read-task.ts';
import { isFreeIdentifier } from './role-names.ts';

/** A task's loop. */
export interface Loop {
  /** The loop variable. */
  readonly name: string;
  /** The loop variable and the index variable, if there is one. */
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
  const control = isDict(entry.loop_control) ? entry.loop_control : {};
  const name = typeof control.loop_var === 'string' ? control.loop_var : 'item';
  const over = valueCode(entry[keyword], locals);
  const index = typeof control.index_var === 'string' ? `, ${literal(control.index_var)}` : '';
  const items = keyword === 'loop' ? over : `t.items(${literal(keyword)}, ${over})`;
  return {
    name,
    names: typeof control.index_var === 'string' ? [name, control.index_var] : [name],
    identifier: isFreeIdentifier(name) ? name : '_',
    reads: namesInTexts(entry[keyword]),
    code: `t.loop(${items}${name === 'item' && index === '' ? '' : `, ${literal(name)}`}${index})`,
  };
}

/** Returns the names that are in scope inside a loop. */
export const within = ({ loops, onHost, results }: Locals, name: string, itemsOnHost: readonly string[]): Locals => ({
  results,
  loops: isFreeIdentifier(name) ? [...loops, name] : loops,
  onHost: new Set([...onHost, ...itemsOnHost]),
});
