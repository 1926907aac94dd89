import type { AddressesReference, Json, OutputReference, SiteDocument, UseName } from '@rolecall/protocol';

export type Reference = OutputReference['$output'];

/** Returns the output reference that a value represents, or undefined if it is plain data. */
export function asReference(value: Json): Reference | undefined {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return undefined;
  const keys = Object.keys(value);
  const inner = (value as { readonly [key: string]: Json }).$output;
  return keys.length === 1 && typeof inner === 'object' && inner !== null ? (inner as unknown as Reference) : undefined;
}

/** Returns all output references nested in a value, apart from those under a key in `except`. */
export function referencesIn(value: Json, except: readonly string[] = []): readonly Reference[] {
  const found: Reference[] = [];
  const stack: Json[] = [value];
  for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
    const reference = asReference(next);
    if (reference !== undefined) found.push(reference);
    else if (typeof next === 'object' && next !== null)
      stack.push(...Object.entries(next).flatMap(([key, inner]) => (except.includes(key) ? [] : [inner])));
  }
  return found;
}

/** Returns the use, or the `USE.JOB`, that provides an output. */
export const sourceOf = ({ use, scope, path }: Reference): string => (scope === 'job' ? `${use}.${path[0]}` : use);

/** Returns the labels of each `addresses()` nested in a value. */
export function addressLabelsIn(value: Json): readonly AddressesReference['$addresses']['labels'][] {
  if (typeof value !== 'object' || value === null) return [];
  const { $addresses } = value as Partial<AddressesReference>;
  return $addresses?.labels === undefined ? Object.values(value).flatMap(addressLabelsIn) : [$addresses.labels];
}

/** Returns a use and all uses whose outputs it needs, directly or not. */
export function neededFor(site: SiteDocument, use: UseName): ReadonlySet<UseName> {
  const needed = new Set<UseName>([use]);
  for (const name of needed) {
    const params = site.uses.find((candidate) => candidate.use === name)?.params ?? {};
    for (const reference of referencesIn(params)) needed.add(reference.use);
  }
  return needed;
}
