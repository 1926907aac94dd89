import { cpSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Dict } from '../jinja/values.ts';
import { type ComparedTemplates, compareTemplates } from './compare-templates.ts';
import { encodeBinaries } from './encode-binaries.ts';
import { type PackedModule, packModules } from './own-modules.ts';
import { planRole, withPlan } from './plan-host-tasks.ts';
import { missingHandlers } from './play-problems.ts';
import { type RoleFolder, readRole } from './role-folder.ts';
import type { ConvertedRole, RoleOptions } from './role-writer.ts';
import { entriesOf, usageOf } from './usage.ts';
import { writeRole } from './write-role.ts';

export interface ImportOptions extends Omit<RoleOptions, 'packingError' | 'differing'> {
  /** Packs the original Ansible module for tasks that have no equivalent resource. */
  readonly withModules: boolean;
  /** Default: packs the modules of this role alone. */
  readonly pack?: (names: readonly string[]) => Readonly<Record<string, PackedModule>>;
  /** Variables of the role's hosts. Used to test-render its templates. */
  readonly hosts?: Readonly<Record<string, Dict>>;
}

/** A converted role and the result of comparing its templates. */
export interface ImportedRole extends ConvertedRole {
  readonly templates: ComparedTemplates;
}

/**
 * Converts a single role and writes it to its own directory, along with its templates and files.
 * @throws UnreadableFile
 */
export function importRole(from: string, name: string, into: string, options: ImportOptions): ImportedRole {
  const role = readRole(from);
  const usage = options.withModules ? { usage: withPlan(usageOf(entriesOf(role)), planRole(role)) } : {};
  const imported = convertInto(role, join(into, 'role.ts'), { ...options, ...usage }, (more) =>
    writeRole(role, name, more),
  );
  const why = (topic: string) => `the role has no handler "${topic}", so a plan fails until you add it`;
  const missing = missingHandlers([imported]).map(({ at, topic }) => ({ at, what: why(topic) }));
  return { ...imported, differences: [...imported.differences, ...missing] };
}

/** Writes the code that `write` generates to `file`, and the templates, files and modules next to it. */
export function convertInto(
  role: RoleFolder,
  file: string,
  {
    withModules,
    pack = (names) => packModules(names, undefined, [resolve(role.folder)]),
    hosts = {},
    ...rest
  }: ImportOptions,
  write: (options: RoleOptions) => ConvertedRole,
): ImportedRole {
  const into = join(file, '..');
  const templates = compareTemplates(
    { ...role, folder: role.assets ?? role.folder },
    hosts,
    rest.usage?.delegations !== undefined,
    (call) => rest.usage?.localReads?.lookups.handles(call) === true,
  );
  const options = { ...rest, differing: templates.differing };
  const needed = new Set<string>();
  if (withModules) write({ ...options, packingError: (module) => void needed.add(module) });
  const packed = pack([...needed]);
  const packingError = (module: string): string | undefined => {
    const found = packed[module] ?? {
      error: withModules ? 'Ansible is not installed' : 'the import ran with --no-modules',
    };
    return 'error' in found ? found.error : undefined;
  };
  const converted = write({ ...options, packingError });
  mkdirSync(into, { recursive: true });
  writeFileSync(file, converted.code);
  for (const part of into === (role.assets ?? role.folder) ? [] : ['templates', 'files']) {
    if (existsSync(join(role.folder, part)))
      cpSync(join(role.folder, part), join(into, part), { recursive: true, dereference: true });
  }
  for (const part of ['templates', 'files']) encodeBinaries(join(into, part));
  for (const module of [...needed].filter((name) => packingError(name) === undefined)) {
    mkdirSync(join(into, 'modules'), { recursive: true });
    writeFileSync(join(into, 'modules', `${module}.json`), JSON.stringify(packed[module]));
  }
  return { ...converted, templates };
}
