import { spawnSync } from 'node:child_process';
import { mkdir, open, rm } from 'node:fs/promises';
import { ProgramError } from '../../program/errors.ts';
import type { Context } from './session.ts';

const WAIT_SECONDS = 86_400;

export async function makeHome({ settings: { home } }: Context): Promise<void> {
  await mkdir(home, { recursive: true });
  await mkdir(`${home}/tmp`, { recursive: true, mode: 0o700 });
}

export async function emptyDirectory(path: string): Promise<void> {
  await rm(path, { recursive: true, force: true });
  await mkdir(path, { recursive: true, mode: 0o700 });
}

/** Runs one task of a cluster at a time on this host. The kernel releases the lock if the program is killed. */
export async function exclusively<T>(context: Context, work: () => Promise<T>): Promise<T> {
  const path = `${context.settings.home}/lock`;
  await makeHome(context);
  const file = await open(path, 'w', 0o600);
  // The lock belongs to the open file, so it outlives flock.
  const tryLock = async (): Promise<boolean> => {
    const { status, error } = spawnSync('flock', ['--nonblock', '3'], {
      stdio: ['ignore', 'ignore', 'inherit', file.fd],
    });
    if (status === 0 || status === 1) return status === 0;
    throw new ProgramError(`could not lock ${path}: ${error?.message ?? `flock exited with code ${status}`}`);
  };
  try {
    if (!(await tryLock())) {
      context.print('waiting for another backup on this host');
      await context.until('the other backup on this host has ended', tryLock, { timeout: WAIT_SECONDS * 1000 });
    }
    return await work();
  } finally {
    await file.close();
  }
}
