import type {
  AddressesReference,
  HostReference,
  JobName,
  OutputReference,
  TextWithValues,
  UseName,
} from '@rolecall/protocol';
import { RoleError } from './error.ts';
import type { Secret } from './secret.ts';

declare const gives: unique symbol;

type Frozen<T> = T extends Secret
  ? T
  : T extends readonly (infer E)[]
    ? readonly Frozen<E>[]
    : T extends object
      ? { readonly [K in keyof T]: Frozen<T[K]> }
      : T;

type Within<T> = [T] extends [readonly (infer E)[]]
  ? { readonly [index: number]: Ref<E> }
  : [T] extends [Secret | string | number | boolean | null | undefined]
    ? unknown
    : [T] extends [object]
      ? { readonly [K in keyof T]: Ref<T[K]> }
      : unknown;

/**
 * A reference to a T that is resolved once another use is up. Reading a property returns a reference to that property.
 * Passing it as a parameter creates a dependency.
 */
export type Ref<T> = { readonly [gives]: T } & Within<T>;

/** A T, a reference to a T, or a T with references nested anywhere inside. */
export type Later<T> =
  | T
  | Ref<Frozen<T>>
  | (T extends Secret
      ? never
      : T extends readonly (infer E)[]
        ? readonly Later<E>[]
        : T extends object
          ? { readonly [K in keyof T]: Later<T[K]> }
          : never);

/** Parameters as written in a site, with references allowed at any depth. */
export type LaterParams<T> = { readonly [K in keyof T]: Later<T[K]> };

/** The source of a deferred value. */
type Reference = OutputReference | HostReference;

const references = new WeakMap<object, Reference | AddressesReference>();

/** Returns the source of a deferred value (an output or a host property), or undefined for any other object. */
export const referenceOf = (value: object): Reference | AddressesReference | undefined => references.get(value);

const withKey = (from: Reference, key: string): Reference =>
  '$host' in from
    ? { $host: { ...from.$host, path: [...from.$host.path, key] } }
    : { $output: { ...from.$output, path: [...from.$output.path, key] } };

/** The host method that takes a network name. */
const IN_NETWORK = 'addressIn';

const describeReference = (from: Reference): string =>
  '$host' in from ? `a property of host ${from.$host.name}` : `an output of ${from.$output.use}`;

function getProperty(target: object, key: string | symbol): unknown {
  const from = references.get(target) as Reference;
  if (key === 'toJSON') return () => from;
  if (key === Symbol.toPrimitive) return (hint: string) => interpolate(from, hint);
  if (typeof key === 'symbol') return undefined;
  const next = withKey(from, key);
  if (key === IN_NETWORK && '$host' in from && from.$host.path.length === 0)
    return (network: string) => refTo(withKey(next, network));
  return refTo(next);
}

/** Placeholder for a deferred value in a string within a site's `use`. `splitInterpolated` resolves it. */
const MARKER = /\u{f0000}(\d+)\u{f0000}/gu;
let interpolated: Reference[] | undefined;

/** Runs `work` with deferred values allowed in template strings, such as `http://${db.output.address}`. */
export function withInterpolation<T>(work: () => T): T {
  interpolated = [];
  try {
    return work();
  } finally {
    interpolated = undefined;
  }
}

function interpolate(from: Reference, hint: string): string {
  if (interpolated !== undefined && hint === 'string') return `\u{f0000}${interpolated.push(from) - 1}\u{f0000}`;
  const advice =
    interpolated === undefined
      ? 'pass it as a role parameter'
      : `to use it in a string, write \${…} in a template literal`;
  throw new RoleError('bad_site', `${describeReference(from)} is not known yet: ${advice}`);
}

/** Splits a string into literal parts and references. Returns undefined if it contains no references. */
export function splitInterpolated(text: string): TextWithValues | undefined {
  if (interpolated === undefined || !text.includes('\u{f0000}')) return undefined;
  const parts = text
    .split(MARKER)
    .flatMap((part, index) => (index % 2 === 0 ? part : (interpolated?.[Number(part)] ?? [])));
  return { $text: parts.filter((part) => part !== '') };
}

/** Creates a reference proxy. Reading a property returns a deeper reference. */
export function refTo<T>(from: Reference): Ref<T> {
  const target = Object.freeze({});
  references.set(target, from);
  const ref = new Proxy(target, { get: (_, key) => getProperty(target, key) });
  references.set(ref, from);
  return ref as Ref<T>;
}

/** Creates a reference to a list of addresses. Its length is not known yet, so it can only be passed on whole. */
export function addressesTo($addresses: AddressesReference['$addresses']): Ref<readonly string[]> {
  const ref = new Proxy(Object.freeze({}), {
    get(_, key) {
      if (typeof key === 'symbol' && key !== Symbol.toPrimitive && key !== Symbol.iterator) return undefined;
      if (key === 'toJSON') return () => ({ $addresses });
      throw new RoleError('bad_site', 'the result of addresses() is not known yet: pass it whole as a role parameter');
    },
  });
  references.set(ref, { $addresses });
  return ref as Ref<readonly string[]>;
}

const outputTo = <T>($output: OutputReference['$output']): Ref<T> => refTo({ $output });

export const hostOutputs = <T>(use: UseName): Ref<T> => outputTo({ use, scope: 'hosts', path: [] });
export const hostOutput = <T>(use: UseName): Ref<T> => outputTo({ use, scope: 'host', path: [] });
export const jobOutput = <T>(use: UseName, job: JobName): Ref<T> => outputTo({ use, scope: 'job', path: [job] });
export const clusterOutput = <T>(use: UseName): Ref<T> => outputTo({ use, scope: 'cluster', path: [] });
