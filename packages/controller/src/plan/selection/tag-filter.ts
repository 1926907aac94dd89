import { type Input, nearestFirst, type SiteDocument, type UseName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { secretsIn } from '@rolecall/protocol/secret-marker';

/** Selects part of a site by use name, role name or tag. */
export type Part = Pick<Input<'runs.start'>, 'tags' | 'skipTags'>;

/** Returns whether a run covers all uses of its site. */
export const isAllUses = ({ tags, skipTags }: Part): boolean => tags === undefined && skipTags === undefined;

/**
 * Returns a predicate for whether a use is selected. With a tag filter, a use that is no longer in the site is never
 * selected, because its tags are unknown.
 * @throws ControllerError `unknown_tag` if a tag matches nothing, or `no_use` if the selection is empty
 */
export function tagFilterFor(
  { name, uses }: Pick<SiteDocument, 'name' | 'uses'>,
  part: Part,
): (use: string) => boolean {
  if (isAllUses(part)) return () => true;
  const tagsByUse = new Map(uses.map(({ use, role, tags = [] }) => [use, new Set<string>([use, role, ...tags])]));
  const known = new Set([...tagsByUse.values()].flatMap((names) => [...names]));
  const { tags, skipTags = [] } = part;
  const unknown = [...(tags ?? []), ...skipTags].find((tag) => !known.has(tag));
  if (unknown !== undefined) {
    throw new ControllerError('unknown_tag', `${name} has no use, role or tag called ${unknown}`, {
      hint: `available: ${nearestFirst([...known], unknown).join(', ')}`,
    });
  }
  const has = (use: UseName, names: readonly string[]) => names.some((tag) => tagsByUse.get(use)?.has(tag));
  const chosen = new Set<string>(
    [...tagsByUse.keys()].filter((use) => (tags === undefined || has(use, tags)) && !has(use, skipTags)),
  );
  if (chosen.size > 0) return (use) => chosen.has(use);
  throw new ControllerError('no_use', `--tags and --skip-tags exclude everything in ${name}`);
}

/** Returns the secrets that the site passes only to uses that are not selected. */
export function unselectedSecrets(site: Pick<SiteDocument, 'name' | 'uses'>, part: Part): ReadonlySet<string> {
  if (isAllUses(part)) return new Set();
  const isChosen = tagFilterFor(site, part);
  const secretsOf = (chosen: boolean): readonly string[] =>
    site.uses.filter(({ use }) => isChosen(use) === chosen).flatMap(({ params }) => secretsIn(JSON.stringify(params)));
  const needed = new Set(secretsOf(true));
  return new Set(secretsOf(false).filter((name) => !needed.has(name)));
}
