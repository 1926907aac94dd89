import { canonical } from '@rolecall/protocol/canonical';
import type { Declared } from './declared.ts';

const repeatables = new WeakSet<Declared>();

/** Marks a prerequisite that the SDK adds, and that a role or another SDK function may declare too. */
export function repeatable(resource: Declared): Declared {
  repeatables.add(resource);
  return resource;
}

/** Drops identical later declarations of such prerequisites. Any other duplicate is still an error. */
export function withoutRepeats(list: readonly Declared[]): readonly Declared[] {
  const keys = new Set(list.filter((resource) => repeatables.has(resource)).map(({ key }) => key));
  const seen = new Set<string>();
  return list.filter((resource) => {
    if (!keys.has(resource.key)) return true;
    const text = canonical({ ...resource, source: null });
    const isNew = !seen.has(text);
    seen.add(text);
    return isNew;
  });
}
