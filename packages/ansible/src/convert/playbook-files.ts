import { cpSync, existsSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { splitScript } from '../modules/module-arguments.ts';
import { readTask } from './read-task.ts';
import { readProjectFile, readYaml } from './read-yaml.ts';
import { PLAYBOOK_DIR, type RoleFolder } from './role-folder.ts';
import { sourceName } from './role-writer.ts';
import { entriesIn, entriesOf } from './usage.ts';

const ROLE_PATH = /^\{\{\s*role_path\s*\}\}\//;

const isFile = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isFile() === true;

/** Returns the role with the task files that it includes through `playbook_dir`, by their path below that directory. */
export function withPlaybookTasks(role: RoleFolder, directory: string): RoleFolder {
  const tasks = new Map(role.tasks);
  const playbookTasks = new Set<string>();
  // Iterating a Map also visits entries that are added during the loop.
  for (const { value } of tasks.values()) {
    for (const { module, given } of [...entriesIn(value)].flatMap((entry) => readTask(entry) ?? [])) {
      const name = String(given.file ?? given._raw_params).trim();
      const path = posix.normalize(name.replace(PLAYBOOK_DIR, ''));
      if (!/^(include|include_tasks|import_tasks)$/.test(module) || !PLAYBOOK_DIR.test(name)) continue;
      const isHidden = tasks.has(path) || tasks.has(`tasks/${path}`);
      if (isHidden || !isFile(join(directory, path))) continue;
      tasks.set(path, readYaml(readProjectFile(join(directory, path)), join(directory, path)));
      playbookTasks.add(path);
    }
  }
  return { ...role, tasks, playbookTasks };
}

/**
 * Copies a role's templates and files to `into`, with the files that Ansible finds elsewhere in the role or next to
 * the playbook. Returns the role as it is if there are none.
 */
export function withPlaybookSources(role: RoleFolder, directory: string, into: string): RoleFolder {
  const found = entriesOf(role).flatMap((entry) => {
    const { module = '', given = {} } = readTask(entry) ?? {};
    const folder = { template: 'templates', copy: 'files', script: 'files' }[module];
    const source = String(module === 'script' ? splitScript(String(given._raw_params ?? given.cmd))[0] : given.src);
    const path = source.replace(PLAYBOOK_DIR, '').replace(ROLE_PATH, '');
    if (folder === undefined || given.remote_src || /\{\{|^\/|^\.\./.test(path)) return [];
    const name = sourceName(folder, path);
    if (/^(templates|files)\//.test(name) || existsSync(join(role.folder, folder, name))) return [];
    const places = PLAYBOOK_DIR.test(source)
      ? [join(directory, path)]
      : [
          join(role.folder, path),
          ...(ROLE_PATH.test(source) ? [] : [join(directory, folder, path), join(directory, path)]),
        ];
    const from = places.find(isFile);
    return from === undefined ? [] : [{ source, from, folder, name }];
  });
  if (found.length === 0) return role;
  const copy = (from: string, to: string) => cpSync(from, join(into, to), { recursive: true, dereference: true });
  for (const folder of ['templates', 'files'])
    if (existsSync(join(role.folder, folder))) copy(join(role.folder, folder), folder);
  for (const { from, folder, name } of found) copy(from, join(folder, name));
  return {
    ...role,
    assets: into,
    playbookSources: new Set(found.map(({ source }) => source)),
    hasTemplates: existsSync(join(into, 'templates')),
    hasFiles: existsSync(join(into, 'files')),
  };
}
