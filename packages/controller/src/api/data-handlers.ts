import type { Output } from '@rolecall/protocol';
import type { Maintenance } from '../content/maintenance/maintenance.ts';
import { controllerFingerprint } from '../content/recovery/fingerprint.ts';
import type { Handlers } from '../contract/handler.ts';
import { recordAuditEntry } from '../store/access/audit.ts';
import { requiredFiles } from '../store/content/blobs.ts';
import { commit } from '../store/core/commit.ts';
import { lastBackup, recordBackup } from '../store/last-backup.ts';
import { storeSize } from '../store/retention/pruning.ts';
import { retentionOf, setRetention } from '../store/retention/retention.ts';
import type { Parts } from './parts.ts';

/** API methods for the controller's data directory. */
export const dataHandlers = (
  parts: Parts,
  maintenance: Maintenance,
): Handlers<'data.status' | 'data.confirm' | 'data.fingerprint' | 'data.retain' | 'data.prune'> => ({
  'data.status': async () => {
    const check = (await maintenance.monitor?.current()) ?? null;
    const store = check?.damage == null ? await describeStore(parts) : null;
    return { folder: parts.data, check, lastPass: maintenance.lastPass, store };
  },
  'data.confirm': async (_, { operator }) => {
    const entry = recordAuditEntry({ operator, verb: 'data.backup.stored', subject: 'confirmed by the client' });
    await commit(parts.database, recordBackup(Date.now()), entry);
    return {};
  },
  'data.fingerprint': async () => ({ fingerprint: await controllerFingerprint(parts.data) }),
  'data.retain': async ({ keepMs }, { operator }) => {
    const subject = keepMs === null ? 'forever' : `${keepMs / 86_400_000} days`;
    await commit(parts.database, setRetention(keepMs), recordAuditEntry({ operator, verb: 'data.retain', subject }));
    return {};
  },
  'data.prune': async (_, { operator }) => {
    const pruned = await maintenance.prune();
    await parts.audit.record({ operator, verb: 'data.prune', subject: `${pruned.runs} runs, ${pruned.blobs} blobs` });
    return pruned;
  },
});

async function describeStore({ database, blobs }: Parts): Promise<Output<'data.status'>['store']> {
  const keepMs = await retentionOf(database);
  const missingBlobs = (await requiredFiles(database)).filter((hash) => blobs.files.sizeOf(hash) === undefined).length;
  return {
    ...(await storeSize(database)),
    keepMs: keepMs ?? null,
    hasRetention: keepMs !== undefined,
    missingBlobs,
    backedUp: await lastBackup(database),
  };
}
