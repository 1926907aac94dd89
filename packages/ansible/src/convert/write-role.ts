import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { Code } from './code.ts';
import { key, literal, writeData } from './expression.ts';
import { isYes } from './keywords.ts';
import { dictIn, type RoleFolder } from './role-folder.ts';
import { roleNameOf, variableOf } from './role-names.ts';
import { type ConvertedRole, type RoleOptions, RoleWriter } from './role-writer.ts';
import { familiesProperty } from './target-families.ts';
import { jinjaFilesOf, specialVariablesIn } from './variable-checks.ts';
import { handlersIn, writeHandlers } from './write-handlers.ts';
import { type ReadRoleEntry, readRoleEntries, writeRoleEntries } from './write-role-entries.ts';

export type { ConvertedRole } from './role-writer.ts';

const mainOf = ({ tasks }: RoleFolder, part: string) =>
  [...tasks].find(([path]) => new RegExp(`^${part}/main(\\.ya?ml)?$`).test(path));

export const dependenciesOf = ({ meta }: RoleFolder): readonly ReadRoleEntry[] =>
  meta === undefined ? [] : readRoleEntries(dictIn(meta).dependencies, meta, 'meta/main.yml');

/**
 * Converts a role. `ansibleName` is the name by which playbooks refer to it.
 * @throws UnreadableFile
 */
export function writeRole(role: RoleFolder, ansibleName: string, options: RoleOptions = {}): ConvertedRole {
  const name = options.roleNamed?.(ansibleName) ?? roleNameOf(ansibleName);
  const writer = new RoleWriter(role, ansibleName, options);
  const { context } = writer;
  const steps = new Code(1);
  if (isYes(dictIn(role.meta).allow_duplicates)) steps.line('allow_duplicates: true,');
  writeRoleEntries(steps, 'dependencies', dependenciesOf(role), context);
  const [main, mainHandlers] = [mainOf(role, 'tasks'), mainOf(role, 'handlers')];
  if (main === undefined) steps.line('tasks() {},');
  else writer.section(steps, 'tasks', ...main);
  const entryPoints = [...(role.entryPoints ?? context.usage.entryPoints.get(ansibleName) ?? [])].flatMap((file) => {
    const found = file === 'main' ? undefined : context.functionOf(file, 'tasks/main.yml');
    return found === undefined ? [] : [`${key(file)}: ${found}`];
  });
  if (entryPoints.length > 0) steps.line(`tasksFrom: { ${entryPoints.join(', ')} },`);
  const handlers = mainHandlers === undefined ? [] : handlersIn(...mainHandlers, role.tasks);
  writeHandlers(steps, handlers, context, writer.locals);
  const functions = writer.functions();
  if (existsSync(join(role.folder, 'meta/argument_specs.yml')) || dictIn(role.meta).argument_specs !== undefined) {
    context.differs('meta/argument_specs.yml:1', "the role's arguments are not validated", 'check_skipped');
  }
  for (const { at, what, impact } of specialVariablesIn(role.folder, jinjaFilesOf(role)))
    context.differs(at, what, impact);
  const code = new Code();
  const properties = (): void => {
    code.line(`name: ${literal(name)},`);
    if (basename(ansibleName) !== name) code.line(`role_name: ${literal(basename(ansibleName))},`);
    code.line('format: 2,');
    const families = familiesProperty();
    if (families !== undefined) code.line(families);
    for (const part of ['defaults', 'vars'] as const) {
      if (Object.keys(role[part]).length > 0) writeData(code, `${part}: `, role[part], ',', role.comments?.[part]);
      else code.comments(role.comments?.[part].after);
      writer.reportVault(`${part}/main.yml`, role[part]);
    }
    writer.assets(code, [steps.text(), ...functions].join(''));
    code.lines(steps.text());
  };
  code.line(`/** Converted from the Ansible role ${ansibleName}. */`);
  code.block(`export const ${variableOf(name)} = ansibleRole({`, properties, '});');
  const topics = handlers.flatMap((handler) => [handler.name, `${ansibleName} : ${handler.name}`, ...handler.listen]);
  return writer.finish({ name, variable: variableOf(name), topics }, [code.text(), ...functions].join('\n'), '..');
}
