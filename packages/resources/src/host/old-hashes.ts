import { createHash } from 'node:crypto';
import type { Host } from '../contract/host.ts';
import { textAt } from './text-at.ts';

const MAX_KEPT = 20;
const ROOT = { owner: 'root', group: 'root' } as const;

/** Replaced password hashes, for rollbacks. Snapshots are shown to users, so they hold only a hash's digest. */
export interface OldHashes {
  keep(host: Host, user: string, hash: string): Promise<void>;
  find(host: Host, user: string, digest: string): Promise<string | undefined>;
}

export const digestOf = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 16);

/** Keeps the latest hashes of each user in a directory that only root can read. */
export function oldHashesIn(directory: string): OldHashes {
  const pathOf = (user: string): string => `${directory}/${digestOf(user)}`;
  const hashesOf = async (host: Host, user: string): Promise<readonly string[]> =>
    ((await textAt(host, pathOf(user))) ?? '').split('\n').filter(Boolean);
  return {
    async keep(host, user, hash) {
      const hashes = [...new Set([hash, ...(await hashesOf(host, user))])].slice(0, MAX_KEPT);
      await host.makeDirectory(directory, { ...ROOT, mode: 0o700 });
      await host.writeFile(pathOf(user), {
        content: new TextEncoder().encode(hashes.join('\n')),
        ...ROOT,
        mode: 0o600,
      });
    },
    find: async (host, user, digest) => (await hashesOf(host, user)).find((hash) => digestOf(hash) === digest),
  };
}
