import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { Finding } from '@rolecall/protocol';
import {
  ContentCache,
  cacheFolder,
  modulesFolders,
  packagesOf,
  type StatCache,
  shortHash,
  writeFileAtomically,
} from '../content-cache.ts';
import { configFor } from './config.ts';
import type { Errors } from './find-errors.ts';

type Checked = Omit<Errors, 'files'>;

/** Returns only the errors of `checkSource`. */
export const checkTypes = async (site: string, looks?: StatCache): Promise<readonly Finding[]> =>
  (await checkSource(site, looks)).findings;

/** Type-checks a site and its roles in strict mode, and warns about likely mistakes. The result is cached until an input changes. */
export async function checkSource(site: string, looks?: StatCache): Promise<Checked> {
  const path = resolve(site);
  const from = process.cwd();
  if (!existsSync(path)) return { findings: [], warnings: [] };
  const cache = new ContentCache<Checked>(['types', '4', path, from]);
  const cached = cache.find(looks);
  if (cached !== undefined) return cached;
  const started = Date.now();
  const config = configFile(path);
  // Imported lazily, because a cached site does not need the compiler.
  const { findErrors } = await import('./find-errors.ts');
  const { files, ...checked } = await findErrors(config, path, from);
  cache.keep([...files, ...packagesOf(files), ...modulesFolders(dirname(path))], started, checked);
  return checked;
}

/**
 * Returns the path of the site's generated tsconfig.json, which is stored in the cache and rewritten only if it
 * changes.
 */
function configFile(path: string): string {
  const content = JSON.stringify(configFor(path), null, 2);
  const name = shortHash(path + content);
  const file = join(cacheFolder(), 'types', name, 'tsconfig.json');
  if (!existsSync(file) || readFileSync(file, 'utf8') !== content) writeFileAtomically(file, content);
  return file;
}
