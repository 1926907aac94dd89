import { jest } from '@jest/globals';
import type { HostName, RunId, Sha256 } from '@rolecall/protocol';
import type { Caller } from '../contract/handler.ts';
import { refuseUnapproved } from '../operators/needs-approval.ts';
import { Plans } from '../sites/plans.ts';
import { createdOf } from '../store/runs.ts';
import { bedForEach } from '../testing/bed.ts';
import { all } from '../testing/controller.ts';
import { Approvals } from './approvals.ts';

const bed = bedForEach();
const as = (operator: string): Caller => ({ operator, access: 'operate', signal: new AbortController().signal });
const [ann, bob, eve] = ['ann', 'bob', 'eve'].map(as) as [Caller, Caller, Caller];
let approvals: Approvals;
let plans: Plans;
let gone: string[];
beforeEach(() => {
  const { database, hub, runs } = bed.controller;
  gone = [];
  plans = new Plans(database, hub);
  approvals = new Approvals({
    database,
    plans,
    mayApply: (name) => !gone.includes(name),
    start: async (request, { operator, approvedBy }) => ({ run: await runs.start(request, operator, { approvedBy }) }),
  });
});
afterEach(() => jest.restoreAllMocks());

const asked = async (why?: string): Promise<{ readonly plan: RunId; readonly digest: Sha256 }> => {
  const { plan, digest } = await approvals.ask({ plan: await bed.controller.plan(), ...(why && { why }) }, ann);
  return { plan, digest };
};
const stateOf = (plan: RunId) => approvals.list({ plan, open: false, limit: 1 })[0];
const deeds = () =>
  bed.controller.services.audit
    .list(10)
    .reverse()
    .map(({ operator, verb }) => `${operator} ${verb}`);

test('a plan that a colleague approves is applied, and the run and the audit chain name both', async () => {
  const { plan, digest } = await asked('the port moves tonight');
  expect(approvals.list({ open: true, limit: 9 })).toMatchObject([
    { plan, operator: 'ann', why: 'the port moves tonight', hosts: 4, state: 'open', run: null },
  ]);
  const { run } = await approvals.approve({ plan, digest }, bob);
  const events = await bed.controller.finished(run);
  expect(events.at(-1)).toMatchObject({ outcome: 'changed' });
  expect(createdOf(bed.controller.database, run)).toMatchObject({ operator: 'ann', approvedBy: 'bob', strict: true });
  expect(stateOf(plan)).toMatchObject({ state: 'approved', settledBy: 'bob', run });
  expect(deeds()).toEqual(['ann plan', 'ann approvals.ask', 'bob approvals.approve', 'ann apply']);
});

test('nobody approves what they asked for', async () => {
  const request = await asked();
  await expect(approvals.approve(request, ann)).rejects.toMatchObject({ code: 'own_plan' });
  expect(stateOf(request.plan)).toMatchObject({ state: 'open' });
});

test('what has moved since is refused by name, nothing is applied, and the request is over', async () => {
  const first = await asked();
  await bed.controller.finished((await approvals.approve(first, bob)).run);
  bed.agent('b').alter('file:/etc/store');
  const request = await asked();
  bed.agent('a').alter('file:/etc/web');
  const before = bed.agent('b').executed.length;
  const { run } = await approvals.approve(request, bob);
  await bed.controller.finished(run);
  expect(stateOf(request.plan)).toMatchObject({
    state: 'moved',
    reason: expect.stringContaining('web@a is not as it was'),
  });
  expect(bed.agent('b').executed).toHaveLength(before);
  await expect(approvals.approve(request, bob)).rejects.toMatchObject({ code: 'not_open' });
});

test('two colleagues who approve at the same time begin one apply', async () => {
  const request = await asked();
  const both = await Promise.allSettled([approvals.approve(request, bob), approvals.approve(request, eve)]);
  expect(both.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected']);
  const [run] = both.flatMap((one) => (one.status === 'fulfilled' ? [one.value.run] : []));
  await bed.controller.finished(run as RunId);
  expect(bed.controller.database.all('SELECT id FROM run WHERE mode = ?', 'apply')).toHaveLength(1);
});

test('a request ends after a day', async () => {
  const request = await asked();
  const later = Date.now() + 24 * 3_600_000;
  jest.spyOn(Date, 'now').mockImplementation(() => later);
  expect(stateOf(request.plan)).toMatchObject({ state: 'expired' });
  await expect(approvals.approve(request, bob)).rejects.toMatchObject({
    code: 'not_open',
    message: expect.stringContaining('the request has expired'),
  });
  expect(approvals.list({ open: true, limit: 9 })).toEqual([]);
});

test('a plan is asked for once, and who refuses it says why', async () => {
  const { plan, digest } = await asked();
  await expect(approvals.ask({ plan }, bob)).rejects.toMatchObject({ code: 'asked_before' });
  expect(approvals.refuse({ plan, why: 'not before Monday' }, bob)).toMatchObject({
    ...{ state: 'refused', settledBy: 'bob', reason: 'not before Monday' },
  });
  await expect(approvals.approve({ plan, digest }, eve)).rejects.toThrow('bob has refused it');
});

test('only who asked withdraws a request', async () => {
  const { plan } = await asked();
  expect(() => approvals.withdraw({ plan }, bob)).toThrow('ann asked for this approval');
  expect(approvals.withdraw({ plan }, ann)).toMatchObject({ state: 'withdrawn' });
});

test('another digest than that of the plan, and somebody who may no longer apply, begin nothing', async () => {
  const request = await asked();
  const other = 'b'.repeat(64) as Sha256;
  await expect(approvals.approve({ ...request, digest: other }, bob)).rejects.toMatchObject({ code: 'moved' });
  gone = ['ann'];
  await expect(approvals.approve(request, bob)).rejects.toThrow('may not apply it any longer');
  expect(stateOf(request.plan)).toMatchObject({ state: 'open' });
});

test('it is known without asking hosts that one has left, that the site was applied, or that a later plan differs', async () => {
  const plan = await bed.controller.plan();
  expect(await plans.moved(plan)).toBeNull();
  bed.controller.hub.unlink('d' as HostName);
  expect(await plans.moved(plan)).toBe('d is away now');
  await expect(approvals.ask({ plan }, ann)).rejects.toMatchObject({ code: 'moved' });
  bed.controller.hub.link('d' as HostName);
  expect(await plans.moved(plan)).toBeNull();
  const run = await bed.controller.apply(plan);
  await bed.controller.finished(run);
  expect(await plans.moved(plan)).toMatch(/^ann has applied \w+@\w since, in run /);
  const quiet = await bed.controller.plan();
  bed.agent('b').alter('file:/etc/store');
  const later = await bed.controller.plan();
  expect(await plans.moved(quiet)).toBe(`store@b is not as it was, as plan ${later} found`);
  expect(all(await bed.controller.finished(later), 'planned')).toHaveLength(6);
});

test('who needs approvals plans alone, and applies with one', () => {
  const plan = '20261224-120000-abcde' as RunId;
  expect(() => refuseUnapproved(ann, { mode: 'plan', plan: null })).not.toThrow();
  expect(() => refuseUnapproved({ ...ann, approvedBy: 'bob' }, { mode: 'apply', plan })).not.toThrow();
  expect(() => refuseUnapproved(ann, { mode: 'apply', plan })).toThrow('only what a colleague has approved');
});
