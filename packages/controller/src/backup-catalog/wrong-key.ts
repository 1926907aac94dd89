import { hash } from 'node:crypto';
import { secretsIn } from '@rolecall/protocol';
import type { BackupProblem } from '@rolecall/protocol/api/backups';
import { hasKey, type Owner } from '@rolecall/roles/backup-repository';
import type { Services } from '../contract/services.ts';
import type { Listing, Subject } from '../stored-backups/records.ts';

const MAX_CACHED = 1_000;
/** Testing a key blocks the event loop for about 100 ms. */
const results = new Map<string, boolean>();

function opens(owner: Owner, key: string): boolean {
  const id = hash('sha256', JSON.stringify([owner, key]));
  const result = results.get(id) ?? hasKey(owner, key);
  if (results.size >= MAX_CACHED) results.clear();
  results.set(id, result);
  return result;
}

/** The members keep their copy of the key until the next apply, so backups still succeed although none can be restored. */
export function wrongKey(
  { secrets }: Services,
  { settings }: Subject,
  listing: Listing | undefined,
): readonly BackupProblem[] {
  const [name] = secretsIn(settings?.key ?? '');
  if (name === undefined || listing === undefined) return [];
  const { owner, parts } = listing;
  if (owner === undefined && parts.length === 0) return [];
  const fits = secrets.look(name, (key) => owner === undefined || opens(owner, key.trim()));
  if (fits) return [];
  const reason = fits === undefined ? 'is not set' : 'is not their key';
  return [{ kind: 'wrong-key', message: `its backups cannot be restored, because the secret ${name} ${reason}` }];
}
