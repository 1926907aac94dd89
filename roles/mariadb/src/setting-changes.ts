import { type DiagnosticText, diagnostic, refuse } from '@rolecall/roles';
import { declaredValue, isOn, numberOf } from './option-values.ts';
import type { Settings } from './params.ts';

/** A server that has data. */
export interface Existing {
  /** For messages, such as "MariaDB on db-1". */
  readonly where: string;
  readonly data: string;
  /** Returns the rest of the line of inspect.sh that starts with these words. */
  fact(...words: readonly string[]): readonly string[] | undefined;
}

const DIRECTORIES = ['innodb_data_home_dir', 'innodb_log_group_home_dir', 'innodb_undo_directory', 'aria_log_dir_path'];
const LOWER_CASE = 'lower_case_table_names';

/** Returns an option's value before and after the apply. */
function changeOf(settings: Settings, { fact }: Existing, name: string, builtIn: string): readonly [string, string] {
  const before = fact('configured', name)?.join(' ') ?? builtIn;
  return [before, `${declaredValue(settings, name) ?? (fact('own', name) ? builtIn : before)}`];
}

/** The server does not move its files, and may create empty ones in their place. */
function refuseLayoutChanges(settings: Settings, server: Existing): void {
  const { where, data } = server;
  const resolve = (path: string) => (path.startsWith('/') ? path : `${data}/${path}`).replace(/\/\.?(?=\/|$)/g, '');
  for (const name of DIRECTORIES) {
    const [before, after] = changeOf(settings, server, name, data).map(resolve);
    if (before !== after)
      refuse(`${where} has files in ${before}. To change ${name}, stop the server and move them to ${after} first`);
  }
  const [before, after] = changeOf(settings, server, 'innodb_page_size', '16k');
  if (numberOf(before) !== numberOf(after))
    refuse(`${where} was created with innodb_page_size = ${before}. Keep that, or load a dump into a new server`);
}

function checkTableNames(settings: Settings, server: Existing): readonly DiagnosticText[] {
  const { where, fact } = server;
  const [wasOn, willBeOn] = changeOf(settings, server, LOWER_CASE, '0').map(isOn);
  if (wasOn && !willBeOn && declaredValue(settings, LOWER_CASE) === undefined && fact('has-databases'))
    refuse(
      `${where} has ${LOWER_CASE} = 1. Without it, queries that spell a table with capitals fail. Keep the setting, or set it to 0 to accept that`,
    );
  const names = fact('capitals')?.join(', ');
  if (!willBeOn || names === undefined) return [];
  if (!wasOn)
    refuse(`${LOWER_CASE} would hide ${names} from ${where}. Give all databases and tables lowercase names first`);
  return [diagnostic('mariadb_tables_hidden', `${LOWER_CASE} hides ${names} from ${where}`)];
}

function checkNameResolution(settings: Settings, server: Existing): readonly DiagnosticText[] {
  const [wasOn, willBeOn] = changeOf(settings, server, 'skip_name_resolve', '0').map(isOn);
  if (wasOn || !willBeOn) return [];
  return [
    diagnostic(
      'clients_locked_out',
      `with skip_name_resolve, ${server.where} ignores accounts for host names, and accepts those for localhost only on its socket`,
      'add 127.0.0.1 to `clients` for local TCP connections',
    ),
  ];
}

/** Refuses settings that would cut the server off from its data, and returns warnings about other risky ones. */
export function checkSettingChanges(settings: Settings, server: Existing): readonly DiagnosticText[] {
  // The options of a stopped server say nothing about its files: they may have been moved, or the options may be wrong.
  if (server.fact('running')) refuseLayoutChanges(settings, server);
  return [...checkTableNames(settings, server), ...checkNameResolution(settings, server)];
}
