import type { HostRow } from '@rolecall/protocol';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { positions } from '../../store/records.ts';
import type { Notice } from './notify.ts';
import type { Outbox } from './outbox.ts';

const POLL_INTERVAL_MS = 3_600_000;
const POSITION = 'certificates';

/** A notice about one certificate. */
type CertificateNotice = Extract<Notice, { event: 'certificate' }>;

/**
 * Returns the certificate warnings that have not been announced yet, and the ids of all current warnings to pass as
 * `told` next time.
 */
export function newWarnings(
  hosts: readonly Pick<HostRow, 'name' | 'revoked' | 'certificates'>[],
  told: ReadonlySet<string>,
): { readonly news: readonly CertificateNotice[]; readonly told: ReadonlySet<string> } {
  const all = hosts
    .filter(({ revoked }) => !revoked)
    .flatMap(({ name: host, certificates = [] }) =>
      certificates.map(
        ({ path, sentence }): CertificateNotice => ({ event: 'certificate', host, path, why: sentence }),
      ),
    );
  const idOf = ({ host, path, why }: CertificateNotice): string => JSON.stringify([host, path, why]);
  return { news: all.filter((notice) => !told.has(idOf(notice))), told: new Set(all.map(idOf)) };
}

/** Once an hour, queues a notice for each new certificate warning that hosts report. */
export async function announceCertificates(
  database: Database,
  hosts: () => Promise<readonly HostRow[]>,
  outbox: Pick<Outbox, 'writesFor'>,
): Promise<void> {
  const position = await positions.get(database, POSITION);
  if (position !== undefined && Math.abs(Date.now() - position.at) < POLL_INTERVAL_MS) return;
  const { news, told } = newWarnings(await hosts(), new Set(position?.seen));
  await commit(
    database,
    positions.put({ name: POSITION, at: Date.now(), seen: [...told] }),
    ...news.flatMap((notice) => outbox.writesFor(notice)),
  );
}
