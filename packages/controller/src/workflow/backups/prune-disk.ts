import type { StatefulUse } from '../../backup-catalog/stateful-uses.ts';
import type { Caller } from '../../contract/handler.ts';
import { listArtifacts } from '../../store/content/artifacts.ts';
import { diskBackups } from '../../stored-backups/disk-backups.ts';
import type { WorkflowDeps } from '../deps.ts';

/** Applies `keep` to a use without a repository. Backups from before the setting was applied stay. */
export async function pruneDisk(deps: WorkflowDeps, use: StatefulUse, signal: AbortSignal): Promise<void> {
  const { settings, isLimited, retention } = use;
  if (settings === undefined || retention === undefined || settings.repository !== undefined || isLimited) return;
  const backups = await diskBackups(deps, use, await listArtifacts(deps.database));
  const complete = backups.filter(({ row }) => row.state === 'complete' && row.started <= Date.now());
  // As on hosts, a new `keep` takes effect with the next backup, which leaves time to correct a mistake.
  if ((complete[0]?.row.started ?? 0) < retention.changed) return;
  const oldestKept = complete[settings.keep - 1];
  const expired = backups.filter(
    ({ row, mayExpire }) =>
      mayExpire && row.started < (oldestKept?.row.started ?? 0) && row.started >= retention.started,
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
