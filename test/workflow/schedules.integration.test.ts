import { Environments } from '../access/environments.ts';
import { until } from '../fleet/harness/fleet.ts';

let fleet: Environments;
let now = Date.parse('2027-10-31T00:00Z');
let ticks = 0;

beforeAll(async () => {
  fleet = await Environments.open({
    now: () => {
      ticks++;
      return now;
    },
  });
  await fleet.call('hosts.revoke', { host: 'prod-spare' });
  await fleet.apply(await fleet.upload('scheduled'));
});
afterAll(() => fleet?.close());

const applies = () => fleet.call('runs.list', { limit: 10, mode: 'apply', operator: 'schedule:nightly' });
const stored = async () => (await fleet.call('schedules.list', {}))[0];

async function setClock(time: string): Promise<void> {
  now = Date.parse(time);
  const before = ticks;
  await until('the scheduler has seen the time', async () => ticks > before + 1);
}

test('scheduling a backup reports an option that its recipe ignores', async () => {
  const settings = { name: 'dump', cron: '0 0 1 1 *', timeZone: 'UTC', missed: 'skip', overlap: 'skip' };
  const set = (given: object) =>
    fleet.call('schedules.set', { ...settings, task: { is: 'backup', use: 'ledger', given } });
  await expect(set({ to: '/mnt' })).rejects.toThrow('no other destination');
  expect(await stored()).toBeUndefined();
  expect(await set({ levle: '1' })).toMatchObject({ warnings: [expect.stringContaining('did not read --with levle')] });
  expect(await set({ level: '1' })).not.toHaveProperty('warnings');
  await fleet.call('schedules.remove', { name: 'dump' });
});

test('a schedule fires once across a restart during its run and the repeated hour', async () => {
  const settings = { name: 'nightly', cron: '30 2 * * *', timeZone: 'Europe/Berlin', missed: 'run', overlap: 'queue' };
  await expect(
    fleet.call('schedules.set', { ...settings, task: { is: 'backup', use: 'report', given: {} } }),
  ).rejects.toThrow('no backup recipe');
  await fleet.call('schedules.set', { ...settings, task: { is: 'runbook', use: 'report', given: {} } });
  await setClock('2027-10-31T00:30Z');
  await until('the runbook has started', async () => (await applies()).length > 0);
  const run = (await applies())[0]?.run;

  await fleet.controller.stop();
  await fleet.controller.start();
  for (const host of Object.values(fleet.hosts)) await host.link();
  await setClock('2027-10-31T01:30Z');
  await until('the step is confirmed', async () =>
    Boolean(await fleet.call('runbooks.confirm', { run, step: 'report.runbook-go@-' })),
  );
  await until('the result is stored', async () => (await stored())?.last !== undefined);

  expect(await stored()).toMatchObject({ next: Date.parse('2027-11-01T01:30Z'), last: { run, outcome: 'changed' } });
  expect([(await stored())?.active, (await applies()).length]).toEqual([undefined, 1]);
});

test('a secret that only a runbook delivered counts as seen, and is reported if it cannot be rotated', async () => {
  expect(await fleet.call('rotations.seenBy', { host: 'staging-1' })).toEqual({ names: [], recordedSince: null });
  expect((await fleet.call('rotations.seenBy', { host: 'prod-1' })).names).toEqual(['report/token']);
  await until('the rotation has stopped', async () => (await fleet.call('rotations.list', {}))[0]?.error !== undefined);
  expect(await fleet.call('secrets.list', {})).toMatchObject([{ name: 'report/token', version: 1 }]);
});
