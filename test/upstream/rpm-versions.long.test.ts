import { runOrThrow } from '@rolecall/lab/command';
import { compareRpmVersions } from '@rolecall/protocol/rpm-version';
import * as fc from 'fast-check';
import { ensurePackages } from '../lab/requirements.ts';

const COMPARE = '%{lua: for line in io.lines() do print(rpm.vercmp(line:match("(.+) (.+)")) .. " ") end}';

const segment = fc.constantFrom(
  ...'0 00 1 01 2 9 10 99999999999999999998 99999999999999999999 a b Z rc el . . _ + ~ ^'.split(' '),
);
const part = fc.array(segment, { minLength: 1, maxLength: 4 }).map((segments) => segments.join(''));
const epoch = fc.constantFrom('', '', '', '0:', '1:', '10:');
const version = fc
  .tuple(epoch, part, fc.option(part))
  .map(([prefix, main, release]) => `${prefix}${main}${release === null ? '' : `-${release}`}`);
/** Unrelated versions nearly always differ in their first segment, so most pairs share a prefix. */
const pair = fc.oneof(
  fc.tuple(version, version),
  fc.tuple(version, part).map(([start, end]) => [start, start + end] as const),
  fc.tuple(version, part, part).map(([start, left, right]) => [start + left, start + right] as const),
  fc.tuple(part, part).map(([main, release]) => [`${main}-${release}`, main] as const),
);

test('10,000 generated pairs of versions compare as in rpm', async () => {
  await ensurePackages({ rpm: 'rpm' });
  const pairs = await fc.sample(pair, { numRuns: 10_000 });
  const output = await runOrThrow(['rpm', '--eval', COMPARE], { input: pairs.map(([a, b]) => `${a} ${b}\n`).join('') });
  const orders = output.trim().split(' ').map(Number);
  expect(orders).toHaveLength(10_000);
  expect(new Set(orders)).toEqual(new Set([-1, 0, 1]));
  expect(pairs.filter(([a, b], index) => compareRpmVersions(a, b) !== orders[index])).toEqual([]);
});
