import type { Grant, Sha256, Tag } from '@rolecall/protocol';
import { until } from '../fleet/harness/fleet.ts';
import { Environments, planRequest, STAGING } from './environments.ts';

const GRANT: Grant = {
  ...{ access: 'operate', where: STAGING },
  ...{ secrets: ['staging/*'], certificates: ['*.staging.example.net', '10.1.0.0/16'] },
};

let fleet: Environments;
let staging: string;
let borrowing: Sha256;
let now = Date.now();

beforeAll(async () => {
  fleet = await Environments.open({ now: () => now });
  staging = await fleet.token('stage', GRANT);
  for (const name of ['staging/password', 'prod/password']) {
    await fleet.call('secrets.set', { name, value: btoa(`the value of ${name}`) });
  }
  borrowing = await fleet.upload('borrowing');
});
afterAll(() => fleet?.close());

const only = (use: string) => ({ tags: [use as Tag] });
const secretNames = async (token?: string) => (await fleet.call('secrets.list', {}, token)).map(({ name }) => name);

async function secretsSent(): Promise<readonly string[]> {
  const messages = (await fleet.takeMessages())['staging-1'];
  return [
    ...new Set(messages.flatMap((message) => ('sealed' in message ? message.sealed.map(({ name }) => name) : []))),
  ];
}

describe('secrets', () => {
  test('a patch by an admin does not deliver secrets outside the grant to code that the operator applied', async () => {
    const bundle = await fleet.upload('draining');
    await fleet.apply(bundle, staging);
    const intent = { is: 'patch', only: 'all', reboot: 'always', atOnce: 1, maxFailed: 1, ticket: null } as const;
    await expect(fleet.apply(bundle, undefined, { intent, limit: 'staging-1' })).rejects.toThrow(
      'stage is not allowed to use the secret prod/password on staging-1',
    );
    expect(await secretsSent()).toEqual([]);
  });

  test.each([
    ['prod-secret', 'prod/password'],
    ['prod-new-secret', 'prod/future'],
  ])('a site cannot receive or generate a secret outside the grant (%s)', async (use, name) => {
    await expect(fleet.plan(borrowing, staging, only(use))).rejects.toThrow(
      `stage is not allowed to use the secret ${name} on staging-1 (an admin can allow it with \`controller tokens update stage --secrets`,
    );
    expect(await secretsSent()).toEqual([]);
    expect(await secretNames()).toEqual(['prod/password', 'staging/password']);
  });

  test('a host-limited grant has no secrets until an admin adds them', async () => {
    const token = await fleet.token('older', { access: 'operate', where: STAGING });
    expect(await secretNames(token)).toEqual([]);
    await expect(fleet.plan(borrowing, token, only('own-secret'))).rejects.toThrow('is not allowed to use the secret');
    await fleet.call('tokens.update', { name: 'older', grants: [GRANT] });
    await fleet.plan(borrowing, token, only('own-secret'));
    expect(await secretsSent()).toEqual(['staging/password']);
    expect(await secretNames(token)).toEqual(['staging/password']);
  });

  test('a second grant that needs approval adds no secrets on hosts where the operator is root', async () => {
    const token = await fleet.token('both', GRANT, { access: 'operate', approval: true });
    await expect(fleet.plan(borrowing, token, only('prod-secret'))).rejects.toThrow('is not allowed to use the secret');
  });

  test('a host keeps the applied version of a secret but does not get a newer one', async () => {
    const token = await fleet.token('upgraded', { access: 'operate', where: STAGING });
    await fleet.apply(borrowing, undefined, only('own-secret'));
    await fleet.plan(borrowing, token, only('own-secret'));
    await fleet.call('secrets.set', { name: 'staging/password', value: btoa('a rotated value') });
    await expect(fleet.plan(borrowing, token, only('own-secret'))).rejects.toThrow('is not allowed to use the secret');
  });

  test("the limits stay when an admin repeats the operator's plan", async () => {
    const plan = await fleet.plan(borrowing, staging, only('own-secret'));
    const { run } = await fleet.call('plans.again', { plan });
    expect((await fleet.events(run))[0]).toMatchObject({ operator: 'admin', scopes: [{ operator: 'stage' }] });
  });

  test("an operator cannot apply an admin's plan that delivers another secret", async () => {
    const plan = await fleet.plan(borrowing, undefined, only('prod-secret'));
    await fleet.takeMessages();
    const applying = fleet.run(planRequest(borrowing, { mode: 'apply', plan }), staging);
    await expect(applying).rejects.toThrow('is not allowed to use the secret prod/password');
    expect(await secretsSent()).toEqual([]);
  });
});

describe('certificates', () => {
  test("a site gets its hosts' own names and those of the grant", async () => {
    const plan = await fleet.plan(borrowing, staging, only('own-names'));
    const { changes } = await fleet.call('plans.show', { plan, from: 0 });
    expect(changes.map(({ change }) => change.key)).toEqual(['/own-names']);
  });

  test.each([
    ['prod-name', 'www.example.net'],
    ['prod-wildcard', '*.example.net'],
    ['prod-host', 'prod-1'],
    ['prod-address', '10.0.0.2'],
  ])('other names are refused (%s)', async (use, name) => {
    await expect(fleet.plan(borrowing, staging, only(use))).rejects.toThrow(
      `is not allowed to get a certificate for ${name} on`,
    );
  });

  test('an invalid address range is refused when the token is created', async () => {
    await expect(fleet.token('typo', { ...GRANT, certificates: ['10.1.0.0/40'] })).rejects.toThrow(
      'invalid address range',
    );
  });
});

describe('facts and labels', () => {
  test('a site that reads the facts of another host fails, unless the operator may view that host', async () => {
    const bundle = await fleet.upload('neighbour');
    await expect(fleet.plan(bundle, staging, { limit: 'staging-1' })).rejects.toThrow(
      'the site needs the facts of prod-1, which the operator may not view',
    );
    const token = await fleet.token('viewing', GRANT, { access: 'view', where: 'host = prod-1' });
    const plan = await fleet.plan(bundle, token, { limit: 'staging-1' });
    expect(JSON.stringify(await fleet.events(plan, token))).toContain('+prod-1,staging-1');
  });

  test('applying part of a shared site does not change the labels or create the secrets of other hosts', async () => {
    await fleet.apply(await fleet.upload('shared'), staging, { limit: 'staging-1' });
    const [production] = await fleet.call('hosts.list', { where: 'host = prod-1' });
    expect(production?.labels).toEqual({ env: 'production' });
    expect(await secretNames()).not.toContain('prod/billing');
  });
});

describe('a role with jobs that also runs on another host', () => {
  const apply = async (parameters: Record<string, string>) =>
    fleet.apply(await fleet.upload('shared-job', parameters), staging, { limit: 'staging-1' });
  const assigned = async () =>
    (await fleet.takeMessages())['staging-1'].flatMap((message) =>
      message.type === 'apply' ? message.assignment : [],
    );

  beforeAll(async () => fleet.apply(await fleet.upload('shared-job')));
  beforeEach(() => fleet.takeMessages());

  test('can be applied while its jobs are done', async () => {
    await apply({ text: '2' });
    expect(await assigned()).toEqual([expect.stringContaining('shop@staging-1')]);
  });

  test('is refused if a job has a new key', async () => {
    await expect(apply({ text: '3', schema: '2' })).rejects.toThrow('stage may not run jobs of shop');
    expect(await assigned()).toEqual([]);
  });

  test('does not run a job whose probe no longer passes', async () => {
    fleet.hosts['staging-1'].agent.behaviour.answer = () => ({
      is: 'value',
      value: { exitCode: 1, stdout: '', stderr: '' },
    });
    await expect(apply({ text: '2' })).rejects.toThrow('stage may not run jobs of shop');
    expect((await assigned()).filter((id) => id.includes('index'))).toEqual([]);
  });

  test("does not run that job when the controller repairs the operator's version", async () => {
    fleet.hosts['staging-1'].agent.alter('file:/etc/shop');
    const nightly = { name: 'nightly', cron: '0 0 * * *', timeZone: 'UTC', missed: 'run', overlap: 'skip' };
    now = (await fleet.call('schedules.set', { ...nightly, task: { is: 'drift' } })).next;
    await until('the schedule has run', async () => (await fleet.call('schedules.list', {}))[0]?.last !== undefined);
    expect(await assigned()).toEqual([expect.stringContaining('shop@staging-1')]);
  });
});

test('a limited operator sees only the copied files that they sent', async () => {
  const send = (digit: string, token?: string) =>
    fleet.call('artifacts.begin', { sha256: digit.repeat(64), size: 1, name: 'cp', version: null }, token);
  const seenBy = async (token?: string) =>
    (await fleet.call('artifacts.list', {}, token)).uploads.map(({ sha256 }) => sha256[0]).sort();
  await send('a');
  await send('b', staging);
  expect([await seenBy(), await seenBy(staging)]).toEqual([['a', 'b'], ['b']]);
});

test('a member outside the scope is not called offline', async () => {
  const token = await fleet.token('watching', GRANT, { access: 'view' });
  await expect(fleet.plan(await fleet.upload('shared-cluster'), token, { limit: 'staging-1' })).rejects.toThrow(
    "cannot bootstrap db: prod-1 is outside the operator's scope",
  );
  const plan = await fleet.plan(await fleet.upload('shared-job'), token, { limit: 'staging-1' });
  expect(JSON.stringify(await fleet.events(plan))).not.toContain('offline');
});
