import { posix } from 'node:path';
import { requireTextFile } from './binary-files.ts';
import { PLAYBOOK, type Project } from './project.ts';
import type { RoleAssets } from './role-assets.ts';

type Assets = Pick<RoleAssets, 'file' | 'files' | 'project'>;

/** Removes a leading `role_path`, `playbook_dir` or relative directory. */
export const withoutRoot = (path: string): string => path.replace(/^(\/roles\/[^/]+\/|\/playbook\/)?(\.\.?\/)*/, '');

function inRole(folder: string, path: string, { files }: Assets): string | undefined {
  const [name, known] = [withoutRoot(path), [...files('templates'), ...files('files')]];
  return [`${folder}/${name}`, name].find((candidate) => known.includes(candidate));
}

/** Returns the path of a task's source if it is a file of the project. The role's own files come first. */
export function projectSource(folder: string, path: string, assets: Assets): string | undefined {
  const { project } = assets;
  if (project === undefined || path.startsWith('/roles/')) return undefined;
  if (!path.startsWith(`${PLAYBOOK}/`) && inRole(folder, path, assets) !== undefined) return undefined;
  return project.placesOf(folder, path).find((place) => project.knows(place) && project.kindOf(place) === 'file');
}

export const hasRoleFile = (folder: string, path: string, assets: Assets): boolean =>
  (projectSource(folder, path, assets) ?? inRole(folder, path, assets)) !== undefined;

/** Reads a task's source. Looks in `folder` first, then tries the name as a path from the role's root. */
export function readRoleFile(folder: string, path: string, assets: Assets): string {
  const found = projectSource(folder, path, assets);
  const content =
    found === undefined
      ? assets.file(inRole(folder, path, assets) ?? `${folder}/${withoutRoot(path)}`)
      : (assets.project as Project).text(found);
  return folder === 'templates' ? requireTextFile(content, path) : content;
}

/** Like `readRoleFile`, but a missing file throws an error that `errors='ignore'` of a lookup can handle. */
export function lookUpFile(folder: string, path: string, assets: Assets): string {
  const { project } = assets;
  if (project === undefined) return assets.file(`${folder}/${path}`);
  return hasRoleFile(folder, path, assets)
    ? readRoleFile(folder, path, assets)
    : project.text(project.placesOf(folder, path).at(-1) ?? path);
}

/**
 * Reads the source of a `copy` task if it is a directory of the role, and returns undefined otherwise. The keys are
 * paths below `dest`. As with rsync, they start with the directory's name unless `path` ends with a slash.
 */
export function readRoleDirectory(path: string, assets: Assets): ReadonlyMap<string, string> | undefined {
  if (hasRoleFile('files', path, assets)) return undefined;
  const source = withoutRoot(path);
  const base = source.endsWith('/') ? '' : `${posix.basename(source)}/`;
  const known = [...assets.files('files'), ...assets.files('templates')];
  // Ansible also tries the source as a path from the role's root.
  const start = [posix.join('files', source, '/'), posix.join(source, '/')].find((prefix) =>
    known.some((name) => name.startsWith(prefix)),
  );
  if (start === undefined) return undefined;
  const names = known.filter((name) => name.startsWith(start));
  return new Map(names.map((name) => [`${base}${name.slice(start.length)}`, assets.file(name)]));
}
