import { join } from 'node:path';
import type { HostName, Input, RunEvent, Tag } from '@rolecall/protocol';
import { heldLocks } from '../store/runs/locks.ts';
import { bedForEach } from '../testing/bed.ts';
import { bundleCall } from '../testing/bundle-call.ts';
import { all, outcomes, PACE, until } from '../testing/controller.ts';
import type { InterruptionSite } from '../testing/sites/interruptions.ts';

type Request = Partial<Input<'runs.start'>>;

const bed = bedForEach({ pace: { ...PACE, patience: { othersMs: 50, lastMs: 50 }, proofMs: 300 } });
const SITE = join(import.meta.dirname, '../testing/sites/interruptions.ts');
const MEMBERS = ['a', 'b', 'c'];
const OTHER_SITE: InterruptionSite = { name: 'system', members: [], tuned: MEMBERS, how: 'reboot' };
const ONLY_TUNING = { tags: ['tuning' as Tag] };

const bundles = new Map<string, Uint8Array>();
let steps: string[];
/** Hosts whose own probe fails, and hosts whose cluster probe fails. */
let down: Set<string>;
let degraded: Set<string>;
let afterStop: (host: string) => void;

async function plan(site: InterruptionSite, request: Request = {}) {
  const key = JSON.stringify(site);
  const content = bundles.get(key) ?? (await bundleCall(SITE, 'interruptionSite', site));
  bundles.set(key, content);
  steps = [];
  return bed.controller.plan({ bundle: await bed.controller.services.blobs.put(content), ...request });
}

const start = async (site: InterruptionSite, request?: Request) => bed.controller.apply(await plan(site, request));
const apply = async (site: InterruptionSite, request?: Request) => bed.controller.finished(await start(site, request));
const inTurn = (...hosts: string[]) => hosts.flatMap((host) => [`drain ${host}`, `stop ${host}`, `undrain ${host}`]);
const notesIn = (events: readonly RunEvent[]) =>
  all(events, 'noted')
    .map(({ note }) => note)
    .join('\n');
const outcomeOf = (events: readonly RunEvent[]) => all(events, 'finished')[0]?.outcome;

beforeEach(() => {
  down = new Set();
  degraded = new Set();
  afterStop = (host) => down.delete(host);
  for (const [host, { behaviour }] of bed.agents) {
    behaviour.answer = (ask) =>
      ask.ask === 'tcp' && (ask.port === 1 ? down : degraded).has(host)
        ? { is: 'absent', reason: 'connection refused' }
        : { is: 'value', value: { connectMs: 1 } };
    behaviour.changed = ({ kind, key }) => {
      if (kind === 'file') return;
      const step = key.match(/(un)?drain$/)?.[0] ?? 'stop';
      steps.push(`${step} ${host}`);
      if (step === 'stop') afterStop(host);
    };
  }
});

describe('with a running cluster', () => {
  beforeEach(() => apply({}));

  test("an offline host is gated if its change may trigger another role's service", async () => {
    await bed.controller.hub.unlink('c' as HostName);
    const events = await bed.controller.finished(await plan({ ...OTHER_SITE, how: 'file' }));
    expect(all(events, 'interrupts')).toMatchObject([{ instance: 'tuning@c', clusters: [{ use: 'db' }] }]);
  });

  test.each(['reboot', 'service', 'command'] as const)(
    "another role's %s drains one member at a time, the primary last",
    async (how) => {
      const events = await apply({ how }, ONLY_TUNING);
      expect(steps).toEqual(inTurn('b', 'c', 'a'));
      expect(notesIn(events)).toContain('can stop members of db, so they are checked and drained first');
      expect(outcomeOf(events)).toBe('changed');
    },
  );

  test.each([
    ['continues', [], inTurn('b', 'c', 'a')],
    ['stops if it does not rejoin', ['b'], inTurn('b')],
  ])(
    'undrains a member that its drain stopped and nothing restarted, then %s',
    async (_name, broken: string[], expected) => {
      afterStop = (host) => broken.includes(host) && degraded.add(host);
      for (const [host, { behaviour }] of bed.agents) {
        const record = behaviour.changed;
        behaviour.changed = (change) => {
          record?.(change);
          if (steps.at(-1) === `drain ${host}`) down.add(host);
          if (steps.at(-1) === `undrain ${host}`) down.delete(host);
        };
      }
      const events = await apply({ how: 'command' }, ONLY_TUNING);
      expect(steps).toEqual(expected);
      expect(outcomes(events)['tuning@b']).toBe(broken.length === 0 ? 'changed' : 'failed');
    },
  );

  test('a rollback takes turns too', async () => {
    const run = await start({ how: 'service' }, ONLY_TUNING);
    await bed.controller.finished(run);
    await apply({ how: 'service' }, { intent: { is: 'undo', run } });
    expect(steps).toEqual(inTurn('b', 'c', 'a'));
  });

  test("reboots never overlap with the cluster's own restarts", async () => {
    await apply({ how: 'reboot', version: 2 });
    const stopped = steps.filter((step) => step.startsWith('stop')).map((step) => step.slice(-1));
    expect(stopped).toHaveLength(6);
    expect(steps).toEqual(inTurn(...stopped));
  });

  test("another site holds the cluster's lock, and continues in turn after a controller restart", async () => {
    const release = bed.agent('b').hold();
    const run = await start(OTHER_SITE);
    await until(async () => (await heldLocks(bed.controller.database)).length > 0, 'the lock is taken');
    expect(await heldLocks(bed.controller.database)).toMatchObject([{ name: 'cluster:db:maintenance', scope: 'data' }]);
    await bed.end();
    await bed.open();
    release();
    expect(outcomeOf(await bed.controller.finished(run))).toBe('changed');
    expect(steps).toEqual(inTurn('b', 'c', 'a'));
  });

  test.each([
    ['is offline', () => bed.controller.hub.unlink('c' as HostName)],
    ['is unhealthy', () => down.add('c')],
    ['fails its cluster check', () => degraded.add('c')],
  ])('needs --allow-downtime while a member outside --limit %s', async (reason, takeDown) => {
    await takeDown();
    const events = await apply(OTHER_SITE, { limit: 'a,b' });
    expect(steps).toEqual([]);
    expect(notesIn(events)).toContain(`warning: db@c ${reason}`);
    expect(all(events, 'ended')[0]?.fault?.message).toContain(`db cannot spare a member, because db@c ${reason}`);

    await apply(OTHER_SITE, { limit: 'a,b', allowDowntime: true });
    expect(steps).toEqual(inTurn('b', 'a'));
  });

  test('stops at a member that does not rejoin, and its next apply undrains it', async () => {
    afterStop = (host) => degraded.add(host);
    const events = await apply(OTHER_SITE, { allowDowntime: true });
    expect(outcomes(events)).toEqual({ 'tuning@a': 'skipped', 'tuning@b': 'failed', 'tuning@c': 'skipped' });
    expect(steps).toEqual(['drain b', 'stop b']);

    degraded.clear();
    await apply({});
    expect(steps).toEqual(['undrain b']);
  });

  test('reboots the host whose member is down first, without draining it', async () => {
    down.add('c');
    await apply(OTHER_SITE);
    expect(steps).toEqual(['stop c', ...inTurn('b', 'a')]);
  });

  test('repairs a cluster that only recovers once every host has the change', async () => {
    down = new Set(MEMBERS);
    afterStop = () => steps.length === MEMBERS.length && down.clear();
    expect(outcomeOf(await apply(OTHER_SITE))).toBe('changed');
    expect(steps).toEqual(['stop b', 'stop c', 'stop a']);
  });

  test('refuses a role whose hosts must change together, unless downtime is allowed', async () => {
    const site = { ...OTHER_SITE, together: true };
    const [refused] = all(await bed.controller.finished(await plan(site)), 'finished');
    expect(refused?.fault?.message).toContain('can stop members of db of site data all at once');
    expect(outcomeOf(await apply(site, { allowDowntime: true }))).toBe('changed');
  });

  test('refuses a command that reboots more hosts than the cluster can spare', async () => {
    const [refused] = all(await bed.controller.finished(await plan({ how: 'shutdown' })), 'finished');
    expect(refused?.fault?.message).toContain('can return before its host reboots');
    expect(outcomeOf(await apply({ how: 'shutdown' }, { limit: 'b' }))).toBe('changed');
  });

  test('refuses a job that restarts a member while another is down', async () => {
    down.add('c');
    const [refused] = all(await bed.controller.finished(await plan({ how: 'job' })), 'finished');
    expect(refused?.fault?.message).toContain('can stop members of db, but db@c is unhealthy');
  });

  test('warns about a job that restarts a member', async () => {
    expect(notesIn(await bed.controller.finished(await plan({ how: 'job' })))).toContain('neither checks nor drains');
  });
});

test('takes down as many members at once as the cluster allows', async () => {
  await apply({ maxUnavailable: 2 });
  const events = await apply(OTHER_SITE);
  const beforeFirstEnd = events.slice(
    0,
    events.findIndex(({ event }) => event === 'ended'),
  );
  expect(new Set(all(beforeFirstEnd, 'assigned').map(({ instance }) => instance))).toEqual(
    new Set(['tuning@b', 'tuning@c']),
  );
  expect(outcomeOf(events)).toBe('changed');
});

test('does not hold back a first apply', async () => {
  const events = await apply({ how: 'reboot' });
  const noUnit = 'warning: the service db does not exist on a,b,c, and nothing before it installs it';
  expect([outcomeOf(events), notesIn(events), all(events, 'interrupts')]).toEqual(['changed', noUnit, []]);
});

test('does not hold back the host of a single member', async () => {
  await apply({ members: ['a'] });
  await apply(OTHER_SITE, { limit: 'a' });
  expect(steps).toEqual(['stop a']);
});
