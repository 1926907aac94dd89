import type { RunEventOf, RunId } from '@rolecall/protocol';
import { takeLease } from '../testing/take-lease.ts';
import { Database } from './database.ts';
import { noteObeyed } from './leases.ts';
import { createRun } from './runs.ts';

let database: Database;
let runs = 0;
beforeEach(() => {
  database = new Database(':memory:');
});
afterEach(() => database.close());

/** Takes the lease of a site for a run that is over at once. */
function termOfNext(site = 's'): number {
  const run = `20260101-000000-${++runs}` as RunId;
  const term = takeLease(database, site, run);
  createRun(database, {
    event: 'created',
    intent: { is: 'converge' },
    mode: 'apply',
    site,
    operator: 'ann',
    run,
  } as unknown as RunEventOf<'created'>);
  database.run('UPDATE run SET finished = 1 WHERE id = ?', run);
  return term;
}

test('terms rise over all sites', () => {
  expect([termOfNext('a'), termOfNext('b'), termOfNext('a')]).toEqual([1, 2, 3]);
});

test('after a restored backup the next lease comes after every term that a host obeys', () => {
  termOfNext();
  noteObeyed(database, 7);
  noteObeyed(database, 3);
  expect([termOfNext(), termOfNext()]).toEqual([8, 9]);
});

test('a host that lies about its term cannot use the numbers up', () => {
  noteObeyed(database, Number.MAX_SAFE_INTEGER);
  expect(termOfNext()).toBe(1);
});
