import { isDeepStrictEqual } from 'node:util';
import type { Json } from '@rolecall/protocol';
import { ResourceError } from '../../../contract/error.ts';
import type { KeyedFormat, Keys } from '../keyed-format.ts';
import { unlike } from './leaves.ts';
import { pathOf, pointerOf } from './path.ts';
import { isNothing, nested, placeOf } from './place.ts';
import { addTo, cutFrom, makeRoot, replaceNode, replaceValue } from './put.ts';
import { readTree, type Tree, type TreeName, valueAt } from './read-tree.ts';
import { applied, type Splice } from './splice.ts';

/** Returns the text with `value` at the given path, or undefined if it can't be placed there. */
function put(tree: Tree, steps: readonly string[], value: Json, name: TreeName): string | undefined {
  const { text, document } = tree;
  const place = placeOf(tree, steps);
  const spliced = (splice: Splice | undefined): string | undefined => splice && applied(text, splice);
  switch (place.is) {
    case 'root':
      return undefined;
    case 'pair':
      return spliced(replaceValue(text, place.map, place.pair, value, name));
    case 'item':
      return spliced(replaceNode(text, place.list.items[place.index], value, name));
    case 'missing':
      return spliced(addTo(text, place.parent, place.rest, value, name));
    case 'leaf': {
      if (!isNothing(place.node)) return undefined;
      const whole = nested(steps.slice(place.at.length), value);
      if (place.at.length > 0) return put(tree, place.at, whole, name);
      const isEmpty =
        document === undefined || !document.contents || document.contents.range[0] === document.contents.range[1];
      return isEmpty ? makeRoot(text, whole, name) : spliced(replaceNode(text, document.contents, whole, name));
    }
  }
}

/**
 * Verifies an edit by parsing the result: the key must have the desired value, and everything else must be unchanged.
 */
function verifyEdit(
  before: Tree,
  edited: string | undefined,
  key: string,
  desired: Json | undefined,
  name: TreeName,
): string {
  const steps = pathOf(key);
  const after = edited === undefined ? undefined : reread(edited, name);
  const isCorrect =
    after !== undefined &&
    isDeepStrictEqual(valueAt(after.value, steps), desired) &&
    unlike(before.value, after.value, steps) === undefined;
  if (isCorrect && edited !== undefined) return edited;
  throw new ResourceError('no_place', `cannot change the key ${key} without changing unmanaged values.`, {
    hint: 'The key or one of its parents is an alias, a string or a list. Check the file.',
  });
}

function reread(text: string, name: TreeName): Tree | undefined {
  try {
    return readTree(text, name);
  } catch {
    return undefined;
  }
}

function setKeys(text: string, desired: Keys, name: TreeName): string {
  let tree = readTree(text, name);
  for (const [key, value] of Object.entries(desired)) {
    const steps = pathOf(key);
    if (isDeepStrictEqual(valueAt(tree.value, steps), value)) continue;
    tree = readTree(verifyEdit(tree, put(tree, steps, value, name), key, value, name), name);
  }
  return tree.text;
}

function cut(tree: Tree, steps: readonly string[]): string | undefined {
  const place = placeOf(tree, steps);
  if (place.is === 'pair') return applied(tree.text, cutFrom(tree.text, place.map, place.index));
  return place.is === 'item' ? applied(tree.text, cutFrom(tree.text, place.list, place.index)) : undefined;
}

const isEmptyMap = (value: Json | undefined): boolean =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && Object.keys(value).length === 0;

/** Removes a key. With `prune`, also removes ancestor maps that become empty. */
function removeKey(from: Tree, key: string, prune: boolean, name: TreeName): Tree {
  const whole = pathOf(key);
  let tree = from;
  for (let steps = whole; steps.length > 0; steps = steps.slice(0, -1)) {
    const value = valueAt(tree.value, steps);
    const shouldRemove = steps === whole ? value !== undefined : prune && isEmptyMap(value);
    if (!shouldRemove) break;
    const named = steps === whole ? key : pointerOf(steps);
    tree = readTree(verifyEdit(tree, cut(tree, steps), named, undefined, name), name);
  }
  return tree;
}

/** Removes in reverse order, because removing a list item shifts the later ones. */
const removeKeys = (text: string, keys: readonly string[], prune: boolean, name: TreeName): string =>
  keys.toReversed().reduce((tree, key) => removeKey(tree, key, prune, name), readTree(text, name)).text;

const treeFormat = (name: TreeName): KeyedFormat => ({
  read(text, desired) {
    const { value } = readTree(text, name);
    const found = Object.keys(desired).map((key) => [key, valueAt(value, pathOf(key))] as const);
    return Object.fromEntries(found.filter((entry): entry is [string, Json] => entry[1] !== undefined));
  },
  find: (text, key) => valueAt(readTree(text, name).value, pathOf(key)),
  set: (text, desired) => setKeys(text, desired, name),
  remove: (text, keys, prune) => removeKeys(text, keys, prune, name),
});

/** Single-document YAML 1.2. Comments, order and formatting of unowned content are preserved. */
export const yaml: KeyedFormat = treeFormat('yaml');
/** JSON. The order and spacing of unowned content are preserved. */
export const json: KeyedFormat = treeFormat('json');
