import { JinjaError } from '../jinja/error.ts';
import type { Expression } from '../jinja/nodes.ts';
import { fromPython } from '../jinja/regular-expression.ts';

function errorOf(node: Expression): readonly string[] {
  if (node.is !== 'filter' && node.is !== 'test') return [];
  const [pattern] = node.args.positional;
  if (!/(^|\.)(regex(_replace|_search|_findall)?|match|search)$/.test(node.name) || pattern?.is !== 'literal')
    return [];
  try {
    fromPython(String(pattern.value));
    return [];
  } catch (error) {
    if (error instanceof JinjaError) return [error.message];
    throw error;
  }
}

/** Returns an error for each literal regular expression in a parsed expression that cannot be translated. */
export const patternErrorsIn = (node: unknown): readonly string[] =>
  typeof node === 'object' && node !== null
    ? [...errorOf(node as Expression), ...Object.values(node).flatMap(patternErrorsIn)]
    : [];
