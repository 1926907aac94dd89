import { parsePs } from './usage.ts';

test.each([
  ['S+    51200   1:02.50\n', { cpuMs: 62_500, sleeping: true, residentBytes: 50 * 1024 * 1024 }],
  ['I      1   0:00.07\n', { cpuMs: 70, sleeping: true, residentBytes: 1024 }],
  ['R 2 01:00:03\n', { cpuMs: 3_603_000, sleeping: false, residentBytes: 2048 }],
  ['', undefined],
])('parses the output %j of ps', (line, usage) => {
  expect(parsePs(line)).toEqual(usage);
});
