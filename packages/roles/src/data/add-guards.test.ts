import { machineryOf } from '@rolecall/protocol/machinery';
import type { Declared } from '../declared.ts';
import { testRole } from '../evaluator/test-role.ts';
import { type DataSet, defineRole, directory, installStartGuards, parallel, service, unit } from '../index.ts';

const DATA = { name: 'db', unit: 'db.service', paths: ['/srv/db'] };
const COPIES = {
  timers: { 'db-copy': { argv: ['dump'], calendar: 'daily' } },
  directory: '/srv/copies',
  pattern: '*',
  keep: 1,
};
const CHECK = 'db has its data and may start';
const RECORD = 'record db in its start guard';
const GUARD = '/usr/local/sbin/rolecall-guard-db';
const start = (name = 'db') => service(name, { running: true });

function keysOf(data: unknown, resources: () => readonly Declared[]) {
  const role = defineRole({ name: 'db', data: () => data as DataSet, resources });
  return testRole((hosts) => role.on(hosts))
    .resources()
    .map(({ key }) => key);
}

test.each<[string, object, () => Declared[], string[]]>([
  [
    'by default',
    {},
    () => [directory('/srv/db'), start(), start('web')],
    [CHECK, '/srv/db', GUARD, 'check the data of db with its new start guard', 'db', RECORD, 'web'],
  ],
  [
    'at a marker',
    {},
    () => [installStartGuards(), directory('/srv/db'), start()],
    [GUARD, CHECK, '/srv/db', 'db', RECORD],
  ],
  ['if the marker is too late', {}, () => [start(), installStartGuards()], [GUARD, CHECK, 'db', RECORD]],
  ['without a service', {}, () => [installStartGuards(), start('web')], [GUARD, CHECK, 'web', RECORD]],
  ['in a parallel group', {}, () => [...parallel([start('web'), start()])], [CHECK, GUARD, 'web', 'db', RECORD]],
  ['without the check', { checkInPlan: false }, () => [start()], [GUARD, 'db', RECORD]],
])('the guard surrounds the start %s', (_, options, resources, expected) => {
  const keys = keysOf({ ...DATA, ...options }, resources);
  expect(keys.filter((key) => [CHECK, ...expected].includes(key))).toEqual(expected);
});

test("the guard's units and service are next to the role's own", () => {
  const keys = keysOf(DATA, () => [unit('db.service', { content: '' }), start()]).join();
  expect(keys).toContain('db.service,db.service.d/start-guard.conf,rolecall-guard-db.service');
  expect(keys).toContain('rolecall-guard-db,db,');
});

test('each data set gets a guard and a data program', () => {
  const keys = keysOf([DATA, { ...DATA, name: 'log', paths: ['/srv/log'] }], () => [start()]);
  expect(keys.filter((key) => key.startsWith('/usr/local/sbin/'))).toHaveLength(4);
});

test('local copies get their report and their timer after the service', () => {
  const keys = keysOf({ ...DATA, localCopies: COPIES }, () => [start()]);
  expect(keys.slice(-2)).toEqual(['/var/lib/rolecall-backups/db.local', 'db-copy']);
});

test('plans recognize what is generated as machinery, except for the reset, the check and the timer', () => {
  const role = defineRole({
    name: 'db',
    data: () => ({ ...DATA, localCopies: COPIES }) as DataSet,
    resources: () => [start()],
  });
  const resources = testRole((hosts) => role.on(hosts)).resources();
  expect(resources.filter((resource) => machineryOf(resource) === undefined).map(({ key }) => key)).toEqual([
    CHECK,
    'reset the start guard of db',
    'db',
    'db-copy',
  ]);
});

test('a host without data gets no guard', () => {
  expect(keysOf(null, () => [installStartGuards(), start()])).toEqual(['db']);
});

test.each([
  [undefined, '`data` must return'],
  [{ ...DATA, counts: ['wc'] }, 'unknown property `counts`'],
  [{ ...DATA, count: 'wc -l' }, '`count` must be an array'],
  [{ ...DATA, unit: 'database.service' }, 'has no service for database.service'],
  [{ ...DATA, localCopies: { ...COPIES, keep: 0 } }, '`localCopies.keep`'],
  [{ ...DATA, localCopies: { ...COPIES, list: ['ls'] } }, 'Unrecognized keys'],
  [['db', 'log'].map((name) => ({ ...DATA, name, localCopies: COPIES })), 'only one data set'],
])('rejects %j', (data, message) => {
  expect(() => keysOf(data, () => [start()])).toThrow(message);
});
