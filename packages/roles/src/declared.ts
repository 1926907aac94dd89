import type { JsonObject, KindPaths, Removal, Source } from '@rolecall/protocol';

/**
 * A declared resource and its source location. It can also be used as a reference to the resource, as in `restartOn:
 * [conf]`.
 */
export interface Declared<Kind extends string = string> {
  readonly kind: Kind;
  readonly key: string;
  readonly params: JsonObject;
  readonly remove?: Removal;
  readonly onlyIf?: readonly string[];
  readonly guardWrites?: true;
  readonly paths?: KindPaths;
  readonly source: Source;
}

const declared = new WeakSet<object>();

export function declare<Kind extends string>(resource: Declared<Kind>): Declared<Kind> {
  const frozen = Object.freeze({ ...resource });
  declared.add(frozen);
  return frozen;
}

export const isDeclared = (value: object): value is Declared => declared.has(value);
