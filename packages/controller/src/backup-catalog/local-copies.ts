import type { BackupProblem } from '@rolecall/protocol/api/backups';
import { localCopiesPath, parseLocalCopies } from '@rolecall/protocol/backups/local-copies';
import { foldNames } from '@rolecall/protocol/fold-names';
import type { Services } from '../contract/services.ts';
import type { Subject } from '../stored-backups/records.ts';
import { EMPTY_ROW, type Row } from '../stored-backups/repository-rows.ts';
import { fromHosts, readHostFile } from './host-reports.ts';

const MAX_FAILURES = 10;

export interface LocalCopies {
  readonly rows: readonly Row[];
  readonly problems: readonly BackupProblem[];
}

export const NOT_ASKED: LocalCopies = {
  rows: [],
  problems: [{ kind: 'unchecked', message: 'its hosts have not been asked for their local copies yet' }],
};

/** Lists the copies that the members keep on their own disks. */
export async function readLocalCopies(services: Services, { use, hosts }: Subject): Promise<LocalCopies> {
  const { found, silent } = await fromHosts(services, hosts, async (host) => {
    const text = await readHostFile(services, host, localCopiesPath(use));
    if (text === undefined) return [];
    const report = parseLocalCopies(text);
    if (report === undefined) throw new Error(`${localCopiesPath(use)} is damaged or from a newer release`);
    return [{ ...report, host }];
  });
  const rows: Row[] = [];
  const problems: BackupProblem[] = [];
  for (const { host, copies, failures, omitted } of found) {
    for (const { name: id, taken: started, bytes, held } of copies)
      rows.push({
        ...EMPTY_ROW,
        id,
        state: 'complete',
        storage: 'host',
        scheduled: true,
        members: [host],
        started,
        bytes,
        held,
      });
    for (const { at, message } of failures.slice(0, MAX_FAILURES))
      problems.push({
        kind: 'failed',
        message: `a local copy failed on ${host}: ${message.slice(0, 1_000)}`,
        at,
        host,
      });
    if (failures.length > MAX_FAILURES)
      problems.push({
        kind: 'unchecked',
        message: `${failures.length - MAX_FAILURES} more failures on ${host} are not listed`,
      });
    if (omitted > 0) problems.push({ kind: 'unchecked', message: `${omitted} older copies on ${host} are not listed` });
  }
  const [reason] = silent.values();
  if (reason !== undefined)
    problems.push({
      kind: 'unchecked',
      message: `the local copies on ${foldNames([...silent.keys()])} are unknown (${reason})`,
    });
  return { rows, problems };
}
