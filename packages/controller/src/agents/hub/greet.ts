import {
  type FromAgentOf,
  REVISION,
  REVISION_OF_DETAILS,
  REVISION_OF_PACKAGES,
  REVISION_OF_RESTORED,
  REVISION_OF_SOURCES,
  type ToAgentOf,
} from '@rolecall/protocol';
import { recordAuditEntry } from '../../store/access/audit.ts';
import { markMismatch } from '../../store/applied/applied-state.ts';
import { afterCommit, type StoreWrite } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import type { Decide } from '../../store/core/intake.ts';
import { detailsHashOf } from '../../store/facts/details.ts';
import { factsHashOf } from '../../store/facts/facts.ts';
import { packagesHashOf } from '../../store/facts/packages.ts';
import { sourcesHashOf } from '../../store/facts/source-packages.ts';
import { enrolledAt, recordHostConnection } from '../../store/hosts/hosts.ts';
import type { Mark } from '../../store/hosts/report-marks.ts';
import { isSuccessorTerm, recordHostTerm, restoredTerm } from '../../store/runs/leases.ts';
import { CLOSE } from './close-code.ts';
import type { Link } from './link.ts';
import type { Pace } from './pace.ts';
import { Refusal } from './refusal.ts';
import type { Reports } from './reports.ts';

/**
 * Returns the newest protocol revision that both sides support.
 * @throws Refusal if there is none
 */
export function negotiateRevision({ min, max }: FromAgentOf<'hello'>['revision']): number {
  const newest = Math.min(max, REVISION.max);
  if (newest >= Math.max(min, REVISION.min)) return newest;
  const supported = `${REVISION.min} to ${REVISION.max}`;
  throw new Refusal(CLOSE.noCommonRevision, `the controller only supports protocol revisions ${supported}`);
}

/**
 * Prepares the record of a host's connection and of the position at which its reports resume. Calls `onStored` with the
 * `welcome` message.
 * @throws Refusal if the host has connected to a controller restored from this one's backup, because only one of the
 * two may be active
 */
export async function greet(
  database: Database,
  reports: Reports,
  { link, hello, pace }: { readonly link: Link; readonly hello: FromAgentOf<'hello'>; readonly pace: Pace },
  onStored: (welcome: ToAgentOf<'welcome'>) => void,
): Promise<Decide> {
  const { host, revision } = link;
  const [isSuccessor, term, known, factsHash = null, packagesHash = null, detailsHash = null, sourcesHash = null] =
    await Promise.all([
      isSuccessorTerm(database, hello.term),
      restoredTerm(database),
      reports.markOf(host),
      factsHashOf(database, host),
      packagesHashOf(database, host),
      detailsHashOf(database, host),
      sourcesHashOf(database, host),
    ]);
  if (isSuccessor) {
    const why = `${link.host} is now managed by a controller restored from this one's backup`;
    throw new Refusal(CLOSE.notAllowed, `${why}: stop this controller`);
  }
  const { mark, lost } = resumeFrom(link, hello, known);
  const welcome = {
    ...{ type: 'welcome' as const, ...pace, revision, host, acknowledged: mark.seq, factsHash },
    ...(revision < REVISION_OF_PACKAGES ? {} : { packagesHash }),
    ...(revision < REVISION_OF_DETAILS ? {} : { detailsHash }),
    ...(revision < REVISION_OF_SOURCES ? {} : { sourcesHash }),
    ...(revision < REVISION_OF_RESTORED ? {} : { term }),
  };
  return () => [
    recordHostConnection(host, hello.agent, hello.boot),
    recordHostTerm(hello.term),
    ...(known === undefined ? [] : mismatchChanges(database, link, known, hello)),
    ...lost,
    reports.setMark(host, mark),
    afterCommit(() => onStored({ ...welcome, time: Date.now() })),
  ];
}

/**
 * Returns the report position from which to resume. For an unknown journal, adopts the agent's position. The same
 * applies if the agent has acknowledgements beyond what is stored, which can only happen after this store was restored
 * from a backup. A mark beyond the end of the agent's journal is kept: the agent sees it in `welcome` and starts a new
 * epoch.
 */
function resumeFrom(
  link: Link,
  hello: FromAgentOf<'hello'>,
  known: Mark | undefined,
): { readonly mark: Mark; readonly lost: readonly StoreWrite[] } {
  const settled = hello.firstUnacknowledged - 1;
  if (known?.epoch === hello.epoch && known.seq >= settled) return { mark: known, lost: [] };
  const mark = { epoch: hello.epoch, seq: settled };
  const from = (known?.epoch === hello.epoch ? known.seq : 0) + 1;
  const subject = `${hello.epoch} ${from} to ${settled}`;
  const lost: readonly StoreWrite[] =
    settled > 0 ? [recordAuditEntry({ operator: `host ${link.host}`, verb: 'reports.lost', subject })] : [];
  return { mark, lost };
}

/**
 * Detects an agent that has lost history, as on a host that was restored from a snapshot: its journal ends before the
 * stored reports, or is a different journal. Also detects a store that was restored from a backup: it lacks reports
 * that were already acknowledged, so the host may have a newer version than the one recorded here.
 */
function mismatchChanges(
  database: Database,
  { host }: Link,
  known: Mark,
  hello: FromAgentOf<'hello'>,
): readonly StoreWrite[] {
  const isSameJournal = known.epoch === hello.epoch;
  if (isSameJournal && hello.lastSeq >= known.seq && hello.firstUnacknowledged <= known.seq + 1) return [];
  // A host that was rebuilt and re-enrolled starts a new journal, and has nothing left from earlier applies.
  const isNewJournal = !isSameJournal && hello.firstUnacknowledged === 1;
  return [markMismatch(host, isNewJournal ? enrolledAt(database, host) : 0)];
}
