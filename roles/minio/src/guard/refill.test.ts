import type { Pool } from '../pools.ts';
import { decideRefills } from './refill.ts';

const pool = { hosts: ['m-1', 'm-2', 'm-3'], drives: ['/1', '/2'], setSize: 6 };
const GOOD = 'current current';

/** Takes the conditions of each host's drives. Hosts beyond the list do not respond. */
function refills(hosts: readonly string[], options: object = {}, pools: readonly Pool[] = [pool], unit = {}) {
  const conditions = Object.fromEntries(
    hosts.map((drives, index) => [`m-${index + 1}`, { is: 'value' as const, value: drives.split(' ') }]),
  );
  const defaults = { parity: 3, isFormed: true, allowDataLoss: false };
  return Object.keys(decideRefills({ conditions, startedPools: {}, unit }, pools, { ...defaults, ...options }));
}

test('lets members refill drives that the parity covers', () => {
  expect(refills(['blank stale', 'healing current', GOOD])).toEqual(['m-1', 'm-2']);
});

test('counts the drives of a running server, which needs no permission to start', () => {
  const unit = { 'm-1': { is: 'value', value: 'active' }, 'm-2': { is: 'value', value: 'activating' } };
  expect(refills(['healing healing', 'blank current', GOOD], {}, [pool], unit)).toEqual(['m-2']);
  expect(() => refills(['healing healing', 'blank blank', GOOD], {}, [pool], unit)).toThrow('4 drives');
});

test('adds up blank, stale and healing drives, unless the site gives the objects up', () => {
  const hosts = ['blank stale', 'healing current', 'current stale'];
  expect(() => refills(hosts)).toThrow(/^4 drives of one erasure set .*\(on m-1, m-2, m-3\).*allowDataLoss/);
  expect(refills(hosts, { allowDataLoss: true })).toEqual(pool.hosts);
});

test('does not vouch for the drives of a host that did not respond', () => {
  expect(refills(['blank blank', GOOD])).toEqual([]);
});

test('counts each erasure set separately', () => {
  const check = (second: string) => () => refills(['blank current', second], { parity: 1 }, [{ ...pool, setSize: 3 }]);
  expect(check('unreadable blank')).not.toThrow();
  expect(check('blank current')).toThrow(/^2 drives of one erasure set .*\(on m-1, m-2\)/);
});

test('expects blank drives in a new cluster, but not in an adopted cluster', () => {
  expect(refills(['blank blank', 'blank blank', 'blank blank'], { isFormed: false })).toEqual([]);
  expect(() => refills(['blank blank', 'blank blank', GOOD], { isFormed: false })).toThrow('4 drives');
});
