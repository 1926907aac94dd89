import { JinjaError } from '../jinja/error.ts';
import type { Expression } from '../jinja/nodes.ts';
import { readExpression } from '../jinja/read-template.ts';
import { isList } from '../jinja/values.ts';

/** A condition's source text and syntax tree. */
export interface Condition {
  readonly text: string;
  readonly node: Expression;
}

const STRING = /"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'/g;

/** Ansible renders `{{ }}` inside a condition's strings, so `"a{{ b }}"` becomes `("a" ~ (b) ~ "")`. */
function withoutEmbeddedJinja(string: string): string {
  const quote = string.charAt(0);
  const joined = string.replace(/\{\{(.*?)\}\}/g, (_, code: string) => `${quote} ~ (${code.trim()}) ~ ${quote}`);
  return joined === string ? string : `(${joined})`;
}

/**
 * Parses a task's conditions, ignoring any surrounding `{{ }}`.
 * @throws JinjaError if a condition can't be parsed
 */
export function conditionsOf(when: unknown): readonly Condition[] {
  const all = when === undefined || when === null ? [] : isList(when) ? when : [when];
  return all.map((condition) => {
    const text = String(condition)
      .trim()
      .replace(/^\{\{([\s\S]*)\}\}$/, '$1')
      .replace(/\s*\n\s*/g, ' ')
      .trim()
      .replace(STRING, withoutEmbeddedJinja);
    if (text.replace(STRING, '').includes('{{'))
      throw new JinjaError('unsupported', 'a condition has {{ }} in the middle: use the variable without the braces');
    return { text, node: readExpression(text) };
  });
}

const escapeRegExp = (text: string): string => text.replace(/[\\^$.|?*+()[\]{}]/g, '\\$&');

/** Returns true if a possibly templated file name could resolve to `file`. */
export const mayResolveTo = (template: string, file: string): boolean =>
  new RegExp(
    `^${template
      .split(/\{\{.*?\}\}/)
      .map(escapeRegExp)
      .join('.*')}$`,
  ).test(file);
