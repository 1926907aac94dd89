import { statedOtherwise } from '../contract/stated.ts';

/** As a role declares it. */
interface Declared {
  readonly uid?: number | undefined;
  readonly group?: string | undefined;
  readonly groups?: readonly string[] | undefined;
  readonly append?: boolean | undefined;
  readonly password?: string | undefined;
  readonly locked?: boolean | undefined;
  readonly home?: string | undefined;
  readonly shell?: string | undefined;
  readonly system?: boolean | undefined;
  readonly createHome?: boolean | undefined;
}

const madeWith = ({ system = false, createHome = !system, home }: Declared) => ({
  system,
  createHome,
  // Only the directory that a new user gets depends on who is first.
  home: createHome ? home : undefined,
});

/** What two roles want of one user that cannot be both; nothing where each states something else, or adds groups of its own. */
export function clashOf(one: Declared, other: Declared): string | undefined {
  const stated = statedOtherwise(one, other, ['uid', 'group', 'password', 'locked', 'home', 'shell']);
  if (stated !== undefined) return `\`${stated}\``;
  // Either may come first and make the user, which must be the same one.
  const [made, madeByOther] = [madeWith(one), madeWith(other)];
  const differing = (['system', 'createHome', 'home'] as const).find((name) => made[name] !== madeByOther[name]);
  if (differing !== undefined) return `\`${differing}\``;
  return areJoined(one, other) ? undefined : '`groups`, without `append: true` in both,';
}

/** Whoever lists all groups would end what others add. */
function areJoined(one: Declared, other: Declared): boolean {
  if (one.groups === undefined || other.groups === undefined) return true;
  if (one.append && other.append) return true;
  const listOf = ({ groups = [] }: Declared): string => [...new Set(groups)].sort().join();
  return listOf(one) === listOf(other) && !one.append && !other.append;
}
