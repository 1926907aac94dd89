import { readdir } from 'node:fs/promises';
import type { EarlyInstall } from '@rolecall/protocol/preparation';
import { isSystemService } from '@rolecall/protocol/system-services';
import { codeOf } from '../../error.ts';
import { readProperties, runnerUntil, runningServices } from './sampling.ts';

const TIMEOUT_MS = 20_000;

const hasContents = (directory: string): Promise<boolean> =>
  readdir(directory).then(
    (names) => names.some((name) => name !== 'lost+found'),
    (error: unknown) => codeOf(error) !== 'ENOENT',
  );

/** Whether the host has none of these units or data. False if that cannot be established. */
export async function isEmptyHost({ units, directories, mustBeIdle }: EarlyInstall): Promise<boolean> {
  const run = runnerUntil(performance.now() + TIMEOUT_MS);
  try {
    if ((await Promise.all(directories.map(hasContents))).includes(true)) return false;
    const found = await readProperties(run, units, 'LoadState');
    if ([...found.values()].some((get) => get('LoadState') !== 'not-found')) return false;
    return !mustBeIdle || (await runningServices(run)).every(isSystemService);
  } catch {
    return false;
  }
}
