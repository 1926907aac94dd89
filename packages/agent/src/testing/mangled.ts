import * as fc from 'fast-check';

type Node = Record<string, unknown>;
interface Mutation {
  readonly how: 'set' | 'drop' | 'add';
  /** Index into all properties of the value, at any depth. Wraps around. */
  readonly at: number;
  readonly key: string;
  readonly value: unknown;
}

const LONG = fc
  .tuple(fc.constantFrom('x', 'é', '😀', '\ud800', '\n'), fc.constantFrom(1, 63, 64, 65, 200, 201, 256, 257, 400, 401))
  .map(([letter, times]) => letter.repeat(times));
const NUMBERS = fc.constantFrom(-1, -0, 0, 1.5, 2 ** 53 - 1, 2 ** 53, 1e308, 65_535, 65_536, 60_000, 60_001);
const STRINGS = fc.constantFrom(
  '',
  'x'.repeat(5000),
  'ab'.repeat(32),
  'redis@db-1',
  'tcp',
  'http://h',
  'http:/h',
  'AAA=',
);
const VALUES = fc.oneof(LONG, NUMBERS, STRINGS, fc.constantFrom(null, [], {}, true), fc.webUrl(), fc.jsonValue());
const KEYS = fc.oneof(fc.constantFrom('__proto__', 'constructor', 'toString', 'type', 'timeoutMs'), fc.string());

/** Generates copies of `values` in which one or two properties, at any depth, are replaced, deleted or added. */
export const mangled = (values: readonly unknown[]): fc.Arbitrary<unknown> =>
  fc
    .tuple(fc.constantFrom(...values), fc.array(MUTATION, { minLength: 1, maxLength: 2 }))
    .map(([value, mutations]) => mutations.reduce(apply, structuredClone(value)));

const MUTATION: fc.Arbitrary<Mutation> = fc.record({
  how: fc.constantFrom('set', 'drop', 'add'),
  at: fc.nat(),
  key: KEYS,
  value: VALUES,
});

function apply(value: unknown, { how, at, key, value: other }: Mutation): unknown {
  const properties = allProperties(value);
  const [node, name] = properties[at % properties.length] ?? [];
  if (node === undefined || name === undefined) return value;
  if (how === 'set') put(node, name, other);
  else if (how === 'add') put(node, Array.isArray(node) ? String(node.length) : key, other);
  else if (Array.isArray(node)) node.splice(Number(name), 1);
  else delete node[name];
  return value;
}

const allProperties = (value: unknown): readonly (readonly [Node, string])[] =>
  isNode(value) ? Object.keys(value).flatMap((name) => [[value, name] as const, ...allProperties(value[name])]) : [];

const isNode = (value: unknown): value is Node => typeof value === 'object' && value !== null;

/** Assigning `__proto__` would set a prototype rather than a property. */
const put = (node: Node, name: string, value: unknown): unknown =>
  Object.defineProperty(node, name, { value, enumerable: true, configurable: true, writable: true });
