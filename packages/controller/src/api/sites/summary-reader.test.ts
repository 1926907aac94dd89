import type { PlanPage, RunEvent } from '@rolecall/protocol';
import { CONTENT_FILTERS } from '../rights/file-contents.ts';
import { SummaryReader } from './summary-reader.ts';

const HOSTS = ['db-1', 'db-2'];

function summaryWith(decided: object): PlanPage['summary'] {
  const instances = HOSTS.map((host) => `store@${host}`);
  const changes = [{ kind: 'file', key: '/etc/store', action: 'create', differences: [] }];
  const node = { job: null, applied: null, formerly: [], gone: false };
  const reader = new SummaryReader();
  for (const event of [
    { event: 'created', intent: { is: 'converge' } },
    { event: 'decided', use: 'store', decided, record: null, founding: false, order: HOSTS },
    { event: 'graph', instances: instances.map((instance) => ({ instance, ...node })) },
    ...instances.map((instance) => ({ event: 'planned', instance, outcome: 'changed', changes })),
  ])
    reader.take(event as unknown as RunEvent);
  return reader.end();
}

test('summarizes a plan whose role adds no sentence', () => {
  expect(summaryWith({})).toEqual({
    services: [{ use: 'store', text: 'new on db-[1-2]' }],
    risks: [],
    isHarmless: true,
  });
});

test("only a caller who may read files on all of a use's hosts gets the role's sentence", () => {
  const page = { summary: summaryWith({ planSummary: { first: 'uses hunter2' } }), changes: [] } as unknown as PlanPage;
  const shownTo = (...hosts: readonly string[]) =>
    CONTENT_FILTERS['plans.show']?.(page, (host) => hosts.includes(host), {}).summary?.services;
  expect(shownTo(...HOSTS)).toMatchObject([{ text: 'uses hunter2' }]);
  expect(shownTo('db-1')).toEqual([{ use: 'store', text: 'new on db-[1-2]' }]);
});
