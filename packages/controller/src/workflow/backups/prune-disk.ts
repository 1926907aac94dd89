import type { StatefulUse } from '../../backup-catalog/stateful-uses.ts';
import type { Caller } from '../../contract/handler.ts';
import { listArtifacts } from '../../store/content/artifacts.ts';
import { diskBackups } from '../../stored-backups/disk-backups.ts';
import type { WorkflowDeps } from '../deps.ts';

/** Applies `keep` to a use without a repository. Manual backups from before its schedule was applied stay. */
export async function pruneDisk(deps: WorkflowDeps, use: StatefulUse, signal: AbortSignal): Promise<void> {
  const { settings, isLimited, since = Number.POSITIVE_INFINITY } = use;
  if (settings === undefined || settings.repository !== undefined || isLimited) return;
  const backups = await diskBackups(deps, use, await listArtifacts(deps.database));
  const oldestKept = backups.filter(({ row }) => row.state === 'complete' && row.started <= Date.now())[
    settings.keep - 1
  ];
  const expired = backups.filter(
    ({ row, mayExpire }) =>
      mayExpire && row.started < (oldestKept?.row.started ?? 0) && (row.scheduled || row.started >= since),
  );
  if (expired.length === 0) return;
  const caller: Caller = { operator: 'schedule', access: 'admin', signal };
  // The holds were decided above. The artifact store would compare uses of the same name in different sites.
  const options = { olderThanMs: 0, includeHeld: true } as const;
  const unused = new Set((await deps.methods['artifacts.unused'](options, caller)).map(({ sha256 }) => sha256));
  for (const { files } of expired) {
    const hashes = files.map(({ sha256 }) => sha256);
    if (hashes.every((hash) => unused.has(hash))) await deps.methods['artifacts.prune']({ ...options, hashes }, caller);
  }
}
