import { JinjaError } from '../jinja/error.ts';
import { json } from '../jinja/filters/data.ts';
import { type Dict, Float, isDict, isList, textOf } from '../jinja/values.ts';

/** The modules that are action plugins, with the module that each of them runs on the host. */
const RUNS: Readonly<Record<string, string>> = {
  shell: 'command',
  raw: 'command',
  script: 'command',
  pause: 'command',
  wait_for_connection: 'command',
  reboot: 'command',
  template: 'copy',
  service: 'systemd',
  package: 'apt',
};

/** The modules that only work on variables. */
export const EVALUATED: readonly string[] = ['set_fact', 'fail', 'assert', 'debug', 'add_host', 'group_by'];

/** Returns the name of the module to pack for a task. `name` is spelled as in the task. */
export function moduleToRun(name: string): string {
  const short = name.replace(/^ansible\.(builtin|legacy)\./, '');
  return Object.hasOwn(RUNS, short) ? (RUNS[short] ?? short) : short;
}

const without = (args: Dict, ...names: readonly string[]): Dict =>
  Object.fromEntries(Object.entries(args).filter(([name]) => !names.includes(name)));

function command({ cmd, ...args }: Dict, more: Dict = {}): Dict {
  return { ...without(args, 'warn'), ...(cmd === undefined ? {} : { _raw_params: cmd }), ...more };
}

/** Splits the command line of `script`. Its first word, which may be quoted, is the name of a file in the role. */
export function splitScript(line: string): readonly [name: string | undefined, rest: string] {
  const [, , quoted, name = quoted, rest = ''] =
    /^\s*(?:(['"])(.*?)\1(?!\S)|((?:\{\{.*?\}\}|\S)+))\s*(.*)$/s.exec(line) ?? [];
  return [name, rest];
}

function script({ cmd, _raw_params: line = cmd, executable, ...args }: Dict, file: string): Dict {
  const words = [executable ?? [], file, splitScript(textOf(line))[1]].flat().map(textOf);
  return { ...without(args, 'decrypt'), _raw_params: words.join(' '), _uses_shell: true };
}

function copy(args: Dict, file: string): Dict {
  if (args.mode === 'preserve') throw new JinjaError('unsupported', '`mode: preserve` is not supported');
  const source = args.src === undefined ? {} : { _original_basename: textOf(args.src).replace(/^.*\//, '') };
  const plain = without(args, 'content', 'decrypt', 'local_follow', 'trim_blocks', 'lstrip_blocks', 'remote_src');
  return { ...plain, src: file, ...source };
}

/** Returns true if `copy` sets attributes of the directories that it copies, which takes the module `file`. */
export const setsDirectories = (args: Dict): boolean => (args.owner ?? args.group ?? args.directory_mode) !== undefined;

/** Returns the directories that hold the files at these relative paths, with parents before their children. */
export const directoriesOf = (paths: readonly string[]): readonly string[] => [
  ...new Set(paths.flatMap((path) => [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index)))),
];

/** JSON would turn `8.0` into `8`. Modules accept a string wherever they accept a float. */
export function floatsAsText(value: unknown): unknown {
  if (value instanceof Float) return textOf(value);
  if (isList(value)) return value.map(floatsAsText);
  if (!isDict(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, floatsAsText(item)]));
}

/** Returns the content of `copy`. Ansible writes lists and dictionaries as JSON. */
export const contentOf = (value: unknown): string =>
  isList(value) || isDict(value) ? json(value, undefined, false) : value === null ? '' : textOf(value);

function copyError({ src, content = null, dest }: Dict): string | undefined {
  if (!src && content === null) return 'src (or content) is required';
  if (!dest) return 'dest is required';
  if (content === null) return undefined;
  if (src) return 'src and content are mutually exclusive';
  return textOf(dest).endsWith('/') ? 'can not use content with a dir as dest' : undefined;
}

/** Returns the message with which an action plugin rejects its arguments. */
export function argumentError(module: string, args: Dict): string | undefined {
  if (module === 'copy') return copyError(args);
  if (module === 'template' && !(args.src && args.dest)) return 'src and dest are required';
  if (module === 'script' && !(args._raw_params ?? args.cmd))
    return 'one of the following is required: _raw_params, cmd';
  const invalid = Object.keys(without(args, 'connect_timeout', 'delay', 'sleep', 'timeout'));
  return module === 'wait_for_connection' && invalid.length > 0
    ? `Invalid options for ${module}: ${invalid}`
    : undefined;
}

/**
 * Translates a task's arguments for the module that runs on the host, as Ansible's action plugins do.
 * @param file the path of the task's file on the host, if it has one
 */
export function argumentsFor(module: string, args: Dict, file: string | undefined, isExact = false): Dict {
  const output = isExact && module !== 'shell' && { strip_empty_ends: false };
  switch (module) {
    case 'command':
      return command(args);
    case 'shell':
    case 'raw':
      return command(args, { _uses_shell: true, ...output });
    case 'script':
      return script({ ...args, ...output }, file ?? '');
    case 'wait_for_connection':
      return { argv: ['sleep', textOf(args.delay ?? 0)] };
    case 'pause':
      return { argv: ['sleep', args.seconds === undefined ? `${textOf(args.minutes)}m` : textOf(args.seconds)] };
    case 'template':
    case 'copy':
      return file === undefined ? args : copy(args, file);
    case 'service':
      return without(args, 'use', 'sleep', 'pattern', 'runlevel', 'arguments', 'args');
    case 'package':
      return without(args, 'use');
    case 'unarchive':
      return { ...without(args, 'copy', 'decrypt'), remote_src: true };
    default:
      return args;
  }
}
