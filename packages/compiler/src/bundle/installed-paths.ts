import { basename, dirname, resolve } from 'node:path';
import { packageFolders } from './installation.ts';

/**
 * Rewrites a source map so that the bundled roles appear under node_modules, even in a clone, where they are only linked from
 * there. That is how the controller tells a bundled role from the site's own code.
 */
export function withInstalledPaths(sourceMap: string, from: string): string {
  const linked = packageFolders().filter((folder) => basename(dirname(folder)) === 'roles');
  if (linked.length === 0) return sourceMap;
  const map = JSON.parse(sourceMap) as { readonly sources: readonly string[] };
  const sources = map.sources.map((source) => {
    const path = resolve(from, source);
    const folder = linked.find((candidate) => path.startsWith(`${candidate}/src/`));
    return folder === undefined ? source : `node_modules/@rolecall/${basename(folder)}${path.slice(folder.length)}`;
  });
  return JSON.stringify({ ...map, sources });
}
