import { Difference } from '@rolecall/protocol';
import { applyPatch } from 'diff';
import * as fc from 'fast-check';
import { type KnownKind, kinds } from '../kinds.ts';
import { providers } from '../providers.ts';
import { compare } from './compare.ts';

const scalar = fc.oneof(fc.string(), fc.integer(), fc.boolean(), fc.array(fc.string(), { maxLength: 4 }));
const name = fc.stringMatching(/^[a-z]{1,8}$/).filter((word) => !Object.hasOwn(Object.prototype, word));
const state = fc.dictionary(
  name,
  fc.oneof(scalar, fc.dictionary(fc.stringMatching(/^[a-z]{1,4}( [a-z]{1,4})?$/), scalar)),
  {
    noNullPrototype: true,
  },
);
const text = fc
  .array(fc.constantFrom('one', 'two', 'three', '', ' four'), { maxLength: 40 })
  .chain((lines) => fc.constantFrom('', '\n').map((end) => lines.join('\n') + (lines.length > 0 ? end : '')));

test('finds no differences in an identical state', async () => {
  await fc.assert(
    fc.property(state, (want) => expect(compare(want, { is: 'present', state: structuredClone(want) })).toEqual([])),
  );
});

test('ignores extra properties in the observed state', async () => {
  await fc.assert(
    fc.property(state, state, (want, extra) =>
      expect(compare(want, { is: 'present', state: { ...extra, ...want } })).toEqual([]),
    ),
  );
});

/** Applies the differences to a state. */
function applied(found: object, differences: readonly Difference[]): object {
  const result: Record<string, unknown> = structuredClone(found) as Record<string, unknown>;
  for (const difference of differences) {
    if (difference.how !== 'value') throw new Error('only values are looked for here');
    const dot = difference.property.indexOf('.');
    if (dot === -1) {
      result[difference.property] = difference.to;
      continue;
    }
    const [table, key] = [difference.property.slice(0, dot), difference.property.slice(dot + 1)];
    const previous = result[table];
    const isTable = typeof previous === 'object' && previous !== null && !Array.isArray(previous);
    result[table] = { ...(isTable ? previous : {}), [key]: difference.to };
  }
  return result;
}

test('finds no differences once they have been applied', async () => {
  await fc.assert(
    fc.property(state, state, (want, found) => {
      const after = applied(found, compare(want, { is: 'present', state: found }));
      expect(compare(want, { is: 'present', state: after })).toEqual([]);
    }),
  );
});

test('produces a text diff that turns the observed text into the desired text', async () => {
  await fc.assert(
    fc.property(text, text, (from, to) => {
      const [difference, ...extra] = compare(
        { content: to },
        { is: 'present', state: { content: from } },
        { textProperties: ['content'] },
      );
      expect(extra).toEqual([]);
      if (difference === undefined) return expect(from).toBe(to);
      expect(difference).toMatchObject({ how: 'text', property: 'content', cut: false });
      return expect(applyPatch(from, difference.how === 'text' ? `--- a\n+++ b\n${difference.diff}\n` : '')).toBe(to);
    }),
  );
});

test('never includes a secret value in a difference', async () => {
  const secret = 'canary-7f3a';
  const around = fc.tuple(fc.string(), fc.string()).map(([before, after]) => before + secret + after);
  const withSecret = fc.oneof(
    around,
    around.map((value) => [value]),
    around.map((value) => ({ key: value })),
  );
  await fc.assert(
    fc.property(fc.option(withSecret), fc.option(withSecret), fc.boolean(), (from, to, isText) => {
      const differences = compare(
        { property: to ?? 'plain' },
        { is: 'present', state: { property: from ?? 'other' } },
        { textProperties: isText ? ['property'] : [], hide: [secret, ''] },
      );
      expect(JSON.stringify(differences)).not.toContain(secret);
    }),
  );
});

test('hides all text if the parameters contained a secret', () => {
  const found = { is: 'present', state: { content: 'old password', mode: '0644' } } as const;
  const options = { textProperties: ['content'], marked: true };
  expect(compare({ content: 'new password', mode: '0600' }, found, options)).toEqual([
    { how: 'secret', property: 'content' },
    { how: 'value', property: 'mode', from: '0644', to: '0600' },
  ]);
});

test('compares the keys of a file individually', () => {
  const found = { is: 'present', state: { keys: { a: '1', b: '2', mine: 'x' } } } as const;
  expect(compare({ keys: { a: '1', b: '3', c: ['4'] } }, found)).toEqual([
    { how: 'value', property: 'keys.b', from: '2', to: '3' },
    { how: 'value', property: 'keys.c', from: null, to: ['4'] },
  ]);
});

test('truncates large texts, long values and long lists to fit a message', () => {
  const lines = (word: string) => Array.from({ length: 20_000 }, (_, index) => `${word} ${index}\n`).join('');
  const many = Object.fromEntries(Array.from({ length: 500 }, (_, index) => [`p${index}`, 'x'.repeat(5000)]));
  const differences = compare(
    { content: lines('new'), ...many },
    { is: 'present', state: { content: lines('old') } },
    { textProperties: ['content'] },
  );
  expect(differences[0]).toMatchObject({ how: 'text', cut: true });
  expect(differences.at(-1)).toEqual({ how: 'value', property: '…', from: null, to: '302 more differences' });
  for (const difference of differences) expect(Difference.safeParse(difference).success).toBe(true);
});

const minimalParams: Readonly<Record<KnownKind, object>> = {
  dnfModule: { name: 'nodejs', stream: '22' },
  dnfRepository: { name: 'x', urls: ['https://a.example/rpm'], keyFile: '/etc/key.asc' },
  selinuxBoolean: { name: 'httpd_can_network_connect' },
  selinuxFileContext: { path: '/srv/shop', type: 'httpd_sys_content_t' },
  selinuxPort: { port: '8081/tcp', type: 'http_port_t' },
  aptRepository: { name: 'x', uris: ['https://a.example/apt'], suites: ['./'], keyFile: '/etc/key.asc' },
  artifact: { path: '/opt/app', version: '1', sha256: 'a'.repeat(64), format: 'tar' },

  alternatives: { name: 'editor', path: '/x' },
  authorizedKey: { user: 'x', key: 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIA' },
  cron: { name: 'x', schedule: '@daily', command: 'true' },
  hostname: { name: 'x' },
  hostsEntry: { name: 'x', address: '10.0.0.1' },
  limits: { domain: '*' },
  locale: { name: 'de_DE.UTF-8' },
  logRotate: { name: 'x', paths: ['/x'] },
  sudoers: { name: 'x', content: '' },
  timezone: { zone: 'UTC' },
  certificate: { path: '/x.crt', keyPath: '/x.key', names: ['a.example'] },
  command: { name: 'x', argv: ['true'] },
  container: { name: 'x', image: `a.example/x@sha256:${'a'.repeat(64)}` },
  directory: { path: '/x' },
  dnsRecord: { name: 'a.example', values: ['10.0.0.1'], server: '10.0.0.53' },
  file: { path: '/x', content: '' },
  group: { name: 'x' },
  absent: { path: '/x' },
  exclusive: { path: '/x/y' },
  unmanaged: { finding: 'user x', reason: 'y' },
  link: { path: '/x', target: '/y' },
  package: { name: 'curl' },
  packageUpdates: {},
  service: { name: 'x' },
  sysctl: { name: 'vm.swappiness', value: '1' },
  unit: { name: 'x.service', content: '' },
  assert: { name: 'x', path: '/x', hint: 'y' },
  liveSettings: { name: 'x', expected: {}, command: ['true'], waitingFor: 'a restart' },
  wait: { name: 'x', path: '/x' },
  firewall: { name: 'host' },
  timer: { name: 'x', argv: ['true'], calendar: 'daily' },
  reboot: { name: 'x' },
  hugepages: { enabled: 'never' },
  kernelModule: { name: 'x' },
  filesystem: { device: '/dev/x', type: 'ext4' },
  mount: { path: '/x', source: '/dev/x', type: 'ext4' },
  swap: { path: '/x' },
  guardedFile: { path: '/x', content: '', apply: ['true'] },
  user: { name: 'x' },
  git: { path: '/x', repository: '/y', ref: 'main' },
  pythonEnv: { path: '/x' },
  compose: { name: 'x', content: 'y', directory: '/x' },
  mysqlDatabase: { name: 'x' },
  mysqlGrant: { user: 'x', database: 'y', privileges: ['ALL'] },
  mysqlUser: { name: 'x', socket: true },
  postgresDatabase: { name: 'x' },
  postgresExtension: { name: 'x', database: 'y' },
  postgresGrant: { user: 'x', role: 'y' },
  postgresUser: { name: 'x' },
};

test.each(Object.entries(minimalParams))('an absent %s always differs', (kind, params) => {
  const known = kind as KnownKind;
  const want = providers[known].want(kinds[known].params.parse(params));
  expect(compare(want, { is: 'absent' })).not.toEqual([]);
});

test('reports no difference for an absent key if the file is missing', () => {
  const want = { absentKeys: { old: null }, keys: { a: '1' } };
  expect(compare(want, { is: 'absent' })).toEqual([{ how: 'value', property: 'keys.a', from: null, to: '1' }]);
});

test('shows a text part as a line diff', () => {
  const found = { is: 'present', state: { blocks: { hosts: 'one\n' } } } as const;
  expect(compare({ blocks: { hosts: 'two\n' } }, found, { textProperties: ['blocks'] })).toEqual([
    { how: 'text', property: 'blocks.hosts', diff: '@@ -1,1 +1,1 @@\n-one\n+two', cut: false },
  ]);
});
