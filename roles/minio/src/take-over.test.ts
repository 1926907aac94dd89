import type { Answers } from '@rolecall/roles';
import type { DrivePosition, Found } from './found.ts';
import { params } from './params.ts';

import { poolsOf } from './pools.ts';
import { checkOldHosts, findReplaced } from './replacement.ts';
import { takeOver } from './take-over.ts';

const names = ['m-1', 'm-2', 'm-3'];
const peers = names.map((name, index) => ({ name, address: `10.0.0.${index + 1}`, labels: {}, facts: {} }));
const program = { version: '1', sha256: 'a'.repeat(64) };
const desired = (more: object = {}) => ({
  ...params.omit({ root: true }).parse({ release: program, client: program, parity: 3, ...more }),
  root: { user: 'u', password: 'p' } as never,
});
const answersFor = <T>(...values: readonly (T | undefined)[]): Answers<T> =>
  Object.fromEntries(
    names.map((name, index) => {
      const value = values[index];
      return [name, value === undefined ? { is: 'absent', reason: 'not there' } : { is: 'value', value }];
    }),
  );
const place = (position: number, more: Partial<DrivePosition> = {}): DrivePosition => ({
  position,
  drives: 6,
  setSize: 6,
  ...more,
});
const places = answersFor(place(0), place(1), place(2));
const none = { found: answersFor<Found>(), place: answersFor<DrivePosition>(), pools: answersFor<never>() };
const adopt = (before: object, more: object = {}) => {
  const given = desired(more);
  return takeOver(peers, { ...none, ...before }, poolsOf(given, peers), given);
};
const rests: Found = { runs: [], rests: ['minio.service'] };
const runs = (unit: string): Found => ({ runs: [{ unit, drives: ['/srv/1'] }], rests: [] });

describe('an unmanaged MinIO', () => {
  test('is adopted if it is stopped and the site lists its drives in order', () => {
    expect(adopt({ found: answersFor(rests, rests, rests), place: places })).toEqual(names);
    expect(adopt({ place: places }, { parity: undefined })).toEqual(names);
  });

  test('is not found on empty hosts or where this role ran before', () => {
    expect(adopt({})).toEqual([]);
    expect(adopt({ place: places, pools: answersFor([], [], []) })).toEqual([]);
  });

  test.each<[string, object, RegExp, object?]>([
    [
      'that runs',
      { found: answersFor(runs('minio.service')), place: places },
      /m-1 runs a MinIO .* on \/srv\/1\. .*systemctl stop minio/,
    ],
    [
      'that runs in a container',
      { found: answersFor(runs('docker-1.scope')) },
      /as docker-1\.scope .*beside: \['docker-1\.scope'\]/,
    ],
    [
      'whose data directory is not in the site',
      { found: answersFor(rests) },
      /m-1 has a stopped MinIO \(minio\.service\) .* not on the drives declared in the site/,
    ],
    ['with more drives', { place: answersFor(place(0, { drives: 12 })) }, /has 12 drives, but the site declares 6/],
    ['with other sets', { place: answersFor(place(0, { setSize: 3 })) }, /set setSize: 3/],
    [
      'whose hosts are in a different order',
      { place: answersFor(place(1), place(0), place(2)) },
      /set pools: \[\{ hosts: \['m-2', 'm-1', 'm-3'\] \}\]/,
    ],
    [
      'whose drives are listed per host',
      { place: answersFor(place(0), place(2), place(4)) },
      /does not support that drive order/,
    ],
    [
      'whose parity is not specified',
      { found: answersFor(rests), place: places },
      /parity: 3, or the value from/,
      { parity: undefined },
    ],
  ])('%s is rejected with instructions', (_, before, message, more = {}) => {
    expect(() => adopt(before, more)).toThrow(message);
  });

  test("is left alone if listed in `beside`, unless it uses the role's unit", () => {
    expect(adopt({ found: answersFor(runs('docker-1.scope')) }, { beside: ['docker-1.scope'] })).toEqual([]);
    expect(() => adopt({ found: answersFor(runs('minio.service')) }, { beside: ['minio.service'] })).toThrow(
      'm-1 runs',
    );
  });
});

describe('a server in `replaces`', () => {
  const unit = 'old.service';
  const running: Found = { runs: [{ unit, drives: ['http://m-{1...3}:9000/srv/{01...02}'] }], rests: [] };
  const at = (release: string) => ({ oldReleases: answersFor(...names.map(() => ({ [unit]: release }))) });
  const replace = (before: object, more: object = {}) => {
    const given = desired({ replaces: [unit], drives: ['/srv/01', '/srv/02'], tls: false, ...more });
    const answers = {
      found: answersFor(running, running, running),
      place: places,
      ...at('RELEASE.2023-07-07T07-13-57Z'),
    };
    return findReplaced(peers, { ...answers, ...before }, poolsOf(given, peers), given, false);
  };

  test('is stopped where it still runs, so that an interrupted take-over can continue', () => {
    expect(replace({ found: answersFor(undefined, running, running) })).toEqual({ 'm-2': [unit], 'm-3': [unit] });
  });

  test.each<[string, object, object, RegExp]>([
    ['is too old', at('RELEASE.2020-10-28T08-16-50Z'), {}, /servers to RELEASE.2022-10-24T.*add MINIO_CI_CD=1/],
    ['has no release', at('DEVELOPMENT.GOGET'), {}, /cannot tell which MinIO release/],
    ['is newer than the site', at('2025-10-15'), { release: { ...program, version: '2025-01-20' } }, /downgrade/],
    ['has its drives in another order', {}, { drives: ['/srv/02', '/srv/01'] }, /drives: \['.srv.01', '.srv.02'\]/],
    ['has another port', {}, { port: 9001 }, /set port: 9000/],
    ['is stopped', { found: answersFor({ runs: [], rests: [unit] }) }, {}, /start it first/],
    ['cannot be inspected', { found: { 'm-1': { is: 'unknown' } } }, {}, /needs all hosts online/],
    ['has no data on one host', { place: answersFor(place(0), place(1)) }, {}, /m-3 has no MinIO data/],
  ])('is refused if it %s', (_, before, more, message) => {
    expect(() => replace(before, more)).toThrow(message);
  });
});

describe("the hosts in an old server's endpoints", () => {
  const check = (drives: readonly string[], hosts = peers) => {
    const given = desired({ replaces: ['old.service'], drives: ['/a', '/b'] });
    const found = answersFor<Found>({ runs: [{ unit: 'old.service', drives }], rests: [] });
    return () => checkOldHosts(hosts, { found }, poolsOf(given, hosts), given);
  };
  const on = (first: string, second = first) => [`http://${first}:9000/a`, `http://${second}:9000/b`];

  test("may be the site's addresses, names, or absent on a single server", () => {
    expect(check(on('10.0.0.{1...3}'))).not.toThrow();
    expect(check(on('s3-{1...3}.example.net'))).not.toThrow();
    expect(check(['/a', '/b'], peers.slice(0, 1))).not.toThrow();
  });

  test('must be on the same network as in the site', () => {
    expect(check(on('10.9.0.{1...3}'))).toThrow("set address: '10.9.0.1' for m-1 (now 10.0.0.1), address: '10.9.0.2'");
    expect(check(on('[fd00::{1...3}]'))).toThrow("address: 'fd00::3' for m-3");
  });

  test('must have the same order for each drive', () => {
    const drives = ['x:1/a', 'y:1/a', 'z:1/a', 'y:1/b', 'z:1/b', 'x:1/b'].map((drive) => `http://${drive}`);
    expect(check(drives)).toThrow('same order for each drive');
  });
});
