import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { ORIGINS_FILE, type Origins } from '@rolecall/protocol/origins';
import type { ProjectRole } from './project-roles.ts';
import type { ReadPlay } from './read-play.ts';

/** The comments that the converter writes above a task, a play and a play's use. */
const POSITION = /^\s*(?:\/\/ (?:.* )?\(|\/\*\* Converted from the play at |\/\/ (?=\S+, hosts: ))([^()]+):(\d+)[).,]/;

function originsIn(code: string, folders: readonly string[]): Origins[string] {
  return code.split('\n').flatMap((text, index) => {
    const [, name, line] = POSITION.exec(text) ?? [];
    const path = name === undefined ? undefined : folders.map((folder) => resolve(folder, name)).find(existsSync);
    // An absolute path would make the output depend on where the project is checked out.
    return path === undefined ? [] : [{ from: index + 1, file: relative('.', path), line: Number(line) }];
  });
}

/** Records which YAML line each part of the site in `into` came from, so that plans can cite it. */
export function writeOrigins(
  into: string,
  project: string,
  plays: readonly { readonly name: string; readonly play: ReadPlay }[],
  roles: readonly ProjectRole[],
): void {
  const entry = (file: string, ...folders: readonly string[]) =>
    [file, originsIn(readFileSync(join(into, file), 'utf8'), folders)] as const;
  const origins: Origins = Object.fromEntries([
    entry('site.ts', project),
    ...plays.map(({ name, play }) => entry(`plays/${name}/play.ts`, resolve(project, play.loaded.directory), project)),
    ...roles.map(({ name, folder, directory }) => entry(`roles/${name}/role.ts`, folder.folder, directory)),
  ]);
  writeFileSync(join(into, ORIGINS_FILE), JSON.stringify(origins));
}
