import { JinjaError } from './jinja/error.ts';
import { type Dict, isDict } from './jinja/values.ts';
import { Literal } from './variables.ts';

export class UnavailableError extends JinjaError {}

/** A value that is unavailable, or has unavailable members. */
export class Incomplete extends Literal {}

/** A value that Ansible may have, but the plan does not. Reading it fails, even under `default` or `is defined`. */
export class Unavailable extends Incomplete {
  constructor(message: string) {
    super(undefined);
    Object.defineProperty(this, 'value', {
      get() {
        throw new UnavailableError('unsupported', message);
      },
    });
  }
}

export const allUnavailable = (names: readonly string[], reason: string): Dict =>
  Object.fromEntries(names.map((name) => [name, new Unavailable(`\`${name}\` ${reason}`)]));

/** Returns a dictionary whose unavailable members only fail when they are read. */
export function withLazyMembers(values: Dict): Incomplete {
  const members = Object.entries(values).map(([name, value]) => [
    name,
    { enumerable: true, get: () => (value instanceof Literal ? value.value : value) },
  ]);
  return new Incomplete(Object.defineProperties({}, Object.fromEntries(members)));
}

/** Copies the available members of a dictionary, at any depth. @throws JinjaError if a required one is unavailable */
export function availableIn(values: Dict, isRequired: (name: string) => boolean = () => false): Dict {
  const entries = Object.keys(values).flatMap((name) => {
    try {
      const value = values[name];
      return [[name, isDict(value) ? availableIn(value, isRequired) : value]];
    } catch (error) {
      if (error instanceof UnavailableError && !isRequired(name)) return [];
      throw error;
    }
  });
  return Object.fromEntries(entries);
}

/** Ansible creates these hosts on demand, and gives them the variables of the group `all`. */
export function withImplicitHosts(hostvars: Dict): Dict {
  for (const name of ['localhost', '127.0.0.1', '::1'].filter((host) => !Object.hasOwn(hostvars, host)))
    Object.defineProperty(hostvars, name, { get: () => new Unavailable(`\`hostvars\` does not have ${name}`).value });
  return hostvars;
}
