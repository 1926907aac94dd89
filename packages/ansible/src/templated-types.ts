import { JinjaError } from './jinja/error.ts';
import { evaluate } from './jinja/evaluate.ts';
import type { Expression } from './jinja/nodes.ts';
import { readExpression } from './jinja/read-template.ts';
import type { Names } from './jinja/scope.ts';

const NO_NAMES: Names = { get: () => undefined };

function isConstant(node: Expression): boolean {
  if (node.is === 'list') return node.items.every(isConstant);
  if (node.is === 'dict') return node.entries.flat().every(isConstant);
  return node.is === 'minus' ? isConstant(node.of) : node.is === 'literal';
}

/** Like Ansible before 2.19, converts a string that is a valid list, dictionary or boolean to that type. */
export function parseLiteral(text: string): unknown {
  if (!/^[[{]|^(True|False)$/.test(text)) return text;
  try {
    const node = readExpression(text);
    const engine = { filters: {}, tests: {}, globals: NO_NAMES, load: () => undefined };
    return isConstant(node) ? evaluate(node, NO_NAMES, engine) : text;
  } catch (error) {
    if (error instanceof JinjaError) return text;
    throw error;
  }
}

/** Returns true if a template prints text of its own. Since Ansible 2.19, its result is then always a string. */
export const hasOwnText = (template: string): boolean =>
  template.replace(/\{\{.*?\}\}|\{%.*?%\}|\{#.*?#\}/gs, '').trim() !== '';

/** Returns true for `{{ 8.0 }}`, which is how the import writes a float that TypeScript would take for an integer. */
export const isFloatConstant = (text: string): boolean => /^\{\{ -?\d+\.0 \}\}$/.test(text);
