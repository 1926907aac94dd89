import { commit } from '../../packages/controller/src/store/core/commit.ts';
import { defineStatement } from '../../packages/controller/src/store/core/statements.ts';
import type { Transaction } from '../../packages/controller/src/store/core/transaction.ts';
import { until } from '../fleet/harness/fleet.ts';
import type { LiveFleet } from './live-fleet.ts';
import { call, deploy, failOn, finished, planVersion, succeed } from './sample-fleet.ts';

const DAY_MS = 86_400_000;

const ageRunsByADay = defineStatement(({ query }: Transaction) =>
  query
    .updateTable('run')
    .set((eb) => ({ started: eb('started', '-', DAY_MS), finished: eb('finished', '-', DAY_MS) })),
);

/** Adds two weeks of deployments, for the charts. */
export async function addHistory(fleet: LiveFleet): Promise<void> {
  for (const [day, count] of [1, 3, 2, 0, 0, 2, 4, 1, 3, 2, 0, 1, 3].entries()) {
    for (let i = 0; i < count; i++) await finished(fleet, await deploy(fleet, `1.${day + 1}${i}`));
    await fleet.live.inStore((database) => commit(database, ageRunsByADay()));
  }
}

async function importAdvisories(fleet: LiveFleet): Promise<void> {
  const systems = await call(fleet, 'query', { where: '*', select: ['os.id', 'os.version'] });
  const releases = [...new Set(systems.map(({ values }) => `${values['os.id']}:${values['os.version']}`))];
  const modified = Date.now();
  const advisory = (id: string, name: string, ...end: object[]) => ({
    ...{ id, modified, cves: [id] },
    affected: releases.map((release) => ({ release, name, ranges: [[{ introduced: '0' }, ...end]], versions: [] })),
  });
  await call(fleet, 'advisories.import', {
    advisories: [advisory('CVE-2099-0001', 'openssl', { fixed: '3.0.15-1' }), advisory('CVE-2099-0002', 'curl')],
    completes: Object.fromEntries(releases.map((release) => [release, { modified, count: 2 }])),
  });
}

/** Gives every page something to show, and returns the paths of the pages by name. */
export async function samplePages(fleet: LiveFleet): Promise<Readonly<Record<string, string>>> {
  await importAdvisories(fleet);
  await succeed(fleet, 'backup', 'database', '-y');
  const task = { is: 'backup', use: 'database', given: {} };
  await call(fleet, 'schedules.set', {
    name: 'yearly',
    cron: '30 2 1 7 *',
    timeZone: 'UTC',
    task,
    missed: 'run',
    overlap: 'skip',
  });
  await succeed(fleet, 'windows', 'freeze', 'sale', '--from', '2099-11-25T00:00', '--until', '2099-11-30T08:00');
  const failure = failOn(fleet, 'web-2');
  const { run: failed } = await finished(fleet, await deploy(fleet, '9.0'));
  failure[Symbol.dispose]();
  fleet.host('api-1').agent.alter('file:/etc/api.conf');
  await finished(fleet, (await call(fleet, 'sites.check', { site: 'shop' })).run);
  const running = await deploy(fleet, '9.1', { limit: 'web-1,web-3,web-4', rollout: { manualGate: true } });
  await until(
    'the canary has changed',
    async () => (await call(fleet, 'runs.summary', { run: running })).results.length > 0,
  );
  const plan = await planVersion(fleet, '9.2', { limit: 'web-3,web-4' });
  fleet.host('worker-1').cut();
  const lists = [
    'changes',
    'runs',
    'hosts',
    'sites',
    'vulnerabilities',
    'runbooks',
    'schedules',
    'backups',
    'terminal',
    'admin',
  ];
  const tabs = ['software', 'services', 'users', 'unmanaged', 'timeline', 'facts'];
  return {
    dashboard: '/?by=label.tier',
    ...Object.fromEntries(lists.map((name) => [name, `/${name}`])),
    ...Object.fromEntries(tabs.map((tab) => [`host-${tab}`, `/hosts/web-2?tab=${tab}`])),
    ...Object.fromEntries(
      ['sessions', 'enrollment', 'secrets', 'artifacts', 'audit'].map((tab) => [`admin-${tab}`, `/admin/${tab}`]),
    ),
    host: '/hosts/api-1',
    site: '/sites/shop',
    deploy: `/sites/shop/deploy?from=${running}`,
    plan: `/plans/${plan.run}`,
    run: `/runs/${running}`,
    'failed-run': `/runs/${failed}`,
    vulnerability: '/vulnerabilities/CVE-2099-0001',
    patch: '/patch?where=web-2',
  };
}
