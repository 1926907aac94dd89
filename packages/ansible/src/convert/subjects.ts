import { posix } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { JinjaError } from '../jinja/error.ts';
import { ansibleEngine } from '../jinja/index.ts';
import { expressionOf } from '../jinja/regular-expression.ts';
import { type Dict, isList, textOf } from '../jinja/values.ts';
import { itemsFor } from '../loops.ts';
import { KNOWN_DIRECTORY } from '../modules/files.ts';
import { Variables } from '../variables.ts';
import { loopKeyword } from './loop.ts';
import { ancestorsOf, type TaskNode } from './task-graph.ts';

/** A task's claim on a service, package or path. */
export interface Claim {
  readonly node: TaskNode;
  readonly subject: string;
  /** Such as `started`, `absent`, `content` or `lines`. Undefined if the task only sets attributes. */
  readonly state: string | undefined;
  /** Returns true if the task's conditions hold with the project's variables. */
  readonly isKnownToRun: () => boolean;
  /** Set for `lineinfile`. */
  readonly edit?: LineEdit;
  readonly attributes?: {
    readonly owner?: string | undefined;
    readonly group?: string | undefined;
    readonly mode?: unknown;
  };
}

interface LineEdit {
  readonly line: string | undefined;
  readonly pattern: string | undefined;
  readonly isAbsent: boolean;
}

/** Evaluates a value with the project's variables. Returns undefined if that needs more. */
export function tryFill(
  variables: Variables,
  value: unknown,
  use: (value: unknown) => unknown = (filled) => filled,
): unknown {
  try {
    return use(variables.fill(value));
  } catch (error) {
    if (error instanceof JinjaError) return undefined;
    throw error;
  }
}

/** Calls `work` for each item of a task's loop, or once if there is no loop or its items are unknown. */
export function forEachItem<Value>(
  { entry }: TaskNode,
  values: Dict,
  work: (variables: Variables) => Value,
): readonly Value[] {
  const variables = new Variables(ansibleEngine());
  variables.add({ ...values, ...(entry.vars as Dict) }, 'inventory');
  const keyword = loopKeyword(entry);
  const expand = (over: unknown) =>
    keyword === 'loop' ? over : itemsFor(String(keyword), over, { files: () => [], variables: {} });
  const items = keyword && tryFill(variables, entry[keyword], expand);
  if (!isList(items)) return [work(variables)];
  return items.map((item) => {
    variables.add({ [String((entry.loop_control as Dict | undefined)?.loop_var ?? 'item')]: item }, 'scoped built in');
    return work(variables);
  });
}

function claimOf(
  module: string,
  given: Dict,
  text: (value: unknown) => string,
): readonly [string, string | undefined][] {
  const state = given.state === undefined ? undefined : text(given.state);
  if (/^(service|systemd|systemd_service)$/.test(module)) {
    const name = `service ${text(given.name ?? given.service ?? given.unit).replace(/\.service$/, '')}`;
    if (state === 'started' || state === 'stopped') return [[name, state]];
    return (given.enabled ?? given.masked) === undefined ? [] : [[name, undefined]];
  }
  if (['apt', 'dnf', 'yum', 'package'].includes(module)) {
    const names = text(given.name ?? given.pkg ?? '').match(/[a-z0-9][\w.+-]*/g) ?? [];
    return names.map((name) => [`package ${name}`, /^(absent|removed)$/.test(state ?? '') ? 'absent' : 'installed']);
  }
  const path = posix.normalize(text(given.dest ?? given.path ?? given.destfile ?? given.name));
  if (/^(line|block)infile$/.test(module)) return [[path, 'lines']];
  if (module === 'file')
    return [[path.replace(/(.)\/$/, '$1'), state === 'touch' ? 'lines' : state === 'file' ? undefined : state]];
  if (module !== 'copy' && module !== 'template') return [];
  const isDirectory = path.endsWith('/') || KNOWN_DIRECTORY.test(path);
  return [[isDirectory ? posix.join(path, posix.basename(text(given.src))) : path, 'content']];
}

/** Returns a task's claims, as far as the variables in the project's files determine them. */
export function claimsOf(node: TaskNode, values: Dict): readonly Claim[] {
  const { task } = node;
  if (task === undefined) return [];
  return forEachItem(node, values, (variables) => {
    const text = (value: unknown) => String(tryFill(variables, value, textOf) ?? value);
    const { line, value, regexp, regex, state } = task.given;
    const [own, pattern] = [line ?? value, regexp ?? regex].map((given) => (given == null ? undefined : text(given)));
    const edit = task.module === 'lineinfile' && { edit: { line: own, pattern, isAbsent: text(state) === 'absent' } };
    const [owner, group] = [task.given.owner, task.given.group].map((name) => (name == null ? undefined : text(name)));
    const attributes = { owner, group, mode: tryFill(variables, task.given.mode ?? null) ?? task.given.mode };
    const holds = (condition: string) => tryFill(variables, `{{ true if (${condition}) else false }}`) === true;
    const isKnownToRun = () => conditionsAround(node).every(holds);
    const claims = claimOf(task.module, task.given, text);
    return claims.map(([subject, state]) => ({ node, subject, state, attributes, isKnownToRun, ...edit }));
  })
    .flat()
    .filter(
      ({ subject }) =>
        !/\{\{[^}]*\bitem\b|^package item$/.test(subject) &&
        !(subject.startsWith('package') && JSON.stringify(task.given).includes('{{') && /_/.test(subject)),
    );
}

/** Returns true if an edit would remove or replace the line that another adds, which one resource cannot express. */
function undoes(edit: LineEdit | undefined, other: LineEdit | undefined): boolean {
  if (edit === undefined || other?.line === undefined || other.isAbsent) return false;
  if (edit.pattern === undefined) return edit.isAbsent && edit.line === other.line;
  // Of two lines with the same pattern, the later one wins.
  if (!edit.isAbsent && edit.pattern === other.pattern) return false;
  try {
    return expressionOf(edit.pattern).test(other.line);
  } catch (error) {
    if (error instanceof JinjaError) return false;
    throw error;
  }
}

export const haveConflictingLines = ({ edit }: Claim, other: Claim): boolean =>
  undoes(edit, other.edit) || undoes(other.edit, edit);

const conditionsAround = (node: TaskNode): readonly string[] =>
  [node, ...ancestorsOf(node)].flatMap(({ conditions }) => conditions.map(({ text }) => text));

/** Tasks that each have a condition of their own may be alternatives, unless both conditions hold today. */
function mayBothRun(one: Claim, other: Claim): boolean {
  if (one.isKnownToRun() && other.isKnownToRun()) return true;
  const [first, second] = [conditionsAround(one.node), conditionsAround(other.node)];
  return first.every((text) => second.includes(text)) || second.every((text) => first.includes(text));
}

/** Returns true if one resource cannot stand for both tasks. */
export function contradict(one: Claim, other: Claim, isSamePlay: boolean): boolean {
  if (one.state === 'lines' && other.state === 'lines')
    return haveConflictingLines(one, other) && mayBothRun(one, other);
  if (!isSamePlay)
    return !isDeepStrictEqual(
      [one.node.task?.module, one.node.task?.given],
      [other.node.task?.module, other.node.task?.given],
    );
  if (one.state === undefined || other.state === undefined) return false;
  if (
    one.state === other.state &&
    (one.state !== 'content' || isDeepStrictEqual(one.node.task?.given, other.node.task?.given))
  )
    return false;
  return mayBothRun(one, other);
}
