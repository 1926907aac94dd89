import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { EMPTY_LOCK, LOCK_FILE, LOCK_GLOBAL, type LockFile } from '@rolecall/protocol/lock-file';
import { readSavedText } from '@rolecall/protocol/saved-text';
import type { Plugin } from 'esbuild';
import { checkConfined } from './confine.ts';

const MAX_LOCK_BYTES = 4 * 1024 ** 2;

/** The sites of one directory share a lock. */
export const lockPath = (site: string): string => join(dirname(site), LOCK_FILE);

/**
 * Returns a site's lock, which is empty if there is no file.
 * @throws ControllerError `bad_lock`
 */
export async function readLock(site: string): Promise<LockFile> {
  const path = lockPath(site);
  if (!existsSync(path)) return EMPTY_LOCK;
  const schema = (await import('@rolecall/protocol/lock-schema')).LockFile;
  try {
    checkConfined(path);
    const text = readSavedText(path, MAX_LOCK_BYTES);
    if (/^<{7} /m.test(text)) throw new Error('it has an unresolved merge conflict');
    const { data, error } = schema.safeParse(JSON.parse(text));
    if (data !== undefined) return data;
    throw new Error(error?.issues.map(({ path, message }) => [...path, message].join(': '))[0]);
  } catch (cause) {
    const advice =
      'Restore it from version control, or delete it and lock the site again, with any mirrors that it had';
    throw new ControllerError('bad_lock', `${LOCK_FILE} is damaged: ${(cause as Error).message}. ${advice}`, { cause });
  }
}

export const LOCK_MODULE = 'rolecall:lock';

/** Provides `LOCK_MODULE`, which hands the lock to the SDK. */
export const lockModule = (lock: LockFile | undefined): Plugin => ({
  name: 'lock',
  setup(build) {
    const value = lock === undefined ? 'undefined' : `JSON.parse(${JSON.stringify(JSON.stringify(lock))})`;
    build.onResolve({ filter: /^rolecall:lock$/ }, () => ({ path: LOCK_FILE, namespace: 'lock' }));
    build.onLoad({ filter: /./, namespace: 'lock' }, () => ({
      contents: `globalThis[Symbol.for('${LOCK_GLOBAL}')] = ${value};`,
    }));
  },
});
