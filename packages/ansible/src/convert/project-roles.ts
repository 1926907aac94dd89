import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { entriesForTargets, entryPointOf, reachableFiles, type TaskFiles } from './included-files.ts';
import type { LoadedProject } from './load-project.ts';
import { withPlaybookTasks } from './playbook-files.ts';
import type { ReadPlay } from './read-play.ts';
import { readTask } from './read-task.ts';
import { ownModulesIn, type RoleFolder, readRole } from './role-folder.ts';
import { roleNameOf, uniqueName, variableOf } from './role-names.ts';
import { isRoleInclude } from './usage.ts';
import { dependenciesOf } from './write-role.ts';
import { readRoleEntries } from './write-role-entries.ts';

/** A role that a play uses, directly or through other roles. */
export interface ProjectRole {
  /** Its name in Rolecall, which is unique in the project. */
  readonly name: string;
  readonly ansibleName: string;
  readonly folder: RoleFolder;
  /** The directory of the first playbook that uses it. */
  readonly directory: string;
}

/** A reference to a role, and to the task file that it starts with. */
interface RoleUse {
  readonly name: string;
  readonly file?: unknown;
}

const includedBy = (folder: TaskFiles): readonly RoleUse[] =>
  reachableFiles(folder)
    .flatMap((path) => entriesForTargets(folder.tasks.get(path)?.value))
    .map(readTask)
    .filter(isRoleInclude)
    .map(({ given }) => ({ name: String(given.name ?? given.role), file: given.tasks_from }));

/** Finds and reads the roles of a project. */
export class ProjectRoles {
  readonly #project: LoadedProject;
  readonly #byDirectory = new Map<string, ProjectRole>();
  readonly #byPlay = new Map<ReadPlay, readonly ProjectRole[]>();

  constructor(project: LoadedProject) {
    this.#project = project;
  }

  get all(): readonly ProjectRole[] {
    return [...this.#byDirectory.values()];
  }

  /** Returns the role that a name refers to in a play, or in one of its roles. @throws UnreadableFile */
  find(ansibleName: string, play: ReadPlay, from?: ProjectRole): ProjectRole | undefined {
    const { rolePaths, directory } = play.loaded;
    const searchPath = [
      resolve(directory, 'roles'),
      ...this.#project.rolesPath,
      ...(from ? [dirname(from.folder.folder)] : []),
      directory,
    ];
    const candidates = searchPath.map((place) => resolve(place, ansibleName));
    const found = Object.hasOwn(rolePaths, ansibleName) ? rolePaths[ansibleName] : candidates.find(existsSync);
    if (found === undefined) return undefined;
    const known = this.#byDirectory.get(realpathSync(found));
    if (known !== undefined) return known;
    const isTaken = (name: string) => this.all.some((other) => variableOf(other.name) === variableOf(name));
    const own = withPlaybookTasks(readRole(found, true), directory);
    const folder = {
      ...own,
      entryPoints: new Set<string>(),
      ownModules: [...own.ownModules, ...ownModulesIn(directory)],
    };
    const role = { name: uniqueName(roleNameOf(basename(ansibleName)), isTaken), ansibleName, folder, directory };
    this.#byDirectory.set(realpathSync(found), role);
    return role;
  }

  /** Returns all roles that a play may run. @throws UnreadableFile */
  of(play: ReadPlay): readonly ProjectRole[] {
    const known = this.#byPlay.get(play);
    if (known !== undefined) return known;
    const roles = new Set<ProjectRole>();
    const pending: ProjectRole[] = [];
    const add = (uses: readonly RoleUse[], from?: ProjectRole): void => {
      for (const { name, file = 'main' } of uses) {
        const role = this.find(name, play, from);
        if (role === undefined) continue;
        // Another entry point may lead to further roles.
        if (!roles.has(role) || !role.folder.entryPoints?.has(entryPointOf(file))) pending.push(role);
        role.folder.entryPoints?.add(entryPointOf(file));
        roles.add(role);
      }
    };
    add([...readRoleEntries(play.entry.roles, play.file, play.path), ...includedBy(play)]);
    // Iterating an array also visits entries that are added during the loop.
    for (const role of pending) add([...dependenciesOf(role.folder), ...includedBy(role.folder)], role);
    this.#byPlay.set(play, [...roles]);
    return [...roles];
  }
}
