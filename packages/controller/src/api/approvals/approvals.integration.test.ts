import { jest } from '@jest/globals';
import type { HostName, RunId, Sha256 } from '@rolecall/protocol';
import { refuseUnapproved } from '../../auth/operators/needs-approval.ts';
import type { Caller } from '../../contract/handler.ts';
import { createdOf } from '../../store/runs/runs.ts';
import { bedForEach } from '../../testing/bed.ts';
import { all } from '../../testing/controller.ts';
import { Plans } from '../sites/plans.ts';
import { Approvals } from './approvals.ts';

const bed = bedForEach();
const as = (operator: string): Caller => ({ operator, access: 'operate', signal: new AbortController().signal });
const [ann, bob, eve] = ['ann', 'bob', 'eve'].map(as) as [Caller, Caller, Caller];
let approvals: Approvals;
let plans: Plans;
let revoked: string[];
beforeEach(() => {
  const { database, hub, runs } = bed.controller;
  revoked = [];
  plans = new Plans(database, hub);
  approvals = new Approvals({
    database,
    plans,
    mayApply: async (name) => !revoked.includes(name),
    start: async (request, { operator, approvedBy }) => ({ run: await runs.start(request, operator, { approvedBy }) }),
  });
});
afterEach(() => jest.restoreAllMocks());

const requestApproval = async (why?: string): Promise<{ readonly plan: RunId; readonly digest: Sha256 }> => {
  const { plan, digest } = await approvals.ask({ plan: await bed.controller.plan(), ...(why && { why }) }, ann);
  return { plan, digest };
};
const stateOf = async (plan: RunId) => (await approvals.list({ plan, open: false, limit: 1 }))[0];
const auditEntries = async () =>
  (await bed.controller.services.audit.list(10)).reverse().map(({ operator, verb }) => `${operator} ${verb}`);

test('applies an approved plan and records both operators in the run and the audit log', async () => {
  const { plan, digest } = await requestApproval('the port moves tonight');
  expect(await approvals.list({ open: true, limit: 9 })).toMatchObject([
    { plan, operator: 'ann', why: 'the port moves tonight', hosts: 4, state: 'open', run: null },
  ]);
  const { run } = await approvals.approve({ plan, digest }, bob);
  const events = await bed.controller.finished(run);
  expect(events.at(-1)).toMatchObject({ outcome: 'changed' });
  expect(await createdOf(bed.controller.database, run)).toMatchObject({
    operator: 'ann',
    approvedBy: 'bob',
    strict: true,
  });
  expect(await stateOf(plan)).toMatchObject({ state: 'approved', settledBy: 'bob', run });
  expect(await auditEntries()).toEqual(['ann plan', 'ann approvals.ask', 'bob approvals.approve', 'ann apply']);
});

test('rejects approval by the requester', async () => {
  const request = await requestApproval();
  await expect(approvals.approve(request, ann)).rejects.toMatchObject({ code: 'own_plan' });
  expect(await stateOf(request.plan)).toMatchObject({ state: 'open' });
});

test('applies nothing and closes the request if a host has changed since the plan', async () => {
  const first = await requestApproval();
  await bed.controller.finished((await approvals.approve(first, bob)).run);
  bed.agent('b').alter('file:/etc/store');
  const request = await requestApproval();
  bed.agent('a').alter('file:/etc/web');
  const before = bed.agent('b').executed.length;
  const { run } = await approvals.approve(request, bob);
  await bed.controller.finished(run);
  expect(await stateOf(request.plan)).toMatchObject({
    state: 'moved',
    reason: expect.stringContaining('web@a changed after planning'),
  });
  expect(bed.agent('b').executed).toHaveLength(before);
  await expect(approvals.approve(request, bob)).rejects.toMatchObject({ code: 'not_open' });
});

test('starts only one apply when two operators approve concurrently', async () => {
  const request = await requestApproval();
  const both = await Promise.allSettled([approvals.approve(request, bob), approvals.approve(request, eve)]);
  expect(both.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected']);
  const [run] = both.flatMap((result) => (result.status === 'fulfilled' ? [result.value.run] : []));
  await bed.controller.finished(run as RunId);
  expect(await bed.controller.database.all('SELECT id FROM run WHERE mode = ?', 'apply')).toHaveLength(1);
});

test('expires a request after a day', async () => {
  const request = await requestApproval();
  const later = Date.now() + 24 * 3_600_000;
  jest.spyOn(Date, 'now').mockImplementation(() => later);
  expect(await stateOf(request.plan)).toMatchObject({ state: 'expired' });
  await expect(approvals.approve(request, bob)).rejects.toMatchObject({
    code: 'not_open',
    message: expect.stringContaining('the request has expired'),
  });
  expect(await approvals.list({ open: true, limit: 9 })).toEqual([]);
});

test('rejects a second request for the same plan, and records the reason for a refusal', async () => {
  const { plan, digest } = await requestApproval();
  await expect(approvals.ask({ plan }, bob)).rejects.toMatchObject({ code: 'asked_before' });
  expect(await approvals.refuse({ plan, why: 'not before Monday' }, bob)).toMatchObject({
    ...{ state: 'refused', settledBy: 'bob', reason: 'not before Monday' },
  });
  await expect(approvals.approve({ plan, digest }, eve)).rejects.toThrow('bob has refused it');
});

test('lets only the requester withdraw a request', async () => {
  const { plan } = await requestApproval();
  await expect(async () => approvals.withdraw({ plan }, bob)).rejects.toThrow('only the requester, ann, can withdraw');
  expect(await approvals.withdraw({ plan }, ann)).toMatchObject({ state: 'withdrawn' });
});

test('rejects approval if the digest differs or the requester may no longer apply', async () => {
  const request = await requestApproval();
  const other = 'b'.repeat(64) as Sha256;
  await expect(approvals.approve({ ...request, digest: other }, bob)).rejects.toMatchObject({ code: 'moved' });
  revoked = ['ann'];
  await expect(approvals.approve(request, bob)).rejects.toThrow('is no longer allowed to apply this plan');
  expect(await stateOf(request.plan)).toMatchObject({ state: 'open' });
});

test('detects a stale plan without querying hosts: host offline, site applied, or later plan differs', async () => {
  const plan = await bed.controller.plan();
  expect(await plans.moved(plan)).toBeNull();
  bed.controller.hub.unlink('d' as HostName);
  expect(await plans.moved(plan)).toBe('d is now offline');
  await expect(approvals.ask({ plan }, ann)).rejects.toMatchObject({ code: 'moved' });
  await bed.controller.hub.link('d' as HostName);
  expect(await plans.moved(plan)).toBeNull();
  const run = await bed.controller.apply(plan);
  await bed.controller.finished(run);
  expect(await plans.moved(plan)).toMatch(/^ann has since applied \w+@\w in run /);
  const quiet = await bed.controller.plan();
  bed.agent('b').alter('file:/etc/store');
  const later = await bed.controller.plan();
  expect(await plans.moved(quiet)).toBe(`plan ${later} found that store@b has changed`);
  expect(all(await bed.controller.finished(later), 'planned')).toHaveLength(6);
});

test('an operator who needs approval can plan freely but needs it to apply', () => {
  const plan = '20261224-120000-abcde' as RunId;
  expect(() => refuseUnapproved(ann, { mode: 'plan', plan: null })).not.toThrow();
  expect(() => refuseUnapproved({ ...ann, approvedBy: 'bob' }, { mode: 'apply', plan })).not.toThrow();
  expect(() => refuseUnapproved(ann, { mode: 'apply', plan })).toThrow(
    'can only apply plans approved by another operator',
  );
});
