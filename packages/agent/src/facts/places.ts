import { matchesGlob } from 'node:path';
import { isDistant } from './distant.ts';
import { distantMounts } from './mount-table.ts';
import { type FactSource, listIfAny } from './source.ts';

/**
 * Expands an absolute path with shell wildcards, in sorted order. Names without a wildcard are returned whether or not
 * they exist.
 *
 * @throws Error if a directory that has to be listed is unreadable or on a network file system
 */
export function expandPattern(source: Pick<FactSource, 'root'>, pattern: string): readonly string[] {
  let distant: ReadonlySet<string> | undefined;
  const expand = (folder: string, name: string): readonly string[] => {
    if (!/[*?[]/.test(name)) return [`${folder}/${name}`];
    distant ??= distantMounts(source);
    if (isDistant(source, folder, distant))
      throw new Error(`${folder} is on a network file system, which may not answer`);
    return listIfAny(source, folder || '/').flatMap((entry) => (matchesGlob(entry, name) ? `${folder}/${entry}` : []));
  };
  return pattern
    .split('/')
    .filter((name) => name !== '')
    .reduce<readonly string[]>((folders, name) => folders.flatMap((folder) => expand(folder, name)), ['']);
}
