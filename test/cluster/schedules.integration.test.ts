import { TestPostgres } from '../../packages/controller/src/store/testing/postgres.ts';
import { Environments } from '../access/environments.ts';
import { until } from '../fleet/harness/fleet.ts';

test('a schedule fires once across a takeover during its run and the repeated hour', async () => {
  await using cleanup = new AsyncDisposableStack();
  const postgres = cleanup.adopt(await TestPostgres.open(), (server) => server.close());
  let time = '2027-10-31T00:00Z';
  const options = { database: await postgres.createDatabase(), takeoverMs: 120_000, now: () => Date.parse(time) };
  const fleet = cleanup.adopt(await Environments.open(options), (opened) => opened.close());
  const standby = cleanup.adopt(fleet.controller.sibling(), (opened) => opened.close());
  await standby.start();
  await fleet.call('hosts.revoke', { host: 'prod-spare' });
  await fleet.apply(await fleet.upload('scheduled'));
  const settings = { name: 'nightly', cron: '30 2 * * *', timeZone: 'Europe/Berlin', missed: 'run', overlap: 'queue' };
  await fleet.call('schedules.set', { ...settings, task: { is: 'runbook', use: 'report', given: {} } });
  const applies = { limit: 10, mode: 'apply', operator: 'schedule:nightly' };
  time = '2027-10-31T00:30Z';
  await until('the runbook has started', async () => (await fleet.call('runs.list', applies)).length > 0);
  const run = (await fleet.call('runs.list', applies))[0]?.run;

  await fleet.controller.stop();
  time = '2027-10-31T01:30Z';
  await until('the standby leads', async () => Boolean(await standby.call('status', {})));
  for (const host of Object.values(fleet.hosts)) await host.link(standby);
  await until('the step is confirmed', async () =>
    Boolean(await standby.call('runbooks.confirm', { run, step: 'report.runbook-go@-' })),
  );
  const stored = async () => (await standby.call<{ last?: unknown; active?: unknown }[]>('schedules.list', {}))[0];
  await until('the result is stored', async () => (await stored())?.last !== undefined);

  expect(await stored()).toMatchObject({ next: Date.parse('2027-11-01T01:30Z'), last: { run, outcome: 'changed' } });
  expect((await stored())?.active).toBeUndefined();
  expect(await standby.call('runs.list', applies)).toHaveLength(1);
});
