import { setTimeout as sleep } from 'node:timers/promises';
import type { AssignmentId, RunId } from '@rolecall/protocol';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { appendEvents, createRun } from '../../store/runs/runs.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { waitForAbandonedWork } from './abandoned-work.ts';
import type { Link } from './link.ts';

let database: Database;
beforeAll(async () => {
  database = await openSqlite(':memory:');
  const created = { event: 'created', mode: 'apply', site: 'shop', operator: 'ann', intent: { is: 'converge' } };
  for (const run of ['open', 'ended']) await commit(database, createRun({ ...created, run } as never));
  await commit(database, appendEvents('ended' as RunId, [{ event: 'finished', outcome: 'failed', fault: null }]));
});
afterAll(() => database.close());

const ABANDONED = 'ended/conf@db-1/converge/1';

const linkWith = (assignment: string, ageMs = 0) => ({
  isOpen: true,
  openedAt: performance.now() - ageMs,
  resumed: new Set([assignment as AssignmentId]),
});
type FakeLink = ReturnType<typeof linkWith>;

test.each<[string, (link: FakeLink) => unknown]>([
  ['finishes the changes of a run that has ended', (link) => link.resumed.clear()],
  ['disconnects', (link) => Object.assign(link, { isOpen: false })],
])('waits until the host %s', async (_, end) => {
  const link = linkWith(ABANDONED);
  const waited = waitForAbandonedWork(database, link as Link).then(() => 'done');
  expect(await Promise.race([waited, sleep(300, 'waiting')])).toBe('waiting');
  end(link);
  expect(await waited).toBe('done');
});

test.each([
  ['a run that is still open', 'open/conf@db-1/converge/1', 0],
  ['a drain', 'ended/conf@db-1/drain/1', 0],
  ['a host that connected more than a minute ago', ABANDONED, 61_000],
])('does not wait for %s', async (_, assignment, ageMs) => {
  await expect(waitForAbandonedWork(database, linkWith(assignment, ageMs) as Link)).resolves.toBeUndefined();
});
