import type { SiteDocument } from '@rolecall/protocol';
import { RoleError } from './error.ts';
import { placeOf } from './place.ts';

type Group = NonNullable<SiteDocument['enrolled']>[number];

/** Options for {@link enrolled}. */
export interface EnrolledOptions {
  /**
   * Configures a new host without an operator, if its token was created with `--automatic`.
   * @default false
   */
  readonly automatic?: boolean;
}

/** Each group has a symbol as its key, so that several can be spread into `hosts` next to host names. */
const groups = new Map<symbol, Group>();

/**
 * Selects enrolled hosts by their name or labels, so that the site does not have to list them.
 *
 * @example
 *   hosts: { 'lb-1': {}, ...enrolled('label.env = production') }
 */
export function enrolled(query: string, options: EnrolledOptions = {}): Readonly<Record<string, never>> {
  const source = placeOf(enrolled);
  const { automatic = false, ...others } = options;
  const [unknown] = Object.keys(others);
  if (unknown !== undefined)
    throw new RoleError('bad_site', `enrolled(): unknown option ${unknown}. The only one is automatic`, { at: source });
  const key = Symbol('enrolled');
  groups.set(key, { query, automatic, source });
  return { [key]: null } as Record<string, never>;
}

/** Returns the `enrolled` part of a site's document, which is empty if the site lists all of its hosts. */
export function enrolledOf(hosts: object): Pick<SiteDocument, 'enrolled'> {
  const found = Object.getOwnPropertySymbols(hosts).flatMap((key) => groups.get(key) ?? []);
  return found.length === 0 ? {} : { enrolled: found };
}
