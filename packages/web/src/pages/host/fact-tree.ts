import type { Json } from '@rolecall/protocol';
import { isUnknown } from '@rolecall/protocol/fact-text';
import { valueText } from './value-text.ts';

/** A fact or a group of facts. */
export interface FactNode {
  readonly name: string;
  /** Path in the query language. List elements use the path of their list, whose history is tracked as a whole. */
  readonly path: string;
  /** Unique key. Unlike `path`, it includes list indexes. */
  readonly key: string;
  /** The formatted value, or a summary of the children. */
  readonly text: string;
  readonly below: readonly FactNode[];
}

/** Converts a facts document to a tree. */
export const factTree = (facts: { readonly [group: string]: Json }): readonly FactNode[] =>
  Object.entries(facts).map(([name, value]) => nodeOf(name, name, name, value));

function nodeOf(name: string, path: string, key: string, value: Json): FactNode {
  const base = { name, path, key };
  if (isPlain(value)) return { ...base, text: valueText(value, path), below: [] };
  if (Array.isArray(value)) {
    const below = value.map((element, index) =>
      nodeOf(titleOf(element) ?? `${index + 1}`, path, `${key}.${index}`, element),
    );
    return { ...base, text: `${value.length}`, below };
  }
  const below = Object.entries(value as { readonly [key: string]: Json }).map(([inner, innerValue]) =>
    nodeOf(inner, `${path}.${inner}`, `${key}.${inner}`, innerValue),
  );
  const title = below.filter((child) => child.below.length === 0 && child.text !== 'none').slice(0, 3);
  return { ...base, text: title.map(({ text }) => text).join(', '), below };
}

/** A list of scalars, such as CPU flags, counts as a single value. */
const isPlain = (value: Json): boolean =>
  typeof value !== 'object' ||
  value === null ||
  isUnknown(value) ||
  (Array.isArray(value) && value.every((element) => typeof element !== 'object'));

/** Returns a display name for a list element. */
function titleOf(element: Json): string | undefined {
  if (typeof element !== 'object' || element === null || Array.isArray(element)) return undefined;
  const { name, path, port } = element as { readonly [key: string]: Json | undefined };
  const title = name ?? path ?? port;
  return typeof title === 'string' || typeof title === 'number' ? String(title) : undefined;
}

/**
 * Prunes the tree to at most `limit` values whose path or text contains all search terms. `isCut` is true if more
 * matched.
 */
export function matching(
  tree: readonly FactNode[],
  search: string,
  limit: number,
): { readonly tree: readonly FactNode[]; readonly isCut: boolean } {
  const terms = search.toLowerCase().split(/\s+/).filter(Boolean);
  let remaining = limit;
  const prune = (node: FactNode, ancestors: string): readonly FactNode[] => {
    const text = `${ancestors} ${node.key} ${node.name}`.toLowerCase();
    if (node.below.length === 0) {
      const matches = terms.every((term) => text.includes(term) || node.text.toLowerCase().includes(term));
      return matches && remaining-- > 0 ? [node] : [];
    }
    const below = node.below.flatMap((child) => prune(child, text));
    return below.length === 0 ? [] : [{ ...node, below }];
  };
  const found = tree.flatMap((node) => prune(node, ''));
  return { tree: found, isCut: remaining < 0 };
}
