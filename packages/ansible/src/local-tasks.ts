import { posix } from 'node:path';
import type { HostTask } from './host-task/host-task.ts';
import { JinjaError } from './jinja/error.ts';
import { expressionOf } from './jinja/regular-expression.ts';
import { type Dict, itemsOf } from './jinja/values.ts';
import { itemsFor } from './loops.ts';
import { known, list, requireText, text, without, yes } from './modules/values.ts';
import { globPattern, type Project } from './project.ts';
import type { RoleAssets } from './role-assets.ts';
import { Literal, type Variables } from './variables.ts';

/**
 * A `stat` or `find` that ran on the machine that runs Ansible. A plan answers it from the site's `project/`.
 *
 * @example
 *   t.inProject({ module: 'find', args: { paths: 'snippets', patterns: '*.conf' }, register: 'snippets' });
 */
export type LocalTask = Pick<HostTask, 'module' | 'args' | 'when' | 'loop' | 'loop_with' | 'loop_var' | 'register'>;

/** The members that the real modules also return. Reading one must fail, instead of giving "undefined". */
const MISSING = 'atime checksum ctime executable gid gr_name mode mtime pw_name readable size uid writeable'.split(' ');

function entryOf(path: string, kind: string): Dict {
  const refuse = (name: string) => () => {
    throw new JinjaError('unsupported', `a plan does not know the ${name} of ${path}`);
  };
  const entry = { path, isdir: kind === 'directory', isreg: kind === 'file', islnk: false };
  return Object.defineProperties(entry, Object.fromEntries(MISSING.map((name) => [name, { get: refuse(name) }])));
}

function stat(args: Dict, project: Project): Dict {
  const path = requireText(args, 'path', 'dest', 'name');
  const kind = project.kindOf(path);
  return { stat: kind === undefined ? { exists: false } : Object.assign(entryOf(path, kind), { exists: true }) };
}

function find(args: Dict, project: Project): Dict {
  const isRegex = yes(args, 'use_regex') === true;
  const matches = (name: string, patterns: readonly string[]) =>
    patterns.some((pattern) => (isRegex ? expressionOf(`^(?:${pattern})`, '') : globPattern(pattern)).test(name));
  const [patterns = [], excludes = []] = [list(args, 'patterns', 'pattern'), list(args, 'excludes', 'exclude')];
  const type = text(args, 'file_type') ?? 'file';
  if (type === 'link') throw new JinjaError('unsupported', 'a plan does not know about links');
  const walk = (directory: string): readonly Dict[] =>
    project.list(directory).flatMap((name) => {
      const path = posix.join(directory, name);
      const kind = project.kindOf(path) ?? '';
      const isMatch =
        (type === 'any' || type === kind) &&
        (yes(args, 'hidden') || !name.startsWith('.')) &&
        (patterns.length === 0 || matches(name, patterns)) &&
        !matches(name, excludes);
      return [...(isMatch ? [entryOf(path, kind)] : []), ...(yes(args, 'recurse') ? walk(path) : [])];
    });
  const files = (list(args, 'paths', 'path', 'name') ?? []).flatMap(walk);
  return { files, matched: files.length };
}

const MODULES: Readonly<Record<string, { readonly run: typeof stat; readonly accepts: RegExp }>> = {
  stat: { run: stat, accepts: /^(path|dest|name|follow|get_(checksum|mime|attributes|md5))$/ },
  find: { run: find, accepts: /^(paths?|name|patterns?|excludes?|recurse|file_type|hidden|use_regex)$/ },
};

/**
 * Runs a local task and registers its result.
 * @param isReached false if an enclosing condition skips the task
 * @throws JinjaError
 */
export function runLocalTask(
  { module, args = {}, when = [], loop, loop_with: keyword, loop_var: name = 'item', register }: LocalTask,
  variables: Variables,
  role: Pick<RoleAssets, 'files' | 'variables' | 'project'>,
  isReached = true,
): void {
  const [implementation, { project }] = [MODULES[module], role];
  if (implementation === undefined) throw new JinjaError('unsupported', `${module} cannot run in the project`);
  if (project === undefined) throw new JinjaError('unsupported', 'the play has no `project`');
  const unknown = Object.keys(args).find((argument) => !implementation.accepts.test(argument));
  if (unknown !== undefined) throw new JinjaError('unsupported', `\`${unknown}\` of ${module} is not supported`);
  const once = (): Dict =>
    isReached && when.every((condition) => variables.holds(condition))
      ? { changed: false, failed: false, ...implementation.run(without(known(variables.fill(args) as Dict)), project) }
      : { changed: false, skipped: true };
  const forItem = (item: unknown): Dict => {
    const restore = variables.add({ [name]: new Literal(item) }, 'scoped built in');
    try {
      return { ...once(), [name]: item };
    } finally {
      restore();
    }
  };
  const over = loop === undefined || !isReached ? undefined : variables.fill(loop);
  const results =
    over === undefined ? undefined : (keyword ? itemsFor(keyword, over, role) : itemsOf(over)).map(forItem);
  const result = results ? { changed: false, results, skipped: results.every(({ skipped }) => skipped) } : once();
  if (register !== undefined) variables.add({ [register]: new Literal(result) }, 'set_fact');
}
