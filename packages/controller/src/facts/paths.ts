import { Details, Facts, nearestFirst } from '@rolecall/protocol';
import { z } from 'zod';

/** The part of a JSON schema that leads to paths. */
interface Shape {
  readonly type?: string;
  readonly enum?: readonly string[];
  readonly properties?: Readonly<Record<string, Shape>>;
  readonly items?: Shape;
  readonly anyOf?: readonly Shape[];
}

/** What a query may ask beside facts. `label.NAME`, `package.NAME` and `local.NAME` come with every name. */
const OWN = ['host', 'role', 'address', 'linked'];

const SHAPES = [Facts, Details].map((schema) => z.toJSONSchema(schema) as Shape);

/** Every path of the facts' schemas, through lists too (`disks.size`), and what is known of every host. */
export const knownPaths: ReadonlySet<string> = new Set([...OWN, ...SHAPES.flatMap((shape) => pathsIn(shape, ''))]);

/** Those that hold one plain value a host at most. */
export const plainPaths: ReadonlySet<string> = new Set(SHAPES.flatMap((shape) => pathsIn(shape, '', false)));

/** Those that lead to a list. */
export const listPaths: ReadonlySet<string> = new Set(['role', ...SHAPES.flatMap((shape) => listsIn(shape, ''))]);

/** The package whose version a path asks for: `package.openssl`. */
export const packageIn = (path: string): string | undefined => /^package\.(.+)$/.exec(path)?.[1];

export const isKnownPath = (path: string): boolean =>
  knownPaths.has(path) || /^(label|local)\./.test(path) || packageIn(path) !== undefined;

function pathsIn(shape: Shape, path: string, lists = true): readonly string[] {
  const own = path === '' || shape.anyOf !== undefined || (shape.items !== undefined && !lists) ? [] : [path];
  const below = [
    ...(shape.anyOf ?? []).flatMap((one) => pathsIn(one, path, lists)),
    ...(shape.items === undefined || !lists ? [] : pathsIn(shape.items, path)),
    ...Object.entries(shape.properties ?? {})
      // The reason for which a fact is unknown is no fact.
      .filter(([name]) => name !== 'unknown')
      .flatMap(([name, inner]) => pathsIn(inner, path === '' ? name : `${path}.${name}`, lists)),
  ];
  return [...own, ...below];
}

function listsIn(shape: Shape, path: string): readonly string[] {
  return [
    ...(shape.anyOf ?? []).flatMap((one) => listsIn(one, path)),
    ...(shape.items === undefined ? [] : [path, ...listsIn(shape.items, path)]),
    ...Object.entries(shape.properties ?? {}).flatMap(([name, inner]) =>
      listsIn(inner, path === '' ? name : `${path}.${name}`),
    ),
  ];
}

/** The schemas that a value can have: those of a list's elements and of each alternative. */
const alternatives = (shape: Shape): readonly Shape[] =>
  shape.anyOf?.flatMap(alternatives) ?? (shape.items === undefined ? [shape] : alternatives(shape.items));

/** Returns the schema of the values at a path, or undefined if it is not a fact of the agent's. */
export const schemaOf = (path: string): Shape | undefined =>
  path
    .split('.')
    .reduce<readonly Shape[]>(
      (shapes, name) => shapes.flatMap(({ properties }) => (properties?.[name] ? alternatives(properties[name]) : [])),
      SHAPES,
    )[0];

/** The known path that is least different from this one. */
export const nearestPath = (path: string): string => nearestFirst([...knownPaths], path)[0] ?? 'host';
