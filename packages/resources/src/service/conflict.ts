import { firstConflictingParam } from '../contract/conflicting-params.ts';

/** The parameters that can conflict. Restart and reload triggers cannot, because each role handles its own. */
interface Declared {
  readonly enabled?: boolean | undefined;
  readonly running?: boolean | undefined;
  readonly masked?: boolean | undefined;
  readonly reloadCommand?: readonly string[] | undefined;
  readonly restart?: 'now' | 'later' | undefined;
}

/** Returns the name of a parameter on which two declarations of a service conflict, if any. */
export function clashOf(first: Declared, second: Declared): string | undefined {
  const stated = firstConflictingParam(first, second, ['enabled', 'running', 'masked', 'reloadCommand']);
  if (stated !== undefined) return `\`${stated}\``;
  if (maskContradicts(first, second) || maskContradicts(second, first)) return '`masked`';
  // Either declaration may be the one that performs a pending restart or reload.
  return (first.restart ?? 'now') === (second.restart ?? 'now') ? undefined : "`restart: 'later'`";
}

const maskContradicts = ({ masked }: Declared, { enabled, running }: Declared): boolean =>
  masked === true && (enabled === true || running === true);
