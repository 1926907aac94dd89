import type { Json } from '@rolecall/protocol';

/** A plain value of a fact. */
export type Plain = string | number | boolean;

/** The plain values at a path; through a list there are several. `isWhole`: not where the host could not read all of it. */
export interface ValuesAt {
  readonly values: readonly Plain[];
  readonly isWhole: boolean;
}

const whole = (...values: readonly Plain[]): ValuesAt => ({ values, isWhole: true });

/** What a document holds at a path of names; a number in the path picks one of a list. */
export function valuesAt(document: Json | undefined, names: readonly string[]): ValuesAt {
  if (document === undefined || document === null) return whole();
  if (isUnknown(document)) return { values: [], isWhole: false };
  const [name, ...rest] = names;
  if (Array.isArray(document) && !/^\d+$/.test(name ?? ''))
    return together(document.map((one) => valuesAt(one, names)));
  if (name === undefined) return typeof document === 'object' ? whole() : whole(document);
  if (typeof document !== 'object' || !Object.hasOwn(document, name)) return whole();
  return valuesAt((document as { readonly [key: string]: Json })[name], rest);
}

/** The same with all that lies below the path: what tells whether there is anything. */
export function valuesBelow(document: Json | undefined, names: readonly string[]): ValuesAt {
  const found = wholeAt(document, names);
  if (found === null || isUnknown(found)) return valuesAt(document, names);
  if (typeof found !== 'object') return whole(found);
  const below = together(Object.values(found).map((inner) => valuesBelow(inner, [])));
  // `wholeAt` turns the unknown entries of a list on the way into null.
  return names.length === 0 ? below : { ...below, isWhole: below.isWhole && valuesAt(document, names).isWhole };
}

/** What a document holds at a path, whole: a list or an object too, and of a list what each element has there; `null` where it has nothing. */
export function wholeAt(document: Json | undefined, names: readonly string[]): Json {
  const [name, ...rest] = names;
  if (document === undefined || document === null) return null;
  if (name === undefined) return document;
  if (Array.isArray(document) && !/^\d+$/.test(name)) return document.map((one) => wholeAt(one, names));
  if (typeof document !== 'object' || !Object.hasOwn(document, name)) return null;
  return wholeAt((document as { readonly [key: string]: Json })[name], rest);
}

/** The elements of the list at a path. `unknown` where the host could not read it, or its agent is too old to tell it. */
export function elementsAt(document: Json | undefined, names: readonly string[]): readonly Json[] | 'unknown' {
  if (document === undefined || document === null || isUnknown(document)) return 'unknown';
  const [name, ...rest] = names;
  if (Array.isArray(document)) {
    if (name === undefined) return document;
    // Of some the rest may be known.
    return document.flatMap((one) => {
      const found = elementsAt(one, names);
      return found === 'unknown' ? [{ unknown: 'it could not be read' }] : found;
    });
  }
  if (name === undefined || typeof document !== 'object' || !Object.hasOwn(document, name)) return 'unknown';
  return elementsAt((document as { readonly [key: string]: Json })[name], rest);
}

const together = (found: readonly ValuesAt[]): ValuesAt => ({
  values: found.flatMap(({ values }) => values),
  isWhole: found.every(({ isWhole }) => isWhole),
});

/** What stands in the place of something that the host could not read. */
export const isUnknown = (document: Json): boolean =>
  typeof document === 'object' && document !== null && Object.hasOwn(document, 'unknown');
