import type { BackupReport } from '@rolecall/protocol/backups/record';
import { jsonOrUndefined } from '../repository/catalog.ts';
import { readCheckedCatalog } from '../repository/checked-catalog.ts';
import { nowOf, type Session } from './session.ts';

type Outcome = Pick<BackupReport, 'failure' | 'retentionError'>;

/** Rewrites the file from which the controller learns what the repository cannot tell it. */
export async function updateReport(session: Session, outcome: Outcome = {}): Promise<void> {
  const { files, storage, settings } = session;
  if (settings.repository === null) return;
  const path = `${settings.home}.json`;
  const previous = jsonOrUndefined((await files.read(path)) ?? '') as BackupReport | undefined;
  const listed = nowOf(session);
  // The caller reports a repository that is down. `listed` shows how old the list then is.
  const catalog = await readCheckedCatalog(storage).catch(() => undefined);
  const report: BackupReport = {
    ...(previous?.location === storage.location
      ? previous
      : { format: 1, location: storage.location, listed: 0, parts: [] }),
    ...(catalog && { listed, ...catalog }),
    ...outcome,
  };
  await files.write(path, `${JSON.stringify(report)}\n`, { mode: 0o644 });
}
