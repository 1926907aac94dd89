import { readlinkSync } from 'node:fs';
import { dirname } from 'node:path';
import { distantMounts } from './mount-table.ts';
import { at, type FactSource } from './source.ts';

/** As many links as the kernel follows. */
const MAX_LINKS = 40;

/** Whether a path leads to a file system of another machine: whoever opens a file there waits for as long as that is away. */
export function isDistant(
  source: Pick<FactSource, 'root'>,
  path: string,
  mounts: ReadonlySet<string> = distantMounts(source),
): boolean {
  if (mounts.size === 0) return false;
  let [here, links] = ['', 0];
  const names = namesIn(path);
  for (let name = names.shift(); name !== undefined; name = names.shift()) {
    if (name === '..') {
      here = dirname(here);
      continue;
    }
    const next = `${here === '/' ? '' : here}/${name}`;
    if (mounts.has(next)) return true;
    const target = linkAt(at(source, next));
    if (target === undefined) here = next;
    else if (++links > MAX_LINKS) return false;
    else {
      if (target.startsWith('/')) here = '';
      names.unshift(...namesIn(target));
    }
  }
  return false;
}

const namesIn = (path: string): string[] => path.split('/').filter((name) => name !== '' && name !== '.');

/** Returns the target of a symbolic link, or undefined if the path is not one. */
export function linkAt(path: string): string | undefined {
  try {
    return readlinkSync(path);
  } catch {
    return undefined;
  }
}
