import { decide } from './decide.ts';
import { params } from './params.ts';

const decision = (given: object, wasApplied: boolean, ...lines: readonly string[]) =>
  decide(params.parse(given), { name: 'db-1', address: '10.0.0.1' } as never, wasApplied, {
    is: 'value',
    value: lines.map((line) => line.split(' ')),
  });
const HAND_MADE = ['server /srv/mysql 3307', 'address 127.0.0.1'];

test('a hand-made server keeps its data directory and port, and is not tuned', () => {
  expect(decision({}, false, ...HAND_MADE, 'has-data')).toMatchObject({
    data: '/srv/mysql',
    port: 3307,
    isOurs: false,
    isTuned: false,
    isLost: false,
  });
  expect(() => decision({ data: '/var/lib/mysql' }, false, ...HAND_MADE)).toThrow('has the data directory /srv/mysql');
});

test('an empty data directory is only initialized for a new server, or with `replace`', () => {
  expect(decision({}, false).isLost).toBe(false);
  expect(decision({}, true).isLost).toBe(true);
  expect(decision({}, false, ...HAND_MADE).isLost).toBe(true);
  expect(decision({ replace: ['db-1'] }, true).isLost).toBe(false);
});

test("the package's empty server on a reinstalled system does not pass for the data", () => {
  const packaged = [...HAND_MADE, 'has-data', 'unused'];
  expect(decision({}, true, ...packaged).isLost).toBe(true);
  expect(decision({}, false, ...packaged).isLost).toBe(false);
  expect(decision({ replace: ['db-1'] }, true, ...packaged).isLost).toBe(false);
});

test('refuses an empty server that a package upgrade created next to the old data', () => {
  expect(() => decision({}, true, 'server /var/lib/mariadb 3306', 'has-data', 'left-behind')).toThrow(
    '/var/lib/mysql has databases',
  );
});
