import { isComparable, LIVE_SETTINGS_PROGRAM } from './live-settings.ts';
import { CQL } from './paths.ts';
import { FakeCassandraHost } from './testing/fake-host.ts';

test.each([
  ['3h', '10800000ms', '3h'],
  ['64MiB/s', '6.7108864E7B/s', '64MiB/s'],
  ['0', '0.0', '0'],
  ['8', '8.0', '8'],
  ['Stop', 'stop', 'Stop'],
  ['64MiB/s', '16MiB/s', '16MiB/s'],
  ['5s', '5ms', '5ms'],
  ['true', '', ''],
])('a setting that is declared as %j and reported as %j is printed as %j', (declared, reported, printed) => {
  using host = new FakeCassandraHost();
  host.program(CQL, `printf 'key\\t${reported}\\nundeclared\\t1\\n'`);
  expect(host.ran(['sh', '-s'], LIVE_SETTINGS_PROGRAM, [`key\t${declared}`]).stdout).toBe(`key\t${printed}\n`);
});

test('0 is compared only if it is a throughput', () => {
  expect(isComparable(['compaction_throughput_mb_per_sec', 0])).toBe(true);
  expect(isComparable(['memtable_flush_writers', 0])).toBe(false);
});
