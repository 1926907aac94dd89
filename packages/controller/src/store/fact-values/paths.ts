import { Details, Facts, nearestFirst } from '@rolecall/protocol';
import { z } from 'zod';

/** The subset of JSON Schema that is needed to enumerate paths. */
interface Shape {
  readonly type?: string;
  readonly enum?: readonly string[];
  readonly properties?: Readonly<Record<string, Shape>>;
  readonly items?: Shape;
  readonly anyOf?: readonly Shape[];
}

/**
 * Queryable host properties that are not facts. `label.NAME`, `package.NAME` and `local.NAME` are also valid for any
 * name.
 */
const HOST_PROPERTIES = ['host', 'role', 'address', 'linked'];

const SHAPES = [Facts, Details].map((schema) => z.toJSONSchema(schema) as Shape);

/** All paths in the fact schemas, including paths through lists (`disks.size`), plus the host properties. */
export const knownPaths: ReadonlySet<string> = new Set([
  ...HOST_PROPERTIES,
  ...SHAPES.flatMap((shape) => pathsIn(shape, '')),
]);

/** Paths that do not pass through a list, and so have at most one value per host. */
export const plainPaths: ReadonlySet<string> = new Set(SHAPES.flatMap((shape) => pathsIn(shape, '', false)));

/** Paths whose value is a list. */
export const listPaths: ReadonlySet<string> = new Set(['role', ...SHAPES.flatMap((shape) => listsIn(shape, ''))]);

/** Extracts the package name from a path such as `package.openssl`. */
export const packageIn = (path: string): string | undefined => /^package\.(.+)$/.exec(path)?.[1];

export const isKnownPath = (path: string): boolean =>
  knownPaths.has(path) || /^(label|local)\./.test(path) || packageIn(path) !== undefined || cveIn(path) !== undefined;

function pathsIn(shape: Shape, path: string, lists = true): readonly string[] {
  const own = path === '' || shape.anyOf !== undefined || (shape.items !== undefined && !lists) ? [] : [path];
  const below = [
    ...(shape.anyOf ?? []).flatMap((variant) => pathsIn(variant, path, lists)),
    ...(shape.items === undefined || !lists ? [] : pathsIn(shape.items, path)),
    ...Object.entries(shape.properties ?? {})
      // `unknown` holds the reason why a fact is missing, and is not a fact itself.
      .filter(([name]) => name !== 'unknown')
      .flatMap(([name, inner]) => pathsIn(inner, path === '' ? name : `${path}.${name}`, lists)),
  ];
  return [...own, ...below];
}

function listsIn(shape: Shape, path: string): readonly string[] {
  return [
    ...(shape.anyOf ?? []).flatMap((variant) => listsIn(variant, path)),
    ...(shape.items === undefined ? [] : [path, ...listsIn(shape.items, path)]),
    ...Object.entries(shape.properties ?? {}).flatMap(([name, inner]) =>
      listsIn(inner, path === '' ? name : `${path}.${name}`),
    ),
  ];
}

/** Flattens a schema into its possible value schemas, expanding unions and list elements. */
const alternatives = (shape: Shape): readonly Shape[] =>
  shape.anyOf?.flatMap(alternatives) ?? (shape.items === undefined ? [shape] : alternatives(shape.items));

/** Returns the schema of the values at a path, or undefined if it is not a fact that agents report. */
export const schemaOf = (path: string): Shape | undefined =>
  path
    .split('.')
    .reduce<readonly Shape[]>(
      (shapes, name) => shapes.flatMap(({ properties }) => (properties?.[name] ? alternatives(properties[name]) : [])),
      SHAPES,
    )[0];

export const EVERYDAY_NAMES: ReadonlyMap<string, string> = new Map([
  ['memory', 'mem.total'],
  ['cpus', 'cpu.count'],
]);

/** Returns the known path that is most similar to `path`. */
export const nearestPath = (path: string): string =>
  EVERYDAY_NAMES.get(path) ?? nearestFirst([...knownPaths], path)[0] ?? 'host';

/** Returns the id in a path such as `cve.CVE-2024-6387`. */
export const cveIn = (path: string): string | undefined => /^cve\.([A-Z][\w:-]+)$/.exec(path)?.[1];
