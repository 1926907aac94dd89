// Compares a restored cluster with the description of its backup.
import { ProgramError } from '@rolecall/roles/program';
import { ifRequestFails } from '../api/errors.ts';
import type { SnapshotSession } from './api.ts';
import { type Measurement, measure, type Range, rangeText, type Writes } from './counts.ts';
import type { Backup, SavedIndex } from './description.ts';
import { type Cluster, type Index, listDefinitions, listIndexes, listStreams, type Stream } from './inventory.ts';
import { abbreviate, sortedUnique, sum } from './lists.ts';

interface Match {
  readonly documents: number;
  readonly verdict: 'equal' | 'not counted' | 'written to during the backup' | 'written to since the restore';
}

/** Returns a string if the count is wrong. */
function compareCount(saved: Range & Writes, found: Measurement | undefined): Match | string {
  if (found === undefined) return 'cannot be read';
  const { documents, begun } = found;
  // The server writes to some indexes as soon as they are restored.
  const later = begun > saved.begun ? begun - saved.applied : 0;
  if (documents < saved.min - later || documents > saved.max + later)
    return `has ${documents} documents instead of ${rangeText(saved)}`;
  if (later > 0) return { documents, verdict: 'written to since the restore' };
  return { documents, verdict: saved.min === saved.max ? 'equal' : 'written to during the backup' };
}

function findDifference(
  name: string,
  saved: SavedIndex,
  found: Index | undefined,
  streams: ReadonlyMap<string, Stream>,
): string | undefined {
  if (found === undefined) return 'is missing';
  const alias = saved.aliases?.find((expected) => !found.aliases.includes(expected));
  if (alias !== undefined) return `lacks the alias ${alias}`;
  if (saved.stream === undefined || streams.get(saved.stream)?.indexes.includes(name)) return undefined;
  return `is not part of the data stream ${saved.stream}`;
}

function summarize(matches: readonly Match[]): string {
  const countOf = (wanted: string): number => matches.filter(({ verdict }) => verdict === wanted).length;
  const others = sortedUnique(matches.map(({ verdict }) => verdict))
    .filter((verdict) => verdict !== 'equal')
    .map((verdict) => `, ${countOf(verdict)} ${verdict === 'not counted' ? verdict : `in range (${verdict})`}`);
  const total = sum(matches.map(({ documents }) => documents));
  return `${total} documents in ${matches.length} indexes; ${countOf('equal')} counts equal the backup's${others.join('')}`;
}

/** Returns a summary, or throws with every difference. */
export async function verifyIndexes(session: SnapshotSession, cluster: Cluster, { indexes }: Backup): Promise<string> {
  const [found, streams] = [await listIndexes(session), await listStreams(session)];
  const checkCount = (name: string, saved: Range & Writes) =>
    measure(session, cluster, name).then(
      (measured) => compareCount(saved, measured),
      ifRequestFails(({ message }) => `was not counted (${message})`),
    );
  const matches: Match[] = [];
  const problems: string[] = [];
  for (const [name, saved] of indexes) {
    const result: Match | string =
      findDifference(name, saved, found.get(name), streams) ??
      (saved.count ? await checkCount(name, saved.count) : { documents: 0, verdict: 'not counted' });
    if (typeof result === 'string') {
      problems.push(`${name} ${result}`);
      continue;
    }
    matches.push(result);
    session.print(
      `${name}: ${saved.count ? `${result.documents} documents (${result.verdict})` : 'restored, but not counted'}`,
    );
  }
  if (problems.length > 0) throw new ProgramError(`the restored data differs from the backup: ${abbreviate(problems)}`);
  return summarize(matches);
}

export async function verifyDefinitions(session: SnapshotSession, { definitions }: Backup): Promise<void> {
  const found = new Set(await listDefinitions(session));
  const missing = definitions.filter((name) => !found.has(name));
  if (missing.length > 0) throw new ProgramError(`the restored cluster lacks: ${abbreviate(missing)}`);
}
