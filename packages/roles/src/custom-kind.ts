import { CustomKind, type KindPaths } from '@rolecall/protocol';
import type { Kind } from '@rolecall/resources';
import { inputSchema } from '@rolecall/resources/json-schema';
import type { z } from 'zod';
import { RoleError } from './error.ts';
import { placeOf } from './place.ts';

/**
 * Definition of a custom resource kind: the same fields as a built-in `Kind`, plus the location of its provider. The
 * name needs a namespace before a dot, usually the role's name, so that it cannot collide with other kinds.
 */
export interface KindInput<Name extends string, Params extends z.ZodObject>
  extends Omit<Kind<Name, Params>, 'blobs' | 'disturbs'> {
  /**
   * Module that exports `provider`, e.g. `new URL('./provider.ts', import.meta.url)`. It is delivered to agents in a
   * pack that an admin must approve.
   */
  readonly provider: URL;
  /**
   * Returns the paths that a resource uses and deletes. Rolecall then refuses to delete them for another resource, and
   * to remove this one while another uses them.
   * @default the key counts as a used path, if it starts with a slash
   * @example paths: ({ name }) => ({ files: [`/etc/shop/${name}.conf`], data: [`/var/lib/shop/${name}`] })
   */
  readonly paths?: (params: z.infer<Params>) => KindPaths;
}

const NAME = /^[a-z][a-z0-9-]{0,62}\.[a-z][a-zA-Z0-9]{0,40}$/;

/** Defines a custom resource kind. A role that uses it must list it in `kinds`. */
export function defineKind<Name extends `${string}.${string}`, Params extends z.ZodObject>(
  kind: KindInput<Name, Params>,
): KindInput<Name, Params> {
  if (NAME.test(kind.kind)) return kind;
  throw new RoleError('bad_kind', `invalid custom kind name "${kind.kind}": expected a name like debconf.answer`, {
    at: placeOf(defineKind),
  });
}

/** A custom kind with its type parameters erased. */
export interface AnyKindInput {
  readonly kind: string;
  readonly params: z.ZodObject;
  readonly actsOn?: readonly string[];
  readonly provider: URL;
}

/** Describes a custom kind for the controller. `at` is the location of the role that lists it. */
export function broughtKind({ kind, params, provider }: AnyKindInput, at: CustomKind['source']): CustomKind {
  const parsed = CustomKind.safeParse({
    kind,
    provider: nameOf(provider),
    params: schemaOf(kind, params, at),
    source: at,
  });
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  throw new RoleError('bad_kind', `invalid kind ${kind}: ${issue?.path.join('.')} ${issue?.message}`, { at });
}

/** Returns the last three path segments, which locate a bundled provider in the archive: `kinds/HASH/provider.json`. */
const nameOf = (provider: URL): string => provider.pathname.split('/').slice(-3).join('/');

function schemaOf(kind: string, params: z.ZodObject, at: CustomKind['source']): unknown {
  try {
    const strict = params.def.catchall === undefined ? params.strict() : params;
    return inputSchema(strict, { override: ({ jsonSchema }) => stripAnnotations(jsonSchema) });
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause);
    throw new RoleError('bad_kind', `the parameter schema of ${kind} cannot be validated on a host: ${reason}`, { at });
  }
}

/** Strips annotations, so that editing a description does not produce a new pack. */
function stripAnnotations(schema: Record<string, unknown>): void {
  for (const keyword of ['description', 'examples', 'title', 'octal', 'format']) delete schema[keyword];
}
