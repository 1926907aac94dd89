import { KindPaths, OnlyIf, Removal, type Source, secretsIn } from '@rolecall/protocol';
import { compileWhenHot } from '@rolecall/protocol/compile-when-hot';
import type { InputOf } from '@rolecall/resources';
import type { z } from 'zod';
import { type Declared, declare } from './declared.ts';
import { RoleError, rejectedValues } from './error.ts';
import { recordOwnerless } from './inherit-owner.ts';
import { placeOf } from './place.ts';
import { plainAt } from './plain.ts';
import type { Secret } from './secret.ts';

/**
 * The input type for a parameter of type T: strings may be secrets, and resource references may be declared resources.
 * Command arguments stay plain strings, because any user on the host can read them.
 */
export type Written<T> = T extends string
  ? string extends T
    ? T | Secret
    : T
  : T extends readonly unknown[]
    ? Readonly<T>
    : T extends object
      ? {
          readonly [K in keyof T]: K extends 'restartOn' | 'reloadOn' | 'runOn'
            ? readonly (Declared | string)[]
            : Written<T[K]>;
        }
      : T;

/** Options that every kind accepts in addition to its own parameters. */
export interface CommonOptions {
  /**
   * Removal policy once the resource is no longer declared.
   * - `always`: removes it, even if it holds data or existed before.
   * - `made`: removes it even if it holds data, unless it existed before.
   * - `keep`: never removes it.
   *
   * By default it is removed unless it holds data or existed before.
   */
  readonly remove?: Removal;
  /**
   * A read-only command that runs on the host just before the resource is applied. Unless it exits with 0, the resource
   * is skipped.
   * @example directory('/srv/old/cache', { onlyIf: ['test', '-d', '/srv/old'] })
   */
  readonly onlyIf?: readonly string[];
  /**
   * Lets the resource's guard write to the host, also during a plan. Every plan says so. Guards are `onlyIf`, `unless`,
   * and the `command` of `assert`, `wait` and `reboot`.
   * @default false: a guard sees a read-only file system with a private /tmp
   * @example
   *   command('pull the image', {
   *     argv: ['podman', 'pull', image],
   *     unless: ['podman', 'image', 'exists', image],
   *     guardWrites: true,
   *   })
   */
  readonly guardWrites?: boolean;
}

/** A built-in or custom kind. */
interface AnyKind {
  readonly kind: string;
  readonly params: z.ZodObject;
  readonly key: (params: never) => string;
  readonly paths?: (params: never) => KindPaths;
}

type Options<K, Key extends string> = Written<Omit<InputOf<K>, Key>> & CommonOptions;
type Rest<O> = Record<string, never> extends O ? [options?: O] : [options: O];

/** The function that declares a resource of a kind. It takes the key first and the remaining options second. */
export type KindFunction<K extends AnyKind, Key extends string> = (
  key: string,
  ...rest: Rest<Options<K, Key>>
) => Declared<K['kind']>;

/**
 * Validates the parameters and declares a resource at the given source location. With `mayBlameUse`, an invalid value that
 * came from the site is reported at the site's line instead.
 */
export function declaredAt<K extends AnyKind>(
  kind: K,
  { remove, onlyIf, guardWrites, ...params }: CommonOptions & Readonly<Record<string, unknown>>,
  at: Source,
  mayBlameUse = false,
): Declared<K['kind']> {
  if (remove !== undefined && !Removal.safeParse(remove).success) {
    throw new RoleError('bad_resource', `invalid ${kind.kind}: \`remove\` must be 'always', 'keep' or 'made'`, {
      at,
    });
  }
  // A role's own kind may use another version of zod.
  const parsed = (kind.kind.includes('.') ? kind.params : compileWhenHot(kind.params)).safeParse(plainAt(params, at));
  if (!parsed.success) {
    const issues = parsed.error.issues.map(({ path, message }) =>
      path.length === 0 ? message : `${path.join('.')}: ${message}`,
    );
    const error = new RoleError('bad_resource', `invalid ${kind.kind}: ${issues.join('; ')}`, { at });
    const values = parsed.error.issues.map(({ path }) =>
      path.reduce<unknown>((value, key) => Object(value)[key], params),
    );
    if (mayBlameUse) rejectedValues.set(error, values);
    throw error;
  }
  const key = kind.key(parsed.data as never);
  const [secret] = secretsIn(key);
  if (secret !== undefined)
    throw new RoleError('secret_exposed', `secret ${secret} cannot be used in the name of this ${kind.kind}`, { at });
  const common = {
    ...(remove === undefined ? {} : { remove }),
    ...conditionOf(onlyIf, at),
    ...writeAccessOf(guardWrites, at),
    ...(kind.paths && { paths: checkedPaths(kind.kind, kind.paths(parsed.data as never), at) }),
  };
  const resource = declare({ kind: kind.kind, key, params: plainAt(parsed.data, at), ...common, source: at });
  recordOwnerless(resource, params);
  return resource;
}

function conditionOf(onlyIf: CommonOptions['onlyIf'], at: Source): Pick<Declared, 'onlyIf'> {
  if (onlyIf === undefined) return {};
  const parsed = OnlyIf.safeParse(onlyIf);
  if (parsed.success && secretsIn(parsed.data.join(' ')).length === 0) return { onlyIf: parsed.data };
  throw new RoleError('bad_resource', '`onlyIf` must be a command and its arguments, and must not contain secrets', {
    at,
  });
}

function checkedPaths(kind: string, paths: unknown, at: Source): KindPaths {
  const { data } = KindPaths.safeParse(paths);
  const isValid = (path = '/'): boolean => path.startsWith('/') && secretsIn(path).length === 0;
  if (data !== undefined && Object.values(data).flat().every(isValid)) return JSON.parse(JSON.stringify(data));
  const lists = Object.keys(KindPaths.shape).join(', ');
  const message = `invalid ${kind}: \`paths\` must return lists of absolute paths without secrets, named ${lists}`;
  throw new RoleError('bad_resource', message, { at });
}

function writeAccessOf(guardWrites: unknown, at: Source): Pick<Declared, 'guardWrites'> {
  if (guardWrites === true) return { guardWrites };
  if (guardWrites === undefined || guardWrites === false) return {};
  throw new RoleError('bad_resource', '`guardWrites` must be true or false', { at });
}

/**
 * Creates the function that roles call to declare a kind. `name` is the parameter that becomes its first argument. See
 * `defineKind` for custom kinds.
 */
export function kindFunction<K extends AnyKind, Key extends string>(kind: K, name: Key): KindFunction<K, Key> {
  const make: (key: string, options?: object) => Declared<K['kind']> = (key, options = {}) =>
    declaredAt(kind, { ...options, [name]: key }, placeOf(make), true);
  return make;
}
