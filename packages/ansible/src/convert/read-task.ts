import { isDict } from '../jinja/values.ts';
import { isTaskKeyword } from './keywords.ts';
import { onlyReads } from './read-only-programs.ts';

/** A task, block or play, as parsed from YAML. */
export type Entry = Readonly<Record<string, unknown>>;

/** A task, split into its module, parameters and keywords. */
export interface Task {
  /** The module name, without the prefix of a standard collection. */
  readonly module: string;
  /** The module name as written. */
  readonly fullName: string;
  readonly given: Entry;
  /** The task's other keywords. */
  readonly keywords: Entry;
  /** True if `changed_when: false` was added, because the task registers the output of a program such as `cat`. */
  readonly isAssumedReadOnly?: boolean;
  /** True for a `stat` or `find` on the machine that runs Ansible. Like a fact, its result is known to the plan. */
  readonly isLocal?: boolean;
}

/** Modules whose string argument is free-form rather than `name=value` pairs. */
export const FREE_FORM = [
  'command',
  'shell',
  'raw',
  'script',
  'include',
  'include_tasks',
  'import_tasks',
  'include_vars',
  'meta',
];

/** Other collections may have unrelated modules under the same short names. */
export const plainName = (name: string): string =>
  name.replace(/^(ansible\.(builtin|legacy|posix)|community\.general)\./, '');

/** Matches one shell-style word. `{{ … }}` counts as part of a word. */
const WORD = /(?:\{\{[\s\S]*?\}\}|\{%[\s\S]*?%\}|'[^']*'|"(?:[^"\\]|\\[\s\S])*"|[^\s'"])+/g;

const unquoted = (text: string): string =>
  text.replace(/^(['"])([\s\S]*)\1$/, '$2').replace(/^(\w+=)(['"])([\s\S]*)\2$/, '$1$3');

/** Parses the legacy `name=value other=value` syntax. If `only` is given, other names are treated as free-form text. */
function parseKeyValues(text: string, only?: readonly string[]): Entry {
  const given: Record<string, unknown> = {};
  const rest = text.replace(WORD, (word) => {
    const [, name = '', value = ''] = /^([a-z_][\w-]*)=([\s\S]*)$/.exec(unquoted(word)) ?? [];
    if (name === '' || (only !== undefined && !only.includes(name))) return word;
    given[name] = value.replace(/^(['"])([\s\S]*)\1$/, '$2');
    return '';
  });
  return rest.trim() === '' ? given : { ...given, _raw_params: rest.trim() };
}

const COMMAND_PARAMS = [
  'chdir',
  'creates',
  'removes',
  'executable',
  'warn',
  'stdin',
  'stdin_add_newline',
  'strip_empty_ends',
];

function parseParams(module: string, written: unknown): Entry {
  if (isDict(written)) return written;
  if (typeof written !== 'string') return written === null || written === undefined ? {} : { _raw_params: written };
  return parseKeyValues(written, FREE_FORM.includes(module) ? COMMAND_PARAMS : undefined);
}

const isLocalRead = ({ module, keywords: { delegate_to: host, connection, register } }: Task): boolean =>
  /^(stat|find)$/.test(module) &&
  typeof register === 'string' &&
  (host === undefined ? connection === 'local' : /^(localhost|127\.0\.0\.1)$/.test(String(host)));

/** Returns true if the plan computes the variables that a task sets, unless they depend on the host. */
export const isPlanned = (task: Task | undefined): boolean => task?.module === 'set_fact' || task?.isLocal === true;

export const endsPlay = (task: Task | undefined): boolean =>
  task?.module === 'meta' && /^end_(host|play)$/.test(String(task.given._raw_params));

/** Returns true for a task such as `file: "{{ item }}"`. */
export const hasVariableArguments = ({ module, given }: Task): boolean =>
  '_variable_params' in given || ('_raw_params' in given && !FREE_FORM.includes(module));

/** Parses a task. Returns undefined if it has no module. */
export function readTask(entry: Entry): Task | undefined {
  const task = parseTask(entry);
  if (task !== undefined && parsedActions.has(entry) && isLocalRead(task)) return { ...task, isLocal: true };
  if (task === undefined || !['command', 'shell', 'raw'].includes(task.module)) return task;
  const { register, changed_when: changed, notify } = task.keywords;
  const { _raw_params: text, cmd = text, creates, removes } = task.given;
  const isCheck = register !== undefined && (changed ?? notify ?? creates ?? removes) === undefined;
  if (!isCheck || !onlyReads(cmd, task.module !== 'command')) return task;
  return { ...task, keywords: { ...task.keywords, changed_when: false }, isAssumedReadOnly: true };
}

/** The tasks that a direct run must refuse if a host reaches them, with the reason. */
export const obstacles = new WeakMap<Entry, string>();

const parsedActions = new WeakMap<Entry, { readonly name: string; readonly given: Entry }>();

/** Makes `readTask` return the module and arguments that Ansible has parsed from an entry. */
export function useParsedAction(entry: Entry, name: string, given: Entry): void {
  parsedActions.set(entry, { name, given });
}

/** Only a role that is imported without its project relies on our own parser, since that needs no Ansible. */
function parseTask(entry: Entry): Task | undefined {
  const action = entry.action ?? entry.local_action;
  const keywords = Object.fromEntries(Object.entries(entry).filter(([name]) => isTaskKeyword(name)));
  const args = isDict(entry.args) ? entry.args : {};
  const local = entry.local_action === undefined ? {} : { delegate_to: 'localhost' };
  const parsed = parsedActions.get(entry);
  if (parsed !== undefined)
    return {
      module: plainName(parsed.name),
      fullName: parsed.name,
      given: parsed.given,
      keywords: { ...keywords, ...local },
    };
  if (typeof action === 'string') {
    const [, name = '', rest = ''] = /^(\S+)\s*([\s\S]*)$/.exec(action) ?? [];
    const module = plainName(name);
    return {
      module,
      fullName: name,
      given: { ...args, ...parseParams(module, rest) },
      keywords: { ...keywords, ...local },
    };
  }
  if (isDict(action)) {
    const { module, ...given } = action;
    const own = { module: plainName(String(module)), fullName: String(module) };
    return { ...own, given: { ...args, ...given }, keywords: { ...keywords, ...local } };
  }
  const name = Object.keys(entry).find((key) => !isTaskKeyword(key));
  if (name === undefined) return undefined;
  const module = plainName(name);
  return { module, fullName: name, given: { ...args, ...parseParams(module, entry[name]) }, keywords };
}
