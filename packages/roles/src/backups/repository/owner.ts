import { createHash, randomUUID, scryptSync } from 'node:crypto';
import { ProgramError } from '../../program/errors.ts';
import { jsonOrUndefined } from './catalog.ts';
import type { Storage } from './storage.ts';

const OWNER_FILE = 'cluster.json';

/** Records which cluster may write to a directory of the repository, and lets it recognize its key. */
export interface Owner {
  readonly format: 1;
  readonly cluster: string;
  readonly salt: string;
  readonly keyCheck: string;
}

const hashOf = (clusterId: string): string => createHash('sha256').update(clusterId).digest('hex');
const keyCheckOf = (key: string, salt: string): string =>
  scryptSync(key, salt, 16, { N: 2 ** 15, maxmem: 2 ** 26 }).toString('hex');

export const belongsTo = (owner: Owner, clusterId: string): boolean => owner.cluster === hashOf(clusterId);
export const hasKey = (owner: Owner, key: string): boolean => owner.keyCheck === keyCheckOf(key, owner.salt);

/** `nextStep` continues the advice to delete a damaged file, because a writer must then adopt the repository. */
export async function readOwner(storage: Storage, nextStep = ''): Promise<Owner | undefined> {
  const text = await storage.read(OWNER_FILE);
  if (text === undefined) return undefined;
  const { format, cluster, salt, keyCheck } = (jsonOrUndefined(text) ?? {}) as Partial<Owner>;
  if (format === 1 && typeof cluster === 'string' && typeof salt === 'string' && typeof keyCheck === 'string')
    return { format, cluster, salt, keyCheck };
  throw new ProgramError(
    `${storage.location}/${OWNER_FILE} is damaged or from a newer release: upgrade Rolecall, or delete that file${nextStep}`,
  );
}

export function writeOwner(storage: Storage, clusterId: string, key: string): Promise<void> {
  const salt = randomUUID();
  const owner: Owner = { format: 1, cluster: hashOf(clusterId), salt, keyCheck: keyCheckOf(key, salt) };
  return storage.write(OWNER_FILE, `${JSON.stringify(owner)}\n`);
}
