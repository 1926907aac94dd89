import { type Condition, examine, examineOutlook } from './fleet.ts';

const NOW = Date.UTC(2026, 11, 24);
const HOUR = 3_600_000;
const host = (name: string, overrides: object = {}) => ({
  name,
  revoked: false,
  linked: true,
  lastSeen: NOW,
  ...overrides,
});
const failure = (mended: boolean) => ({
  count: 1,
  first: [{ run: '2', kind: 'apply', site: 'shop', finished: NOW - HOUR, mended }],
});
const findings = (overrides: object): readonly string[] =>
  examine({
    ...{ now: NOW, hosts: [host('a')], held: [], locks: [], drift: [], backedUp: NOW - HOUR, guards: [], stopped: [] },
    ...overrides,
  } as unknown as Condition).map(({ what, todo }) => `${what} → ${todo}`);

test('reports nothing if all is well, or if the backup status is not visible', () => {
  expect(findings({})).toEqual([]);
  expect(findings({ backedUp: undefined, failed: failure(true) })).toEqual([]);
  expect(findings({ hosts: [host('a', { linked: false, lastSeen: NOW - 60_000 })] })).toEqual([]);
});

test.each<[object, RegExp]>([
  [{ failed: failure(false) }, /^the apply of shop failed 60 min ago → controller runs show 2$/],
  [{ hosts: [host('a', { linked: false, lastSeen: NOW - 5 * HOUR })] }, /^offline: a \(5 h\) → /],
  [{ hosts: 'abcdefg'.split('').map((name) => host(name, { behind: true })) }, /release: a, b, c, d, e and 2 more → /],
  [{ hosts: [host('a', { health: 'failed' })] }, /^failed: a → /],
  [{ backedUp: null }, /^the controller has never been backed up → pass a file name to `controller data backup`/],
  [
    { locks: [{ name: 'redis/topology', holder: 'redis.move', run: '1', since: NOW - HOUR, open: false }] },
    /^redis.move ended 60 min ago with an unknown result, and still holds the lock redis\/topology/,
  ],
  [
    { stopped: ['a', 'b'].map((name) => ({ host: name, unit: 'cron.service', run: '1' })) },
    /^run 1 stopped cron.service on a, b, and it is still down → on the host: systemctl start cron.service;/,
  ],
  [
    { stopped: [{ host: 'a', unit: 'cron.service', run: '1', unknown: 'timed out' }] },
    /not be checked since \(timed out\)/,
  ],
  [{ drift: [{ site: 'shop', drifted: [{ host: 'a' }, { host: 'a' }] }] }, /^shop has drifted on a → /],
])('reports %j with advice', (condition, expected) => {
  expect(findings(condition)).toEqual([expect.stringMatching(expected)]);
});

test('reports unattended work only if it needs an operator', () => {
  const held = [true, false].map((needsOperator) => ({
    site: 'shop',
    cause: 'automatic',
    why: 'it removes data',
    since: NOW - HOUR,
    needsOperator,
  }));
  expect(findings({ held })).toEqual([
    expect.stringContaining('an automatic host change of shop has been blocked for 60 min: it removes data'),
  ]);
});

test('reports each start guard problem with its advice', () => {
  const content = 'etcd\tit must not start: no data\tReplace it.\nredis\tit is running, but blank\tMount it.\n';
  expect(findings({ guards: [{ is: 'value', host: 'a', rows: [{ content }] }] })).toEqual([
    'etcd on a: it must not start: no data → Replace it.',
    'redis on a: it is running, but blank → Mount it.',
  ]);
  expect(findings({ guards: [{ is: 'value', host: 'a', rows: [{ content: '\n' }] }] })).toEqual([]);
  expect(findings({ guards: [{ is: 'absent', host: 'a', reason: 'no such file' }] })).toEqual([]);
});

test('a connected host that does not reply is reported as unchecked', () => {
  const guards = [{ is: 'unreachable', host: 'a', reason: 'timed out' }];
  expect(findings({ guards })).toEqual([expect.stringMatching(/^could not check the start guards on a \(timed out\)/)]);
  expect(findings({ guards, hosts: [host('a', { linked: false })] })).toEqual([]);
});

test('warns about a host that has only just gone offline, and about credentials that expire soon', () => {
  const hosts = [60_000, HOUR].map((ago) => host(`off-${ago}`, { linked: false, lastSeen: NOW - ago }));
  const ending = [
    { is: 'token', name: 'ci', at: NOW + 5 * HOUR },
    { is: 'host', host: 'a', at: NOW - HOUR },
  ];
  expect(examineOutlook(hosts as never, ending as never, NOW).map(({ what }) => what)).toEqual([
    'offline: off-60000 (60 s)',
    'the token of ci expires in 5 h',
    'the certificate of a has expired, and has not been renewed',
  ]);
});
