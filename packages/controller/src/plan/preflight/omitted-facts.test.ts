import { omittedFacts } from './omitted-facts.ts';
import type { Subject } from './subject.ts';

const NEEDS = {
  os: ['debian 12'],
  swap: 'off',
  packages: { redis: '7' },
  disk: { path: '/srv', size: 1, solid: true },
};
const WANTS = { mode: 'production', clockSpreadMs: 100 };
const COMPLETE = {
  facts: { os: {}, mem: {}, time: {}, hostname: 'a', net: {}, mounts: [], disks: [] },
  packages: { redis: '7' },
};
const ALL =
  'operating system, swap, package versions, time service, host name, network interfaces, file system, disk type';

test.each([
  ['an empty file', NEEDS, WANTS, { facts: {} }, ALL],
  ['a complete file', NEEDS, WANTS, COMPLETE, ''],
  ['a site without requirements', {}, {}, { facts: { net: {} } }, ''],
])('lists the omitted facts for %s', (_, needs, wants, a, omitted) => {
  const subject = {
    site: { hosts: { a: {} }, wants: { sizes: {}, ...wants } },
    uses: [{ use: 'db', role: { needs }, hosts: ['a'] }],
    measured: { hosts: { a } },
  } as unknown as Subject;
  expect(
    omittedFacts(subject)
      .map(({ what }) => what)
      .join(', '),
  ).toBe(omitted);
});
