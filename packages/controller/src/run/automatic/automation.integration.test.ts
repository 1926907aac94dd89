import { jest } from '@jest/globals';
import type { HostName, Tag } from '@rolecall/protocol';
import { runHandlers } from '../../api/runs/handlers.ts';
import type { Caller } from '../../contract/handler.ts';
import { appliedOn } from '../../store/applied/applied.ts';
import { commit } from '../../store/core/commit.ts';
import { findHost, revokeHost } from '../../store/hosts/hosts.ts';
import { heldWork } from '../../store/records.ts';
import { listRuns } from '../../store/runs/runs.ts';
import { bedForEach } from '../../testing/bed.ts';
import { Elastic, WEB } from '../../testing/elastic.ts';
import { createDriftCheck } from '../applied/drift-check.ts';
import { Automation } from './automation.ts';

const HOUR = 3_600_000;
const bed = bedForEach();
const site = new Elastic(bed);

let automation: Automation;
let reasons: string[];
let skippedMs: number;
let afterDriftCheck: (() => unknown) | undefined;

const backends = () => site.read('a', '/etc/balancer')?.replace(/ 10\..*/, '');
const runCount = async () => (await listRuns(bed.controller.database, 1_000)).length;
const isRevoked = (host: string) => findHost(bed.controller.database, host)?.revoked;
const unlink = (...hosts: readonly string[]) => {
  for (const host of hosts) bed.controller.hub.unlink(host as HostName);
};

async function passAfter(ms: number): Promise<void> {
  skippedMs += ms;
  await automation.pass();
}

async function expectIdle(): Promise<void> {
  const before = await runCount();
  await passAfter(HOUR);
  expect(await runCount()).toBe(before);
}

beforeEach(async () => {
  const now = Date.now;
  skippedMs = 0;
  jest.spyOn(Date, 'now').mockImplementation(() => now() + skippedMs);
  const { services, runs } = bed.controller;
  const deps = { planning: runs.planning, methods: runHandlers(services, runs), signal: new AbortController().signal };
  reasons = [];
  afterDriftCheck = undefined;
  const checkDrift = async (name: string, caller: Caller) => {
    const run = await runs.launch(await createDriftCheck(services, name, caller));
    if (afterDriftCheck) await bed.controller.finished(run).then(afterDriftCheck);
    return run;
  };
  automation = new Automation({ ...deps, checkDrift }, (notice) => reasons.push('why' in notice ? notice.why : ''));
  await site.enroll('b');
  await site.apply(1);
});

afterEach(() => {
  jest.restoreAllMocks();
});

describe('a new host', () => {
  test('gets the applied version, and joins the back ends', async () => {
    await site.apply(2);
    await site.versions.plan(await site.of(3));
    await site.enroll('c');
    await automation.pass();
    expect([reasons, backends(), site.read('c', '/etc/web')]).toEqual([[], 'b c', '2']);
    await expectIdle();
    expect((await site.apply(2)).outcome).toBe('ok');
  });

  test.each([
    ['its token is not marked', WEB, false],
    ['its group has not opted in', { env: 'manual', tier: 'web' }, true],
    ['no use selects it', { env: 'production' }, true],
  ])('is left alone if %s', async (_, labels, automatic) => {
    await site.enroll('c', labels, automatic);
    await expectIdle();
    expect(reasons).toEqual([]);
  });

  test('never becomes a member of a role with state', async () => {
    await site.enroll('c', { ...WEB, stores: 'yes' });
    await site.enroll('d');
    await automation.pass();
    await expectIdle();
    expect([backends(), bed.agent('c').executed]).toEqual(['b d', []]);
    expect(new Set(reasons)).toEqual(new Set(['c was not added, because db has state. Apply the site to add it']));
  });

  test('waits while the hosts that would be applied have changes of their own', async () => {
    bed.agent('b').alter('file:/etc/web');
    await site.enroll('c');
    await automation.pass();
    await passAfter(HOUR);
    expect([backends(), reasons]).toEqual(['b', [expect.stringContaining('web@b is not up to date')]]);
    expect(await heldWork.list(bed.controller.database)).toMatchObject([{ cause: 'automatic', needsOperator: true }]);
    await site.apply(1, { limit: 'b' });
    await passAfter(HOUR);
    expect([backends(), await heldWork.list(bed.controller.database)]).toEqual(['b c', []]);
  });

  test('does not get the version of a canary', async () => {
    await site.apply(2, { limit: 'b' });
    await site.enroll('c');
    await automation.pass();
    expect([site.read('b', '/etc/web'), site.read('c', '/etc/web'), backends()]).toEqual(['2', '1', 'b c']);
  });

  test('waits if a version was applied to only some roles', async () => {
    await site.apply(2, { tags: ['web' as Tag] });
    await site.enroll('c');
    await expectIdle();
    expect(reasons).toEqual([expect.stringContaining('web@b has another version')]);
  });

  test('does not bring back a site that was destroyed', async () => {
    await site.apply(1, { intent: { is: 'destroy' }, limit: 'b' });
    await expectIdle();
    expect([site.read('b', '/etc/web'), reasons]).toEqual([undefined, [expect.stringContaining('destroyed roles')]]);
  });

  test('gets the version that a rollback has restored', async () => {
    await site.versions.rollback((await site.apply(2)).run);
    await site.apply(3, { limit: 'b' });
    await site.enroll('c');
    await automation.pass();
    expect([site.read('c', '/etc/web'), reasons]).toEqual(['1', []]);
  });

  test('cannot claim the name of a host that the site lists', async () => {
    await site.enroll('a');
    await expectIdle();
  });

  test('keeps a rollback from leaving it behind', async () => {
    const { run } = await site.apply(2);
    await site.enroll('c');
    await automation.pass();
    await expect(site.versions.rollback(run)).rejects.toThrow(`c joined after run ${run}`);
  });

  test("joins next to the new hosts of another operator's version", async () => {
    for (const host of ['c', 'd'])
      await site.apply(1, { limit: `a,${host}` }, site.versions.limitedTo(`host = a or host = ${host}`));
    await site.enroll('c');
    await site.enroll('d');
    await automation.pass();
    // Each pass is one version's turn. The later ones only record the new members for the earlier hosts.
    for (let round = 0; round < 4; round++) {
      await automation.pass();
      expect(backends()).toBe('b c d');
    }
    await expectIdle();
  });

  test('does not get the version of an operator whose access does not cover it', async () => {
    await site.apply(2, { limit: 'b' }, site.versions.limitedTo('host = b'));
    await site.enroll('c');
    await automation.pass();
    expect([site.read('b', '/etc/web'), site.read('c', '/etc/web'), backends()]).toEqual(['2', '1', 'b c']);
  });

  test('that keeps failing is skipped, and the others join', async () => {
    bed.agent('c').behaviour.fault = () => ({ code: 'command_failed', message: 'no space left' });
    await site.enroll('c');
    await site.enroll('d');
    for (let round = 0; round < 4; round++) await passAfter(HOUR);
    expect([backends(), reasons]).toEqual(['b d', expect.arrayContaining([expect.stringContaining('c has failed 3')])]);
    await expectIdle();
  });

  test('reaches a load balancer that was offline, once it returns', async () => {
    unlink('a');
    await site.enroll('c');
    await automation.pass();
    await expectIdle();
    await bed.controller.hub.link('a' as HostName);
    await automation.pass();
    expect([reasons, backends()]).toEqual([[], 'b c']);
  });
});

describe('a host that is gone', () => {
  beforeEach(async () => {
    for (const host of ['b', 'c', 'd']) await site.enroll(host, WEB, true, HOUR);
    await automation.pass();
  });

  test('leaves the back ends when it expires', async () => {
    unlink('c');
    await passAfter(HOUR / 2);
    expect([backends(), isRevoked('c')]).toEqual(['b c d', false]);
    await passAfter(HOUR);
    expect([reasons, backends(), isRevoked('c')]).toEqual([[], 'b d', true]);
    expect(await appliedOn(bed.controller.database, 'c')).toEqual([]);
    await expectIdle();
  });

  test('does not expire while no version could take it out of the back ends', async () => {
    await site.apply(1, { intent: { is: 'destroy' }, limit: 'b' });
    await site.apply(1, { limit: 'b' });
    unlink('c');
    await expectIdle();
    expect([isRevoked('c'), reasons]).toEqual([false, [expect.stringContaining('c cannot expire')]]);
  });

  test('leaves them when it is revoked', async () => {
    await commit(bed.controller.database, revokeHost('c' as HostName));
    unlink('c');
    await automation.pass();
    expect([reasons, backends()]).toEqual([[], 'b d']);
    await expectIdle();
  });

  test('does not cause drift to be overwritten, whether it expires or is revoked', async () => {
    bed.agent('a').alter('file:/etc/balancer');
    const before = bed.agent('a').executed.length;
    unlink('c');
    for (let round = 0; round < 2; round++) await passAfter(HOUR);
    expect(isRevoked('c')).toBe(false);
    await commit(bed.controller.database, revokeHost('c' as HostName));
    await passAfter(HOUR);
    expect([bed.agent('a').executed.length, reasons.at(-1)]).toEqual([before, expect.stringContaining('has drifted')]);
  });

  test.each([
    ['the secret balancer/key', () => bed.controller.services.secrets.set('balancer/key', 'another value')],
    ['facts', () => site.changeFacts('a', { mounts: [{ path: '/', device: 'a', type: 'xfs', options: '', size: 1 }] })],
    [
      'the checkout /srv/pages',
      () => {
        // Like a moved branch, this shows in the plan but not in the drift check.
        afterDriftCheck = () => bed.agent('a').alter('git:/srv/pages');
      },
    ],
  ])('does not carry a change of %s to a dependent when it is revoked', async (what, change) => {
    const revoke = async (host: string) => {
      await commit(bed.controller.database, revokeHost(host as HostName));
      unlink(host);
      await automation.pass();
    };
    await site.apply(9);
    await site.changeFacts('a', { hostname: 'unused' });
    await revoke('d');
    await change();
    await revoke('c');
    expect([backends(), reasons]).toEqual(['b c', [expect.stringContaining(what)]]);
  });

  test('gets time to reconnect when an outage ends', async () => {
    unlink('b', 'c', 'd');
    await passAfter(2 * HOUR);
    await bed.controller.hub.link('b' as HostName);
    await passAfter(HOUR / 2);
    expect(['c', 'd'].map(isRevoked)).toEqual([false, false]);
  });

  test('does not expire while it has a role with state', async () => {
    await site.enroll('c', { ...WEB, stores: 'yes' }, true, HOUR);
    await site.apply(1);
    unlink('c');
    await expectIdle();
    expect([isRevoked('c'), reasons]).toEqual([false, [expect.stringContaining('db@c has state')]]);
  });

  test('does not expire with most of the others, until an operator confirms it', async () => {
    unlink('b', 'c', 'd');
    await expectIdle();
    expect([isRevoked('c'), reasons]).toEqual([false, [expect.stringContaining('controller hosts expire')]]);
    expect(await automation.confirmExpiry(['a', 'c'] as HostName[], 'ann')).toEqual({
      expired: ['c'],
      due: ['b', 'd'],
    });
    expect(['a', 'b', 'c'].map(isRevoked)).toEqual([false, false, true]);
  });
});
