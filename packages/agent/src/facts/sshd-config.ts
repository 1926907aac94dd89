import { matchesGlob } from '@rolecall/protocol/glob';
import { expandPattern } from './expand-pattern.ts';
import { readRegular } from './read-regular.ts';
import { type FactSource, readAttribute } from './source.ts';

type Source = Pick<FactSource, 'root'>;

/** sshd's own limit. */
const MAX_INCLUDE_DEPTH = 16;
const MAX_FILES = 256;

/** One line of sshd's configuration. */
export interface SshdSetting {
  /** Lowercased. */
  readonly keyword: string;
  readonly values: readonly string[];
  /** The criteria of the enclosing `Match` blocks. There are several if a block includes a file that has its own. */
  readonly conditions: readonly (readonly string[])[];
}

export interface Account {
  readonly name: string;
  /** Undefined if a directory service may add more groups. */
  readonly groups: readonly string[] | undefined;
}

/** Reads /etc/ssh/sshd_config and the files that it includes, in order. */
export function readSshdConfig(source: Source): readonly SshdSetting[] {
  let files = 0;
  const read = (path: string, outer: SshdSetting['conditions'], depth: number): readonly SshdSetting[] => {
    if (depth > MAX_INCLUDE_DEPTH || ++files > MAX_FILES)
      throw new Error(`${path}: the sshd configuration includes too many files`);
    let conditions = outer;
    return (readRegular(source, path) ?? '').split('\n').flatMap((line) => {
      const [, word, rest = ''] = /^\s*(\w+)[\s=]+(.*)$/s.exec(line) ?? [];
      if (word === undefined) return [];
      const [keyword, values] = [word.toLowerCase(), splitArguments(rest)];
      if (keyword === 'match') conditions = [...outer, values.flatMap((value) => value.split('=').filter(Boolean))];
      if (keyword !== 'include') return [{ keyword, values, conditions }];
      return values
        .flatMap((pattern) => expandPattern(source, pattern.startsWith('/') ? pattern : `/etc/ssh/${pattern}`))
        .flatMap((included) => read(included, conditions, depth + 1));
    });
  };
  // A socket-activated sshd may not be running, so its units count too.
  const values = [
    `/proc/${readAttribute(source, '/run/sshd.pid')}/cmdline`,
    '/etc/default/ssh',
    '/etc/sysconfig/sshd',
    '/etc/systemd/system/ssh*.service',
    '/etc/systemd/system/ssh*.d/*.conf',
    '/lib/systemd/system/ssh*.d/*.conf',
  ]
    .flatMap((pattern) => expandPattern(source, pattern))
    .filter((path) =>
      /^[^#\n]*(sshd|OPTS|OPTIONS)\b.*[^\w\n]-[De46]*(f|o\W*(AuthorizedKeys|TrustedUser))/im.test(
        readAttribute(source, path) ?? '',
      ),
    );
  return [...read('/etc/ssh/sshd_config', [], 0), { keyword: COMMAND_LINE, values, conditions: [] }];
}

/** A made-up keyword, which is set if sshd's arguments change where it looks for keys. */
export const COMMAND_LINE = 'its command line';

function splitArguments(text: string): readonly string[] {
  const args = text.match(/(?:"[^"]*"|'[^']*'|\\.|\S)+/g) ?? [];
  const comment = args.findIndex((word) => word.startsWith('#'));
  return (comment === -1 ? args : args.slice(0, comment)).map((word) =>
    word.replace(/"([^"]*)"|'([^']*)'|\\([ "'\\])/g, '$1$2$3'),
  );
}

/**
 * Returns every value that a setting can have when this account logs in. The first `Match` block that applies overrides
 * the global value. Blocks that depend on the connection, such as `Match Address`, may or may not apply, so both count.
 */
export function possibleValues(
  config: readonly SshdSetting[],
  keyword: string,
  account: Account,
  fallback: readonly string[] = [],
): readonly string[] {
  const settings = config.filter((setting) => setting.keyword === keyword);
  const found: string[] = [];
  let isSettled = false;
  for (const { values, conditions } of settings.filter((setting) => setting.conditions.length > 0)) {
    const verdicts = conditions.flatMap((criteria) => evaluateMatch(criteria, account));
    if (verdicts.includes(false)) continue;
    found.push(...values);
    isSettled = !verdicts.includes(undefined);
    if (isSettled) break;
  }
  if (!isSettled) found.push(...(settings.find(({ conditions }) => conditions.length === 0)?.values ?? fallback));
  return [...new Set(found)].filter((value) => value.toLowerCase() !== 'none');
}

/** Returns one verdict per criterion, which is undefined if it doesn't depend on the account alone. */
function evaluateMatch([criterion, ...rest]: readonly string[], account: Account): readonly (boolean | undefined)[] {
  if (criterion === undefined) return [];
  const kind = criterion.toLowerCase();
  if (kind === 'all' || kind === 'invalid-user') return [kind === 'all', ...evaluateMatch(rest, account)];
  const [patterns = '', ...others] = rest;
  const names = kind === 'user' ? [account.name] : kind === 'group' ? account.groups : undefined;
  return [names && matchesList(patterns.split(','), names), ...evaluateMatch(others, account)];
}

/** A negated pattern that matches wins over all others (PATTERNS in ssh_config(5)). */
function matchesList(patterns: readonly string[], names: readonly string[]): boolean {
  const matching = patterns.filter((pattern) => names.some((name) => matchesGlob(pattern.replace(/^!/, ''), name)));
  return matching.length > 0 && !matching.some((pattern) => pattern.startsWith('!'));
}
