import { join } from 'node:path';
import { jest } from '@jest/globals';
import { type Input, REVISION_OF_GUARDS, type RunId, type Sha256 } from '@rolecall/protocol';
import { planFor } from '../agents/hub/agent-compatibility.ts';
import type { HostPlanRequest } from '../contract/hub.ts';
import { bedForEach } from '../testing/bed.ts';
import { bundleCall } from '../testing/bundle-call.ts';
import { all } from '../testing/controller.ts';
import { recipe } from '../testing/database-bed.ts';
import { planDigest } from './state/plan-digest.ts';

type Request = Partial<Input<'runs.start'>>;

const bed = bedForEach();
const VERSIONS = { old: {}, setting: { setting: 'two' }, program: { program: 'new', setting: 'two' } };
const contents = new Map<string, Uint8Array>();
/** The programs that hosts have run. */
let ran: Set<string>;

beforeAll(async () => {
  const path = join(import.meta.dirname, '../testing/sites/probe-commands.ts');
  for (const [name, options] of Object.entries(VERSIONS))
    contents.set(name, await bundleCall(path, 'askingSite', options));
});

beforeEach(async () => {
  ran = new Set();
  for (const { behaviour } of bed.agents.values()) {
    behaviour.answer = (ask) => {
      if (ask.ask !== 'command') return { is: 'value', value: { active: 'active' } };
      ran.add(ask.argv.join(' '));
      return { is: 'value', value: { exitCode: 0, stdout: '', stderr: '' } };
    };
  }
  await bed.controller.finished(await bed.controller.apply(await bed.controller.plan({ bundle: await site('old') })));
  ran.clear();
});
afterEach(() => jest.restoreAllMocks());

const site = async (name: keyof typeof VERSIONS): Promise<Sha256> =>
  bed.controller.services.blobs.put(contents.get(name) ?? new Uint8Array());

const request = async (more: Request): Promise<Input<'runs.start'>> => ({
  ...{ mode: 'plan', intent: { is: 'converge' }, bundle: await site('old'), limit: null },
  ...{ plan: null, resumes: null, expects: null, simulate: false, ...more },
});

async function plan(more: Request, needsApproval = (_: Iterable<string>) => true) {
  const run = await bed.controller.runs.start(await request(more), 'eve', { needsApproval });
  const events = await bed.controller.finished(run);
  const unknown = all(events, 'planned').filter(({ changes }) => changes.some((change) => change.unknown));
  return { run, events, unknown: unknown.map(({ instance }) => instance).toSorted() };
}

/** Applies a plan as an approval does. */
async function approve({ run, events }: { run: RunId; events: Parameters<typeof planDigest>[0] }, more: Request) {
  const apply = await request({ ...more, mode: 'apply', plan: run, expects: planDigest(events) });
  return bed.controller.finished(await bed.controller.runs.start(apply, 'eve'));
}

test("an unapproved plan runs none of a site's new queries, and reports their results as unknown", async () => {
  const { events, unknown } = await plan({ bundle: await site('program') });
  expect([...ran].filter((program) => program.startsWith('new'))).toEqual([]);
  expect(unknown).toEqual([expect.stringMatching(/^app\b.*cache/), 'db@a', 'db@b', 'db@c']);
  expect(events.at(-1)).toMatchObject({ outcome: 'changed' });
});

test('an unapproved plan runs the queries that the applied version also runs', async () => {
  const { unknown } = await plan({ bundle: await site('setting') });
  expect(unknown).toEqual([]);
  expect([...ran].toSorted()).toEqual(['old cached', 'old done', 'old observe', 'old probe']);
});

test('after approval, the unknown parts are resolved and the cluster changes in its rollout order', async () => {
  const bundle = await site('program');
  const events = await approve(await plan({ bundle }), { bundle });
  expect(events.at(-1)).toMatchObject({ outcome: 'changed', fault: null });
  expect(
    all(events, 'assigned')
      .map(({ instance }) => instance)
      .filter((id) => id.startsWith('db@')),
  ).toEqual(['db@b', 'db@c', 'db@a']);
  expect([...ran]).toEqual(expect.arrayContaining(['new observe', 'new probe', 'new done', 'new cached']));
  expect((await plan({ bundle })).unknown).toEqual([]);
});

test("a recipe's plan runs only the queries of the applied site", async () => {
  const intent = recipe('decommission', { host: 'c' });
  await expect(plan({ intent, bundle: await site('program') })).rejects.toMatchObject({ code: 'unapproved' });
  await plan({ intent, bundle: await site('setting') });
  expect([...ran].filter((program) => /new|require/.test(program))).toEqual([]);
  const planned = await plan({ intent });
  expect(ran).toContain('old require');
  expect((await approve(planned, { intent })).at(-1)).toMatchObject({ outcome: 'changed' });
});

test('marks plans as unapproved on hosts that need approval, including patch plans', async () => {
  const sent = jest.spyOn(bed.controller.hub, 'plan');
  const restricted = () => sent.mock.calls.flatMap(([host, { unapproved }]) => (unapproved ? [host] : [])).toSorted();
  await plan({}, (hosts) => [...hosts].includes('d'));
  expect(restricted()).toEqual(['d']);
  sent.mockClear();
  await plan({ intent: { is: 'patch', only: 'all', reboot: 'needed', atOnce: 1, maxFailed: 1, ticket: null } });
  expect(restricted()).toEqual(['a', 'b', 'c', 'd']);
});

test('audits plans, including rejected ones', async () => {
  const { run } = await plan({});
  await expect(plan({ intent: recipe('decommission', { host: 'nobody' }) })).rejects.toThrow();
  expect(await bed.controller.services.audit.list(2)).toMatchObject([
    { operator: 'eve', verb: 'plan', subject: expect.stringContaining('refused') },
    { operator: 'eve', verb: 'plan', subject: `asking (run ${run})` },
  ]);
});

test('sends an old agent neither an unapproved plan nor fields that it does not support', async () => {
  const wanted = {
    instance: 'db@a',
    catalog: await site('old'),
    sealed: [],
    simulate: false,
  } as unknown as HostPlanRequest;
  const old = { host: 'a', revision: REVISION_OF_GUARDS - 1 };
  expect(() => planFor(old, { ...wanted, unapproved: true })).toThrow(/agent on a is too old/);
  expect(planFor(old, { ...wanted, applied: wanted.catalog })).toStrictEqual(wanted);
});
