import { statSync } from 'node:fs';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { findAsync } from '../async-arrays.ts';
import type { Handlers } from '../contract/handler.ts';
import { recordAuditEntry } from '../store/access/audit.ts';
import { setImportedAgent, setPackages } from '../store/content/offline.ts';
import { commit, type StoreWrite } from '../store/core/commit.ts';
import type { Parts } from './parts.ts';

/** API methods for offline transfers from one controller to another. */
export const offlineHandlers = ({
  database,
  blobs,
  agentFiles,
  published,
}: Parts): Handlers<'offline.agent' | 'offline.take'> => ({
  'offline.agent': async () => {
    const { bundle, runtimes, hostFiles } = await agentFiles();
    await published();
    return {
      bundle: { sha256: bundle.sha256, size: statSync(bundle.path).size },
      runtimes: runtimes.map(({ sha256, path, architecture, id }) => {
        return { sha256, size: statSync(path).size, architecture, id };
      }),
      hostFiles: hostFiles.map((file) => ({ ...file })),
    };
  },
  'offline.take': async ({ site, packages, agent }, { operator }) => {
    const hashes = [packages, agent?.bundle.sha256, ...(agent?.runtimes ?? []).map(({ sha256 }) => sha256)];
    const missing = await findAsync(hashes, async (hash) => hash != null && !(await blobs.has(hash)));
    if (missing !== undefined) throw new ControllerError('no_artifact', `${missing} has not been uploaded yet`);
    const changes: readonly StoreWrite[] = [
      ...(packages === null ? [] : [setPackages(site, packages)]),
      ...(agent === null ? [] : [setImportedAgent(agent)]),
    ];
    const auditEntry = { operator, verb: 'offline.take', subject: `${site}, packages ${packages ?? 'none'}` };
    await commit(database, ...changes, recordAuditEntry(auditEntry));
    return {};
  },
});
