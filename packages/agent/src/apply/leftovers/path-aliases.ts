// The controller compares paths by name. Only the host knows which names lead to the same place.
import { posix } from 'node:path';
import type { Host } from '@rolecall/resources';
import { commandFailed, succeeded } from '@rolecall/resources/checked';
import { parseMountinfo, placeOf } from '@rolecall/resources/mountinfo';
import { type Deletion, findConflicts, isWithin, type ResourcePath } from '@rolecall/resources/path-conflicts';
import { textOf } from '@rolecall/resources/regular-file';

/** Keeps each command's arguments and output small. */
const BATCH = 200;

async function realPaths(host: Host, paths: readonly string[]): Promise<ReadonlyMap<string, string>> {
  const real = new Map<string, string>();
  for (let start = 0; start < paths.length; start += BATCH) {
    const batch = paths.slice(start, start + BATCH);
    const completed = await host.query(['realpath', '-mz', '--', ...batch]);
    const resolved = completed.stdout.split('\0').slice(0, -1);
    if (!succeeded(completed) || resolved.length !== batch.length)
      throw commandFailed('failed to resolve the declared paths', ['realpath', '-mz'], completed);
    for (const [index, path] of batch.entries()) real.set(path, resolved[index] ?? path);
  }
  return real;
}

/**
 * Finds conflicts by name, through symbolic links and through bind mounts.
 * @param links The targets of the links that will have been written before the deletions, by path.
 */
export async function conflictsOnHost<Use extends ResourcePath>(
  host: Host,
  deletions: readonly Deletion[],
  uses: readonly Use[],
  links: ReadonlyMap<string, string> = new Map(),
) {
  if (deletions.length === 0 || uses.length === 0) return [];
  const relinked = (path: string): string => {
    const [link = '', target = ''] = [...links].find(([from]) => isWithin(from, path)) ?? [];
    return target + path.slice(link.length);
  };
  const paths = [...[...deletions, ...uses].map(({ path }) => posix.dirname(path)), ...uses.map(({ path }) => path)];
  const real = await realPaths(host, [...new Set([...new Set(paths)].map(relinked))]);
  const resolve = (path: string): string => real.get(relinked(path)) ?? path;
  const mounts = parseMountinfo((await textOf(host, '/proc/1/mountinfo')) ?? '');
  const onDevice = (path: string): readonly string[] => {
    const place = placeOf(mounts, path);
    return place === undefined ? [] : [`${place.device}:${place.root}`];
  };
  return findConflicts(deletions, uses, (path, follows) => {
    const entry = posix.join(resolve(posix.dirname(path)), posix.basename(path));
    const places = follows ? [entry, resolve(path)] : [entry];
    return [path, ...places, ...places.flatMap(onDevice)];
  });
}
