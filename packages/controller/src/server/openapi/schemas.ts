import { api } from '@rolecall/protocol';
import { z } from 'zod';
import { COMMENTS, SCHEMAS } from './generated/comments.ts';

export type Schema = z.core.JSONSchema.JSONSchema;

const uri = (name: string): string => `#/components/schemas/${name}`;

/** Turns a path such as `hosts.list/input` into `HostsListInput`. */
const nameOf = (path: string): string => path.replace(/(?:^|\W+)(\w)/g, (_, first: string) => first.toUpperCase());

/** Refers to a named schema, or to `METHOD/input` or `METHOD/output`. */
export const reference = (path: string): Schema => ({ $ref: uri(nameOf(path)) });

/** Converts the schemas of all API methods, and `more`, to the document's `components.schemas`. */
export function componentSchemas(more: Readonly<Record<string, z.ZodType>>): Record<string, Schema> {
  const registry = z.registry<{ id: string }>();
  for (const [id, schema] of Object.entries({ ...SCHEMAS, ...more })) registry.add(schema, { id });
  // Methods share schemas, so they cannot each register theirs under their own name.
  const bodies = Object.entries(api).flatMap(([method, { input, output }]): [string, z.ZodType][] => [
    [`${method}/input`, input],
    [`${method}/output`, output],
  ]);
  registry.add(z.object(Object.fromEntries(bodies)), { id: 'methods' });
  // The input form makes fields with defaults optional, so it also describes every response.
  const { methods, ...named } = z.toJSONSchema(registry, { io: 'input', uri }).schemas;
  // Client generators cannot follow the recursive definition of JSON.
  const roots = { ...named, ...methods?.properties, Json: {} } as Record<string, Schema>;
  const components: Record<string, Schema> = {};
  for (const [path, { $id: _id, $schema: _dialect, ...schema }] of Object.entries(roots))
    addComponent(components, path, schema);
  return components;
}

function addComponent(components: Record<string, Schema>, path: string, schema: Schema): Schema {
  const name = nameOf(path);
  if (name in components) throw new Error(`two schemas of the API are named ${name}`);
  components[name] = described(components, path, schema);
  return reference(path);
}

const described = (components: Record<string, Schema>, path: string, schema: Schema): Schema => ({
  ...(COMMENTS[path] !== undefined && { description: COMMENTS[path] }),
  ...withFieldComments(components, path, schema),
});

/** Also names each member of a discriminated union after its tag. Client generators would otherwise number them. */
function withFieldComments(components: Record<string, Schema>, path: string, schema: Schema): Schema {
  const { enum: choices = [], ...rest } = schema;
  // Client generators reject an enum of mixed types.
  if (new Set(choices.map((choice) => typeof choice)).size > 1)
    return { ...rest, anyOf: choices.map((choice) => ({ const: choice })) };
  const { properties, items, additionalProperties: values, anyOf, oneOf } = schema;
  const inner = (part: unknown): Schema => withFieldComments(components, path, part as Schema);
  const member = (part: Schema): Schema => {
    const tag = (Object.values(part.properties ?? {}) as Schema[]).find((field) => typeof field.const === 'string');
    return tag === undefined ? inner(part) : addComponent(components, `${path}/${tag.const}`, part);
  };
  const fields = Object.entries(properties ?? {}).map(([name, field]) => [
    name,
    described(components, `${path}/${name}`, field as Schema),
  ]);
  return {
    ...schema,
    ...(properties && { properties: Object.fromEntries(fields) }),
    ...(typeof items === 'object' && { items: inner(items) }),
    ...(typeof values === 'object' && { additionalProperties: inner(values) }),
    ...(anyOf && { anyOf: anyOf.map(inner) }),
    ...(oneOf && { oneOf: oneOf.map(member) }),
  };
}
