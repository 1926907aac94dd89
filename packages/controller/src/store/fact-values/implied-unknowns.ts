import { Facts, type Json } from '@rolecall/protocol';
import { isUnmeasured } from '@rolecall/protocol/unmeasured-mounts';
import { z } from 'zod';
import { isUnknown } from './values-at.ts';

interface Schema {
  readonly anyOf?: readonly Schema[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
  readonly maxItems?: number;
}

const FACTS = z.toJSONSchema(Facts) as Schema;

/**
 * Returns one group of a facts document, adding the `unknown` markers that an agent cannot include itself. Roles rely
 * on the shape of `Facts`, so agents truncate lists without a marker and report unmeasured sizes as 0.
 */
export function withImpliedUnknowns(document: Json, group: string): Json {
  const [schema, value] = [FACTS.properties?.[group], (document as Readonly<Record<string, Json>>)[group]];
  if (schema === undefined || value === undefined) return document;
  const mark = MARKERS[group];
  return { [group]: markFullLists(mark !== undefined && Array.isArray(value) ? value.map(mark) : value, schema) };
}

const TOO_OLD = { unknown: 'this agent is too old to report it' };

const MARKERS: Readonly<Record<string, (entry: Json) => Json>> = {
  mounts: withUnknownSize,
  disks: (disk) =>
    Object.hasOwn(disk as object, 'ids') ? disk : { ...(disk as object), serial: TOO_OLD, ids: TOO_OLD },
};

function withUnknownSize(mount: Json): Json {
  const { type, size } = mount as { readonly type: string; readonly size: number };
  if (!isUnmeasured({ type, size })) return mount;
  return { ...(mount as object), size: { unknown: `the size of ${type} mounts is not measured` } };
}

function markFullLists(value: Json, schema: Schema | undefined): Json {
  if (schema === undefined || typeof value !== 'object' || value === null || isUnknown(value)) return value;
  const { items, maxItems, properties } = schema.anyOf?.[0] ?? schema;
  if (!Array.isArray(value)) {
    return Object.fromEntries(
      Object.entries(value).map(([key, inner]) => [key, markFullLists(inner, properties?.[key])]),
    );
  }
  const list = value.map((item) => markFullLists(item, items));
  return list.length === maxItems ? [...list, { unknown: `only the first ${maxItems} entries are reported` }] : list;
}
