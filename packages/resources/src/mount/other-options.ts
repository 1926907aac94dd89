import type { Mounted } from './mounted.ts';
import { fileSystemOptions, isBind, isContradicted, isListed, nameOf } from './options.ts';

/** Options that the kernel lists exactly when they are in effect. */
const ALWAYS_LISTED =
  /^(discard|nobarrier|nodelalloc|data=(journal|writeback)|autodefrag|compress(-force)?=(?!no).*|soft|noswap)$/;
/** Values that are only a request, which the kernel or the server resolves to another one. */
const NEGOTIATED = /^([rw]size|(mount)?proto)=|=(0|default|positive)$|^hidepid=\d|^[ug]id=\D/;
/** The kernel rewrites other values, such as paths and lists. */
const PLAIN_VALUE = /^[\w-]+=[\w.-]+(:\d+)?$/;

function isOverridden(mounted: Mounted, option: string): boolean {
  if (isListed(mounted, option) || isContradicted(mounted, option)) return false;
  // `barrier=1` is another spelling of `barrier`.
  const opposite = option.startsWith('no') ? option.slice(2) : `no${option.replace(/=1$/, '')}`;
  if (ALWAYS_LISTED.test(option) || isListed(mounted, opposite)) return true;
  return (
    PLAIN_VALUE.test(option) &&
    !NEGOTIATED.test(option) &&
    mounted.options.some((live) => nameOf(live) === nameOf(option) && PLAIN_VALUE.test(live))
  );
}

/** Names the options that differ in the kernel, and that an apply does not repair. Their values may be secrets. */
export function differingOptions(mounted: Mounted, options: readonly string[]): readonly string[] {
  if (isBind(options)) return [];
  const declared = new Map(fileSystemOptions(options).map((option) => [nameOf(option), option]));
  // Subvolumes share their options, and the others are set without being asked for.
  const isExpected = (live: string): boolean =>
    (/^(btrfs |f2fs discard|(cifs|smb3) soft)/.test(`${mounted.type} ${live}`) && !declared.has('hard')) ||
    (live === 'nodelalloc' && isListed(mounted, 'data=journal')) ||
    declared.has(nameOf(live)) ||
    // ext4 lists `barrier=0` as `nobarrier`.
    declared.has(live.replace(/^no/, ''));
  return [...declared.values()]
    .filter((option) => isOverridden(mounted, option))
    .concat(mounted.options.filter((live) => ALWAYS_LISTED.test(live) && !isExpected(live)))
    .map(nameOf);
}
