import { JinjaError } from '../jinja/error.ts';
import type { Dict } from '../jinja/values.ts';
import { Literal } from '../variables.ts';

export class UnavailableError extends JinjaError {}

/** A value that Ansible may have, but the plan does not. Reading it fails, even under `default` or `is defined`. */
export class Unavailable extends Literal {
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
export function withLazyMembers(values: Dict): Literal {
  const members = Object.entries(values).map(([name, value]) => [
    name,
    { enumerable: true, get: () => (value instanceof Literal ? value.value : value) },
  ]);
  return new Literal(Object.defineProperties({}, Object.fromEntries(members)));
}

/** Copies the available members of a dictionary. @throws JinjaError if a required one is unavailable */
export function availableIn(values: Dict, isRequired: (name: string) => boolean = () => false): Dict {
  const entries = Object.keys(values).flatMap((name) => {
    try {
      return [[name, values[name]]];
    } catch (error) {
      if (error instanceof UnavailableError && !isRequired(name)) return [];
      throw error;
    }
  });
  return Object.fromEntries(entries);
}
