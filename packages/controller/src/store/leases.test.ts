import type { RunEventOf, RunId } from '@rolecall/protocol';
import { takeLease } from '../testing/take-lease.ts';
import { Database } from './database.ts';
import { recordHostTerm } from './leases.ts';
import { createRun } from './runs.ts';

let database: Database;
let runs = 0;
beforeEach(() => {
  database = new Database(':memory:');
});
afterEach(() => database.close());

/** Takes a site's lease for a run that finishes immediately, and returns its term. */
function takeNextTerm(site = 's'): number {
  const run = `20260101-000000-${++runs}` as RunId;
  const term = takeLease(database, site, run);
  createRun({
    event: 'created',
    intent: { is: 'converge' },
    mode: 'apply',
    site,
    operator: 'ann',
    run,
  } as unknown as RunEventOf<'created'>).applyTo(database);
  database.run('UPDATE run SET finished = 1 WHERE id = ?', run);
  return term;
}

test('terms increase across all sites', () => {
  expect([takeNextTerm('a'), takeNextTerm('b'), takeNextTerm('a')]).toEqual([1, 2, 3]);
});

test('after a restore, the next term exceeds every term that a host has reported', () => {
  takeNextTerm();
  recordHostTerm(7).applyTo(database);
  recordHostTerm(3).applyTo(database);
  expect([takeNextTerm(), takeNextTerm()]).toEqual([8, 9]);
});

test('a host that lies about its term cannot exhaust the term numbers', () => {
  recordHostTerm(Number.MAX_SAFE_INTEGER).applyTo(database);
  expect(takeNextTerm()).toBe(1);
});
