import { createHash, createHmac, randomBytes } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join, relative } from 'node:path';
import { cacheFolder } from '@rolecall/compiler/content-cache';

/** Only the user may read it, because it holds the values of variables. */
export function playbookCache(): string {
  const folder = join(cacheFolder(), 'playbooks');
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  return folder;
}

function hashOfDirectory(directory: string): string {
  const files = readdirSync(directory, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const hash = createHash('sha256');
  for (const path of files.map(({ parentPath, name }) => join(parentPath, name)).sort()) {
    const content = readFileSync(path);
    hash.update(`${relative(directory, path)}\0${content.length}\0`).update(content);
  }
  return hash.digest('hex').slice(0, 20);
}

/**
 * Has `write` fill a directory, which is then named after its contents. An unchanged site is therefore not compiled
 * again, and concurrent commands never see each other's files.
 */
export function writeToCache<Result>(write: (into: string) => Result): { directory: string; result: Result } {
  const scratch = mkdtempSync(join(playbookCache(), 'new-'));
  try {
    const result = write(scratch);
    writeFileSync(join(scratch, 'package.json'), '{ "type": "module" }\n');
    const directory = join(playbookCache(), hashOfDirectory(scratch));
    // Errors name files in the cache, so the user may have edited them.
    if (existsSync(directory) && !directory.endsWith(hashOfDirectory(directory)))
      rmSync(directory, { recursive: true });
    try {
      renameSync(scratch, directory);
    } catch (error) {
      if (!existsSync(directory)) throw error;
      utimesSync(directory, new Date(), new Date());
    }
    return { directory, result };
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

/**
 * Names a secret after its value, so that a plan never replaces a secret that hosts use. The key keeps readers of the
 * name from testing guesses. Losing it only leads to new names.
 */
export function fingerprint(value: string): string {
  const path = join(playbookCache(), 'key');
  if (!existsSync(path)) writeFileSync(path, randomBytes(32), { mode: 0o600, flag: 'a' });
  return createHmac('sha256', readFileSync(path)).update(value).digest('hex').slice(0, 16);
}
