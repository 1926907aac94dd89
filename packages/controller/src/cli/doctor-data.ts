import type { Output } from '@rolecall/protocol';
import { restoreHint } from '../store/damage.ts';
import { type Client, RefusedError } from './client/client.ts';
import type { Finding } from './doctor.ts';

type DataStatus = Output<'data.status'>;

/** Returns undefined if the controller is too old to check its store, or the token may not ask. */
export async function fetchDataStatus(client: Client): Promise<DataStatus | undefined> {
  try {
    return await client.call('data.status', {});
  } catch (error) {
    if (error instanceof RefusedError && ['not_found', 'not_allowed'].includes(error.code)) return undefined;
    throw error;
  }
}

export const findStoreDamage = ({ folder, check: { damage } }: DataStatus): readonly Finding[] =>
  damage === null ? [] : [{ what: `the controller's store is damaged: ${damage}`, todo: restoreHint(folder) }];

/** Returns the backups among audit entries (newest first) that no failure follows. Only one backup runs at a time. */
export function completedBackups<Entry extends { readonly verb: string }>(entries: readonly Entry[]): readonly Entry[] {
  const backups = entries.filter(({ verb }) => verb.startsWith('data.backup'));
  return backups.filter(({ verb }, i) => verb === 'data.backup' && backups[i - 1]?.verb !== 'data.backup.failed');
}
