import type { DirectPlay } from '../direct/direct-play.ts';
import { type Dict, isDict } from '../jinja/values.ts';
import type { Delegation, PlaySteps } from '../parts.ts';
import { Code } from './code.ts';
import { allComments, commentsByKey, commentsOn } from './comments.ts';
import type { Difference } from './context.ts';
import { labelOf, literal, SourceCode, writeData } from './expression.ts';
import { inheritedFrom, isYes, verdictsOn } from './keywords.ts';
import type { LoadedVarsFile } from './load-project.ts';
import { conditionsOf } from './names.ts';
import { type ReadPlay, SECTIONS } from './read-play.ts';
import type { RoleFolder } from './role-folder.ts';
import { roleNameOf, variableOf } from './role-names.ts';
import { type ConvertedRole, type RoleOptions, RoleWriter } from './role-writer.ts';
import { familiesProperty } from './target-families.ts';
import { handlersIn, writeHandlers } from './write-handlers.ts';
import { readRoleEntries, writeRoleEntries } from './write-role-entries.ts';

/** A play, with what only the rest of the project can tell about it. */
export interface PlayInput {
  readonly name: string;
  readonly play: ReadPlay;
  readonly folder: RoleFolder;
  /** The play's `vars`, without secrets. */
  readonly vars: Dict;
  readonly sharedVars: Dict;
  /** The keywords that come from Ansible's settings. */
  readonly defaults: Dict;
  readonly prefixCommands: boolean;
  readonly factsFrom?: Dict;
  readonly direct?: DirectPlay | undefined;
  readonly sharesFacts?: boolean;
  readonly delegations: readonly Delegation[];
  readonly steps: PlaySteps | undefined;
  /** True if the site has a filters.ts. */
  readonly hasFilters: boolean;
  /** The playbook's directory in the project, if the play needs project.ts. */
  readonly projectDirectory: string | undefined;
  /** Returns the identifier and import statement of the module for a file in `vars_files`. */
  readonly varsModule: (path: string) => { readonly variable: string; readonly statement: string };
  /** The reasons why the play cannot run as it is. */
  readonly problems: readonly { readonly at: string; readonly why: string }[];
}

const MAX_NAME_LENGTH = 40;

/** Derives a play's name from its title, or from its roles and hosts. A long title ends after a whole word. */
export function playNameOf({ entry, file, path }: ReadPlay): string {
  const roles = readRoleEntries(entry.roles, file, path).map(({ name }) => name);
  const hosts = [entry.hosts].flat().join(',');
  const name = roleNameOf(String(entry.name ?? `${roles.slice(0, 3).join(' ') || 'tasks'} on ${hosts}`));
  if (name.length <= MAX_NAME_LENGTH) return name;
  return name.slice(0, MAX_NAME_LENGTH + 1).replace(/(-(a|and|for|in|of|on|the|to|with))*-[^-]*$/, '');
}

export const playVariable = (name: string): string => variableOf(`${name} play`);

/** Returns the verdicts for a play's keywords, each with the line of its keyword. */
export function verdictsOnPlay(
  { entry, loaded, file, path }: ReadPlay,
  { surroundingsOf }: NonNullable<RoleOptions['usage']>,
) {
  const surroundings = surroundingsOf(entry, 'play');
  return Object.entries({ ...entry, tags: loaded.tags }).flatMap(([keyword, value]) =>
    verdictsOn({ ...surroundings, entry: { [keyword]: value } }).map((verdict) => ({
      ...verdict,
      at: `${path}:${file.lineOf(entry, keyword) ?? loaded.line}`,
    })),
  );
}

/** Converts a play. @throws UnreadableFile */
export function writePlay(input: PlayInput, options: RoleOptions): ConvertedRole {
  const { name, play, folder, projectDirectory } = input;
  const { entry, file, path, at, loaded } = play;
  const writer = new RoleWriter(folder, '', options);
  const { context } = writer;
  const verdicts = verdictsOnPlay(play, context.usage);
  const problems = [...verdicts.filter(({ is }) => is === 'left'), ...input.problems];
  for (const verdict of verdicts)
    if (verdict.is === 'differs') context.differs(verdict.at, verdict.why, verdict.impact);
  for (const problem of problems) context.told({ ...problem, name: '', is: 'left' });
  for (const role of new Set(loaded.importedRoles.filter((name, i, all) => all.indexOf(name) !== i))) {
    context.differs(
      at,
      `${role} is imported more than once: its handlers only run for the latest import that was reached`,
    );
  }
  const steps = new Code(1);
  for (const section of SECTIONS) {
    if (section === 'tasks') writeRoleEntries(steps, 'roles', readRoleEntries(entry.roles, file, path), context);
    if (Array.isArray(entry[section])) writer.section(steps, section, path, { ...file, value: entry[section] });
  }
  const handlers = handlersIn(path, { ...file, value: entry.handlers }, folder.tasks);
  writeHandlers(steps, handlers, context, writer.locals);
  const functions = writer.functions();
  const statements = new Set(input.hasFilters ? ["import { filters } from '../../filters.ts';"] : []);
  if (projectDirectory !== undefined) statements.add("import { project } from '../../project.ts';");
  const data = {
    todo: problems.map((problem) => new SourceCode(`todo(${literal(`${problem.at}: ${problem.why}`)})`)),
    when: conditionsOf(loaded.when).map(({ text }) => text),
    ...input.defaults,
    ...inheritedFrom(entry),
    vars: input.vars,
    vars_files: loaded.varsFiles
      .filter(({ error }) => error === undefined)
      .map((item) => varsFileData(item, input, statements)),
    sharedVars: input.sharedVars,
    imports: loaded.importedRoles
      .filter((role, i, all) => all.lastIndexOf(role) === i)
      .flatMap((role) => context.roleOf(role) ?? [])
      .map((role) => new SourceCode(role)),
    ...(input.steps ? { steps: input.steps } : { delegations: input.delegations }),
    ...(input.hasFilters && { filters: new SourceCode('filters') }),
    ...(projectDirectory !== undefined && { project: new SourceCode('project') }),
    ...((projectDirectory ?? '.') !== '.' && { playbook_dir: projectDirectory }),
    direct: input.direct ?? {},
    factsFrom: input.factsFrom ?? {},
    ...(input.sharesFacts && { sharesFacts: true }),
    ...(input.prefixCommands && { prefixCommands: true }),
  };
  const [code, ofVars] = [new Code(), commentsByKey(commentsOn(entry.vars)?.children)];
  code.comments(allComments(commentsOn(entry), [...SECTIONS, 'handlers', 'roles', 'vars']));
  const properties = (): void => {
    code.line(`name: ${literal(name)},`);
    for (const [property, value] of Object.entries(data)) {
      const isEmpty = (Array.isArray(value) || isDict(value)) && Object.keys(value).length === 0;
      if (!isEmpty) writeData(code, labelOf(property, value), value, ',', property === 'vars' ? ofVars : undefined);
    }
    writer.assets(code, [steps.text(), ...functions].join(''));
    const families = familiesProperty();
    if (families !== undefined) code.line(families);
    code.lines(steps.text());
  };
  code.line(`/** Converted from the play at ${at}. */`);
  code.block(`export const ${playVariable(name)} = ansiblePlay({`, properties, '});');
  const topics = handlers.flatMap((handler) => [handler.name, ...handler.listen]);
  const body = [code.text(), ...functions].join('\n');
  return writer.finish({ name, variable: playVariable(name), topics }, body, '../../roles', [...statements]);
}

function varsFileData({ names, files }: LoadedVarsFile, { varsModule }: PlayInput, statements: Set<string>): Dict {
  const modules = Object.entries(files).map(([name, { path }]) => {
    const { variable, statement } = varsModule(path);
    statements.add(statement);
    return [name, new SourceCode(variable)] as const;
  });
  const isFixed = !names.some((name) => /\{\{(?!\s*playbook_dir)/.test(name));
  return isFixed ? { vars: modules[0]?.[1] } : { names, files: Object.fromEntries(modules) };
}

/** Returns a warning if a play's tasks run as the user that logs in, unless that is known to be root. */
export function loginUserWarning(
  { entry, at }: ReadPlay,
  defaults: Dict,
  hosts: readonly Dict[],
  logsIn = false,
): Difference | undefined {
  const { become, remote_user: remoteUser } = { ...defaults, ...entry };
  const users = hosts
    .filter((vars) => !isYes(vars.ansible_become ?? become))
    .map((vars) => vars.ansible_ssh_user ?? vars.ansible_user ?? remoteUser);
  if (users.includes(undefined)) {
    return logsIn
      ? { at, what: 'the user for tasks without `become` is unknown: set ansible_user, or use -u' }
      : { at, what: 'tasks without `become` run as root, because no remote user is set', impact: 'runs_as_root' };
  }
  if (users.every((user) => user === 'root')) return undefined;
  const what = 'tasks without `become` run as the remote user, not as root. If you use --become, add `become: true`';
  return { at, what, impact: 'none' };
}
