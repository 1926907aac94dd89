import type { Params } from './params.ts';

/** The role starts mariadbd as root to check settings, create the system tables, and drill. Older profiles may lack these. */
const CAPABILITIES = 'capability dac_override dac_read_search setgid setuid,';

const READ_DIRECTORIES = /^(basedir|character_sets_dir|lc_messages_dir)$/;
const WRITTEN_DIRECTORIES = /(dir|directory|dir_path|^secure_file_priv)$/;
const WRITTEN_FILES =
  /(^|_)log(_|$)|^(socket|pid_file|server_audit_file_path|innodb_buffer_pool_filename)$|(info_file|data_file_path)$/;

type NamedPath = readonly [option: string, path: string];

const rule = (path: string, glob: string, access: string): string =>
  `"${path.replace(/\/$/, '').replace(/[\\"*?[\]{}]/g, '\\$&')}${glob}" ${access},`;

function rulesFor([option, path]: NamedPath): readonly string[] {
  if (option === 'plugin_dir') return [rule(path, '/{,**}', 'mr')];
  if (WRITTEN_DIRECTORIES.test(option) && !READ_DIRECTORIES.test(option)) return [rule(path, '/{,**}', 'rwk')];
  if (!WRITTEN_FILES.test(option)) return [rule(path, '{,/,/**}', 'r')];
  // The server replaces a log's extension with a number, and lists the directory to find the next one.
  return [rule(path.replace(/[^/]*$/, ''), '/', 'r'), rule(path.replace(/\.[^./]*$/, ''), '{,.*,-*}', 'rwk')];
}

/** drill.sh unpacks the backup into this directory. */
export const DRILL_RULES = [CAPABILITIES, ...rulesFor(['datadir', '/var/lib/mysql-drill'])];

/** Returns the absolute paths in `settings`, including those in lists such as `/a:/b`, and after `FILE:`. */
export const pathsIn = (settings: Params['settings']): readonly NamedPath[] =>
  Object.entries(settings).flatMap(([option, value]) =>
    `${value}`
      .split(/[:;]/)
      .filter((part) => /^\/[^*]/.test(part))
      .map((path): NamedPath => [option.replace(/^loose_/, ''), path]),
  );

/** Returns the rules that the profile `mariadbd` needs, given the lines of inspect.sh. A host without AppArmor needs none. */
export function profileRules(params: Params, data: string, lines: readonly string[]): readonly string[] {
  if (!lines.includes('apparmor')) return [];
  const after = (prefix: string) => lines.flatMap((line) => (line.startsWith(prefix) ? line.slice(prefix.length) : []));
  const hostSettings = Object.fromEntries(after('option ').map((line) => line.split(/ (.*)/)));
  const paths: readonly NamedPath[] = [['datadir', data], ...pathsIn(hostSettings), ...pathsIn(params.settings)];
  // AppArmor checks the path that a link leads to.
  const needed = paths.flatMap(([option, path]) => rulesFor([option, after(`resolved ${path} -> `)[0] ?? path]));
  // Earlier rules stay: the server uses its old paths until it restarts, and its old binary logs even longer.
  return [...new Set([...after('allowed '), CAPABILITIES, ...needed])];
}
