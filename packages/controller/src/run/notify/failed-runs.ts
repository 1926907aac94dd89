import { commit } from '../../store/commit.ts';
import type { Database } from '../../store/database.ts';
import { positions } from '../../store/records.ts';
import { endedSince } from '../../store/runs.ts';
import type { Outbox } from './outbox.ts';

const POSITION = 'failed-runs';
const FAILED: ReadonlySet<string> = new Set(['failed', 'unreachable']);
/** Runs may not be committed in the order of their finish times. */
const OVERLAP_MS = 10_000;

/** Queues a notice for each apply that has failed since the previous call, even if another controller made that call. */
export async function announceFailures(database: Database, outbox: Pick<Outbox, 'writesFor'>): Promise<void> {
  const position = await positions.get(database, POSITION);
  if (position === undefined) return void (await commit(database, positions.put({ name: POSITION, at: Date.now() })));
  const ended = await endedSince(database, position.at);
  const news = ended.filter(({ run }) => !position.seen?.includes(run));
  const at = Math.max(position.at, Math.min(ended.at(-1)?.finished ?? 0, Date.now() - OVERLAP_MS));
  if (news.length === 0 && at === position.at) return;
  await commit(
    database,
    positions.put({ name: POSITION, at, seen: ended.filter(({ finished }) => finished > at).map(({ run }) => run) }),
    ...news
      .filter(({ outcome }) => FAILED.has(outcome))
      .flatMap(({ site, run, kind, outcome }) => outbox.writesFor({ event: 'run-failed', site, run, kind, outcome })),
  );
}
