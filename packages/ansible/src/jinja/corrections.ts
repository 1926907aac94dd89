import type { Applied } from './engine.ts';
import { JinjaError } from './error.ts';
import { attributeIn } from './filters/lists.ts';
import { assertKnown, floatOf, isDict, isEqual, isFloat, isList, isTrue, numberIn, textOf } from './values.ts';

type Table = Readonly<Record<string, Applied>>;
type Correction = (original: Applied) => Applied;

/** Without `multiline`, Python's `$` also matches before a final line break. */
const pythonAnchors: Correction =
  (original) =>
  (value, [given = '', ...rest], named, engine) => {
    const pattern = textOf(given);
    const isMultiline = isTrue(named.multiline ?? false) || /^\(\?[a-zA-Z]*m[a-zA-Z]*\)/.test(pattern);
    const translated = pattern.replace(/\\.|\[\^?\]?(?:\\.|[^\]\\])*\]|\$/gs, (part) =>
      part === '$' && !isMultiline ? '(?=\\n?\\Z)' : part,
    );
    return original(value, [translated, ...rest], named, engine);
  };

/** Jinja ignores case, and names each group after its first item. */
const groupsIgnoringCase: Correction = (original) => (value, positional, named, engine) => {
  const fold = (key: unknown) => (typeof key === 'string' ? key.toLowerCase() : key);
  const groups = original(value, positional, named, engine) as readonly (readonly [unknown, unknown])[];
  const itemsWith = (key: unknown) =>
    (value as readonly unknown[]).filter((item) => isEqual(fold(attributeIn(item, named.attribute)), fold(key)));
  return groups
    .filter(([key], i) => i === 0 || !isEqual(fold(groups[i - 1]?.[0]), fold(key)))
    .map(([key]) => [key, itemsWith(key)]);
};

const keepFloats = (_: string, value: unknown, context?: { readonly source?: string }): unknown =>
  typeof value === 'number' && /[.e]/i.test(context?.source ?? '') ? floatOf(value) : value;

const CORRECTIONS: Readonly<Record<string, Correction>> = {
  from_json: () => (value) => {
    const text = textOf(value);
    try {
      return JSON.parse(text, keepFloats);
    } catch {
      // The original message would quote the text, which can hold secrets.
      throw new JinjaError('value', 'from_json found invalid JSON');
    }
  },
  groupby: groupsIgnoringCase,
  list: (original) => (value, positional, named, engine) => {
    assertKnown(value);
    return original(value, positional, named, engine);
  },
  round: (original) => (value, positional, named, engine) => {
    const result = original(value, positional, named, engine);
    return isFloat(value) || (named.method ?? 'common') !== 'common' ? result : numberIn(result);
  },
  urlencode:
    (original) =>
    (value, ...rest) =>
      (isList(value) || isDict(value)) && !isTrue(value) ? '' : original(value, ...rest),
  match: pythonAnchors,
  regex: pythonAnchors,
  regex_findall: pythonAnchors,
  regex_replace: pythonAnchors,
  regex_search: pythonAnchors,
  search: pythonAnchors,
};

/**
 * Makes filters or tests agree with Ansible in the details where roles without `format: 2` must keep their earlier
 * results. The corrections expect arguments as `withSignatures` passes them.
 */
export const withCorrections = (all: Table): Table =>
  Object.fromEntries(Object.entries(all).map(([name, own]) => [name, CORRECTIONS[name]?.(own) ?? own]));
