import { JinjaError } from '../jinja/error.ts';
import { namesIn } from '../jinja/names.ts';
import { isDict, isList } from '../jinja/values.ts';
import type { Code } from './code.ts';
import { allComments, commentsOn } from './comments.ts';
import type { Context } from './context.ts';
import { literal, SourceCode, writeData } from './expression.ts';
import { inheritedFrom, tagsOf, verdictsOn } from './keywords.ts';
import { conditionsOf } from './names.ts';
import { isForOtherSystems } from './other-systems.ts';
import type { Entry } from './read-task.ts';
import type { YamlFile } from './read-yaml.ts';
import { Results } from './results.ts';
import { SET_INSIDE } from './usage.ts';

/** The keys of a role entry that are keywords. All others are parameters of the role. */
export const ROLE_KEYWORDS = new Set(
  `any_errors_fatal become become_exe become_flags become_method become_user check_mode collections connection debugger
  delegate_facts delegate_to diff environment ignore_errors ignore_unreachable module_defaults name no_log port remote_user
  run_once tags throttle timeout vars when`.split(/\s+/),
);

/** An entry of a play's `roles` or a role's `dependencies`. */
export interface ReadRoleEntry {
  readonly name: string;
  readonly keywords: Entry;
  readonly params: Entry;
  readonly at: string;
  readonly comments: readonly string[];
  /** The entry as it was parsed. Unlike `keywords`, it is the same object each time that the list is read. */
  readonly item: unknown;
}

export function readRoleEntries(list: unknown, file: YamlFile, path: string): readonly ReadRoleEntry[] {
  return (isList(list) ? list : []).map((item, index) => {
    const { role, ...rest } = isDict(item) ? item : { role: item };
    const part = (isKeyword: boolean): Entry =>
      Object.fromEntries(Object.entries(rest).filter(([name]) => ROLE_KEYWORDS.has(name) === isKeyword));
    const keywords = part(true);
    const line = file.lineOf(list as object, index) ?? 1;
    return {
      name: String(role ?? keywords.name ?? (rest as Entry).src),
      keywords,
      params: part(false),
      at: `${path}:${line}`,
      comments: allComments(commentsOn(list)?.children.get(String(index))),
      item,
    };
  });
}

export function writeRoleEntries(
  code: Code,
  property: string,
  entries: readonly ReadRoleEntry[],
  context: Context,
): void {
  if (entries.length === 0) return;
  const write = (entry: ReadRoleEntry): void => {
    code.comments(entry.comments);
    let why: string | undefined;
    try {
      why = writeEntry(code, entry, context);
    } catch (error) {
      if (!(error instanceof JinjaError)) throw error;
      why = error.message;
    }
    if (why === undefined) return;
    context.told({ at: entry.at, name: `role ${entry.name}`, is: 'left', why });
    code.line(`todo(${literal(`${entry.at}: role ${entry.name}: ${why}`)}),`);
  };
  code.block(`${property}: [`, () => entries.forEach(write), '],');
}

/** Returns the reason if the entry can't be converted. */
function writeEntry(
  code: Code,
  { name, keywords, params, at, item }: ReadRoleEntry,
  context: Context,
): string | undefined {
  const conditions = conditionsOf(keywords.when);
  const all = verdictsOn(context.usage.surroundingsOf(keywords, 'role'));
  // In a direct run, the plan finds out whether a host runs the role.
  const deferred = context.usage.defer && conditions.length > 0 ? all.filter(({ impact }) => impact === undefined) : [];
  const verdicts = all.filter((verdict) => !deferred.includes(verdict));
  const role = context.roleOf(name);
  if (role === undefined) return `role ${name} was not found`;
  const left =
    verdicts.find(({ is }) => is === 'left')?.why ??
    (context.usage.plan
      ? context.usage.plan.conditionReason(item as Entry)
      : new Results(context).reason(keywords, undefined));
  const isOmitted = verdicts[0]?.is === 'omitted';
  if (left !== undefined && !isOmitted && !conditions.some(({ node }) => isForOtherSystems(node))) return left;
  for (const { is, why, impact } of verdicts) if (is !== 'left') context.differs(at, why, impact);
  const names = conditions.flatMap(({ node }) => namesIn(node));
  if (names.some((variable) => context.usage.isSetInside(variable, keywords, 'role'))) context.differs(at, SET_INSIDE);
  if (isOmitted) code.line(`// ${at}: ${verdicts[0]?.why}`);
  const data = {
    role: new SourceCode(role),
    // A role that does not run still provides its variables and handlers to the play.
    when: isOmitted ? ['false'] : conditions.map(({ text }) => text),
    ...inheritedFrom(keywords),
    registers: isOmitted || conditions.length === 0 ? [] : (context.usage.plan?.registeredInside(item as Entry) ?? []),
    ...(deferred[0] && { unconverted: `the entry at ${at} for role ${name}: ${deferred[0].why}` }),
    tags: tagsOf(keywords.tags),
    vars: context.entryVars(name, isDict(keywords.vars) ? keywords.vars : {}),
    params,
  };
  const isEmpty = (value: unknown) => (isList(value) || isDict(value)) && Object.keys(value).length === 0;
  writeData(code, '', Object.fromEntries(Object.entries(data).filter(([, value]) => !isEmpty(value))), ',');
  return undefined;
}
