import {
  type FromAgentOf,
  REVISION,
  REVISION_OF_DETAILS,
  REVISION_OF_PACKAGES,
  REVISION_OF_RESTORED,
  type ToAgentOf,
} from '@rolecall/protocol';
import { REVISION_OF_ADDRESSES } from '@rolecall/protocol/limits';
import { type Change, commit } from '../store/commit.ts';
import type { Database } from '../store/database.ts';
import { detailsHashOf } from '../store/details.ts';
import { factsHashOf } from '../store/facts.ts';
import { enrolledAt } from '../store/hosts.ts';
import { isOfSuccessor, restoredTerm } from '../store/leases.ts';
import { type Mark, markOf } from '../store/marks.ts';
import { packagesHashOf } from '../store/packages.ts';
import { CLOSE } from './close-code.ts';
import type { Link } from './link.ts';
import type { Pace } from './pace.ts';
import { Refusal } from './refusal.ts';

/** The newest revision that both sides speak. */
export function commonRevision({ min, max }: FromAgentOf<'hello'>['revision']): number | undefined {
  const newest = Math.min(max, REVISION.max);
  return newest >= Math.max(min, REVISION.min) ? newest : undefined;
}

/**
 * Records that a host is here and from where its reports go on; answers what it is told.
 * @throws Refusal where the host obeys another controller that was restored from a backup of this one: only one of the two may work
 */
export function greet(
  database: Database,
  link: Link,
  hello: FromAgentOf<'hello'>,
  terms: Pace & { readonly revision: number },
  addresses?: readonly string[],
): ToAgentOf<'welcome'> {
  if (isOfSuccessor(database, hello.term)) {
    const why = `${link.host} obeys a controller that was restored from a backup of this one`;
    throw new Refusal(CLOSE.notAllowed, `${why}: stop this one`);
  }
  commit(database, ['noteLink', link.host, hello.agent, hello.boot], ['noteObeyed', hello.term]);
  return {
    type: 'welcome',
    ...terms,
    host: link.host,
    acknowledged: resumeFrom(database, link, hello).seq,
    factsHash: factsHashOf(database, link.host) ?? null,
    ...(terms.revision < REVISION_OF_PACKAGES ? {} : { packagesHash: packagesHashOf(database, link.host) ?? null }),
    ...(terms.revision < REVISION_OF_DETAILS ? {} : { detailsHash: detailsHashOf(database, link.host) ?? null }),
    ...(terms.revision < REVISION_OF_RESTORED ? {} : { term: restoredTerm(database) }),
    ...(terms.revision < REVISION_OF_ADDRESSES || addresses === undefined ? {} : { addresses: [...addresses] }),
    time: Date.now(),
  };
}

/**
 * Where the reports of this journal stand. A journal that is new here starts where the agent stands; so does one whose agent was
 * told of more than is stored here, which only a restored backup of this store explains. A mark beyond the agent's own journal is
 * left as it is: the agent sees it in the welcome and starts a new epoch.
 */
function resumeFrom(database: Database, link: Link, hello: FromAgentOf<'hello'>): Mark {
  const known = markOf(database, link.host);
  const settled = hello.firstUnacknowledged - 1;
  if (known !== undefined) commit(database, ...mismatchChanges(database, link, known, hello));
  if (known?.epoch === hello.epoch && known.seq >= settled) return known;
  const mark = { epoch: hello.epoch, seq: settled };
  const from = (known?.epoch === hello.epoch ? known.seq : 0) + 1;
  const subject = `${hello.epoch} ${from} to ${settled}`;
  const lost: readonly Change[] =
    settled > 0 ? [['recordDeed', { operator: `host ${link.host}`, verb: 'reports.lost', subject }]] : [];
  commit(database, ...lost, ['setMark', link.host, mark]);
  return mark;
}

/**
 * Notices an agent that has forgotten work, as on a host that was restored from a snapshot. Its journal then ends before
 * reports that are stored here, or it is another journal. Also notices a store that was restored from a backup: it lacks
 * reports that the agent has had acknowledged, so the host may have a newer version than the one recorded here.
 */
function mismatchChanges(
  database: Database,
  { host }: Link,
  known: Mark,
  hello: FromAgentOf<'hello'>,
): readonly Change[] {
  const isSameJournal = known.epoch === hello.epoch;
  if (isSameJournal && hello.lastSeq >= known.seq && hello.firstUnacknowledged <= known.seq + 1) return [];
  // A host that was rebuilt and enrolled again starts a new journal, and has nothing left of earlier applies.
  const isNewJournal = !isSameJournal && hello.firstUnacknowledged === 1;
  return [['markMismatch', host, isNewJournal ? enrolledAt(database, host) : 0]];
}
