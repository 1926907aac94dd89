import { type Parallel, resourceId } from '@rolecall/protocol';
import { type Alongside, type Kind, kinds } from '@rolecall/resources';
import type { z } from 'zod';
import { actsOn } from './acts-on.ts';
import { type Declared, isDeclared } from './declared.ts';
import { RoleError } from './error.ts';
import { placeOf } from './place.ts';

/** Maps each resource to its parallel group. */
const groupOf = new WeakMap<Declared, object>();

/** A larger group is probably a mistake, because some members would have to wait anyway. */
const MAX_MEMBERS = 64;

const idOf = ({ kind, key }: Declared): string => resourceId(kind, key);

const kindOf = (name: string): Kind<string, z.ZodObject> | undefined =>
  (kinds as unknown as Readonly<Record<string, Kind<string, z.ZodObject> | undefined>>)[name];

/**
 * Lets independent resources be applied concurrently, a few at a time. The resources after the group start once all of
 * its members have succeeded.
 *
 * @example
 *   [...parallel([pkg('nginx'), file('/etc/motd', { content: 'Welcome\n' })]), service('nginx', { running: true })]
 */
export function parallel<D extends Declared>(resources: readonly D[]): readonly D[] {
  const at = placeOf(parallel);
  const refuse = (reason: string): never => {
    throw new RoleError('bad_role', reason, { at });
  };
  if (resources.length > MAX_MEMBERS) refuse(`parallel takes at most ${MAX_MEMBERS} resources`);
  const members = resources.map((resource) => {
    if (!isDeclared(resource)) return refuse('parallel only accepts resources, such as file() or command()');
    if (groupOf.has(resource)) return refuse(`${idOf(resource)} is already in another parallel group`);
    const alongside = kindOf(resource.kind)?.alongside?.(resource.params as never);
    return { resource, alongside: alongside ?? refuse(`${resource.kind} resources cannot be applied in parallel`) };
  });
  for (const [i, first] of members.entries()) {
    for (const second of members.slice(i + 1)) {
      const reason = conflictBetween(first, second);
      if (reason !== undefined)
        refuse(`${idOf(first.resource)} and ${idOf(second.resource)} cannot be applied in parallel: ${reason}`);
    }
  }
  const group = {};
  for (const resource of resources) groupOf.set(resource, group);
  return resources;
}

interface Member {
  readonly resource: Declared;
  readonly alongside: Alongside;
}

function conflictBetween(first: Member, second: Member): string | undefined {
  if (idOf(first.resource) === idOf(second.resource)) return 'they are the same resource';
  const lock = first.alongside.locks?.find((name) => second.alongside.locks?.includes(name));
  if (lock !== undefined) return `both need ${lock}`;
  const path = first.alongside.paths?.find((mine) => second.alongside.paths?.some((theirs) => overlap(mine, theirs)));
  if (path !== undefined) return `both affect ${path}`;
  const names = (a: Member, b: Member): boolean => actsOn(a.resource).some(({ name }) => name === idOf(b.resource));
  return names(first, second) || names(second, first) ? 'one is triggered by changes to the other' : undefined;
}

const overlap = (first: string, second: string): boolean =>
  first === second || first.startsWith(`${second}/`) || second.startsWith(`${first}/`);

/** Returns the members of the resource's parallel group, or only the resource if it is in none. */
export function groupAround(resource: Declared, list: readonly Declared[]): readonly Declared[] {
  const group = groupOf.get(resource);
  return group === undefined ? [resource] : list.filter((other) => groupOf.get(other) === group);
}

/** Assigns each resource of a list its position in a parallel group. */
export class Groups {
  readonly #started = new Set<object>();
  #last: object | undefined;

  /** @throws RoleError if the members of a group are not adjacent */
  placeOf(resource: Declared): Parallel | undefined {
    const group = groupOf.get(resource);
    const last = this.#last;
    this.#last = group;
    if (group === undefined) return undefined;
    if (group === last) return 'next';
    if (this.#started.has(group)) {
      throw new RoleError(
        'bad_role',
        `${idOf(resource)} must be listed next to the other members of its parallel group`,
        {
          at: resource.source,
        },
      );
    }
    this.#started.add(group);
    return 'first';
  }
}
