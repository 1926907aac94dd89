import * as fc from 'fast-check';
import { ResourceError } from '../../contract/error.ts';
import { byLine, entriesOf } from './by-line.ts';
import type { KeyedFormat, Keys } from './keyed-format.ts';
import { endsInBackslash, type LineFormat } from './line-format.ts';
import { lineFormats } from './names.ts';

type Name = keyof typeof lineFormats;
const names = Object.keys(lineFormats) as Name[];
const keyNames = fc.constantFrom('port', 'maxmemory', 'requirepass', 'dir', 'save', 'bind', 'loglevel');
const values = fc.oneof(
  fc.stringMatching(/^[ -~]{0,20}$/),
  fc.constantFrom(
    '256mb',
    '268435456',
    'yes',
    'No',
    '"quoted"',
    "'single'",
    'a  b',
    '',
    '# no',
    '$HOME',
    '\\',
    'ü"é',
    '1kb',
  ),
);
/** In formats without quoting, a value can't end in a line continuation. */
const valuesOf = (name: Name): fc.Arbitrary<string> =>
  name === 'space' ? values.filter((value) => !endsInBackslash(value.trim())) : values;
const keysOf = (name: Name): fc.Arbitrary<Keys> =>
  fc.dictionary(keyNames, fc.oneof(valuesOf(name), fc.array(valuesOf(name), { maxLength: 3 })), {
    noNullPrototype: true,
  });
const ends = fc.constantFrom('\n', '\r\n');
const line = fc.oneof(
  fc.stringMatching(/^[ -~]{0,30}$/),
  fc.constantFrom(
    '# comment',
    '',
    '   ',
    'user default on #18c0 ~* &* +@all',
    'unbalanced "',
    'replicaof 10.0.0.1 6379',
    'DIR=/x # note',
  ),
  fc.tuple(keyNames, values).map(([key, value]) => `${key} ${value}`),
  fc.tuple(keyNames, values).map(([key, value]) => `${key}=${value}`),
);
const file = fc
  .tuple(fc.array(line, { maxLength: 12 }), ends, fc.boolean())
  .map(([lines, end, closed]) => lines.join(end) + (closed && lines.length > 0 ? end : ''));

/** Returns the entries that aren't owned. Continued lines count as one entry. */
function unowned(text: string, owned: Keys, name: Name): readonly string[] {
  const format: LineFormat = lineFormats[name];
  const entries = entriesOf(text, format);
  const dialect = format.spokenIn?.({ path: '', lines: entries, keys: Object.keys(owned) }) ?? format;
  return entriesOf(text, dialect)
    .map((entry) => entry.text)
    .filter((entryText) => Object.keys(owned).every((key) => dialect.valueIn(entryText, key) === undefined));
}

/** Sets the keys, and skips the case if the result would be unparsable. */
function set(format: KeyedFormat, text: string, owned: Keys): string {
  try {
    return format.set(text, owned);
  } catch (error) {
    fc.pre(!(error instanceof ResourceError && error.code === 'unparsable'));
    throw error;
  }
}

describe.each(names)('%s', (name) => {
  const format = byLine(lineFormats[name]);
  const keys = keysOf(name);

  test('merging is idempotent', async () => {
    await fc.assert(
      fc.property(file, keys, (text, owned) => {
        const once = set(format, text, owned);
        expect(format.set(once, owned)).toBe(once);
      }),
    );
  });

  test('reads back the desired values after merging', async () => {
    await fc.assert(
      fc.property(file, keys, (text, owned) => expect(format.read(set(format, text, owned), owned)).toEqual(owned)),
    );
  });

  test('preserves unowned lines and their order', async () => {
    await fc.assert(
      fc.property(file, keys, (text, owned) =>
        expect(unowned(set(format, text, owned), owned, name)).toEqual(unowned(text, owned, name)),
      ),
    );
  });

  test('leaves a file that already matches byte for byte unchanged', async () => {
    await fc.assert(
      fc.property(file, keys, (text, owned) => {
        const isUpToDate = JSON.stringify(format.read(text, owned)) === JSON.stringify(owned);
        if (isUpToDate) expect(format.set(text, owned)).toBe(text);
      }),
    );
  });
});

test('reports the current values of differing keys and omits missing ones', () => {
  const text = 'maxmemory 1gb\nsave 900 1\nsave 300 10\nbind "127.0.0.1"\n';
  const desired = { maxmemory: '512mb', save: '60 1', bind: '127.0.0.1', port: '6379' };
  expect(byLine(lineFormats.redis).read(text, desired)).toEqual({
    maxmemory: '1gb',
    save: ['900 1', '300 10'],
    bind: '127.0.0.1',
  });
});

/** A file before and after its keys are set. */
type Change = readonly [what: string, path: string, name: Name, before: string, owned: Keys, after: string];

test.each<Change>([
  [
    'a quoted value over lines',
    '/etc/default/cache',
    'equals',
    'A=1\nOPTS="-a :6081 \\\n  -s malloc"\nB=0\n',
    { OPTS: '-a :80' },
    'A=1\nOPTS="-a :80"\nB=0\n',
  ],
  [
    'a value that goes on after a backslash',
    '/srv/a.properties',
    'equals',
    'a.b=1,\\\n  2\nc.d=0\n',
    { 'a.b': '3' },
    'a.b=3\nc.d=0\n',
  ],
  ['what looks like a key within a value', '', 'equals', "A='\nB=1\n'\nB=2\n", { B: '3' }, "A='\nB=1\n'\nB=3\n"],
  [
    'a value of a file with dots in its names',
    '',
    'equals',
    'log.format=a b\n',
    { 'log.format': 'a c' },
    'log.format=a c\n',
  ],
  ['a value in single quotes', '', 'equals', "listen = 'localhost'\n", { listen: '10.0.0.1' }, "listen = '10.0.0.1'\n"],
  [
    'a kernel value',
    '/etc/sysctl.conf',
    'equals',
    'net.ipv4.ip_local_port_range = 1024 60999\n',
    { 'net.ipv4.ip_local_port_range': '2048 60999' },
    'net.ipv4.ip_local_port_range = 2048 60999\n',
  ],
  [
    'a kernel value that somebody put into quotes, which sysctl takes for a part of it',
    '/etc/sysctl.d/60-ports.conf',
    'equals',
    'net.ipv4.ip_local_port_range = "2048 60999"\n',
    { 'net.ipv4.ip_local_port_range': '2048 60999' },
    'net.ipv4.ip_local_port_range = 2048 60999\n',
  ],
  [
    "a value of a shell in whose others a line looks like another program's",
    '/etc/default/app',
    'equals',
    'ARGS="--a \\\n  --web.port=1"\nUSER=a\n',
    { USER: 'b c' },
    'ARGS="--a \\\n  --web.port=1"\nUSER="b c"\n',
  ],
  [
    'what a shell reads, though a line of it is odd',
    '/etc/default/app',
    'equals',
    'odd.name = 1\nUSER=a\n',
    { USER: 'b c' },
    'odd.name = 1\nUSER="b c"\n',
  ],
  ['a value of zoo.cfg', '/etc/zookeeper/zoo.cfg', 'equals', 'dataDir=/a\n', { dataDir: '/a b' }, 'dataDir=/a b\n'],
  [
    'what PostgreSQL reads, and the comment behind it',
    '/etc/postgresql/15/main/postgresql.conf',
    'equals',
    'port = 5432\t\t# (change requires restart)\n',
    { port: '5433', search_path: '"$user", public' },
    'port = 5433\t\t# (change requires restart)\nsearch_path=\'"$user", public\'\n',
  ],
  [
    'keywords of sshd in any case, with "=", and new ones above its sections',
    '/etc/ssh/sshd_config',
    'space',
    'permitrootlogin yes\nPasswordAuthentication=yes # for now\nMatch User git\n  PermitRootLogin yes\n',
    { PermitRootLogin: 'no', PasswordAuthentication: 'no', MaxSessions: '5' },
    'permitrootlogin no\nPasswordAuthentication=no # for now\nMaxSessions 5\nMatch User git\n  PermitRootLogin yes\n',
  ],
  [
    'what stands below "Host *" counts for all',
    '/etc/ssh/ssh_config',
    'space',
    'Host *\n    HashKnownHosts yes\nHost a\n',
    { HashKnownHosts: 'no', Port: '23' },
    'Host *\n    HashKnownHosts no\nPort 23\nHost a\n',
  ],
  ['a value over lines without quotes', '', 'space', 'a 1 \\\n  2\nb 1\n', { a: '3' }, 'a 3\nb 1\n'],
])('edits %s in the syntax of its program', (_what, path, name, before, owned, after) => {
  const format = byLine(lineFormats[name], path);
  expect(format.set(before, owned)).toBe(after);
  expect(format.set(after, owned)).toBe(after);
  expect(format.read(after, owned)).toEqual(owned);
});

test('refuses to write a value that would close a dangling quote', () => {
  const format = byLine(lineFormats.equals);
  expect(() => format.set('A=1\nB="x\n', { C: ' b' })).toThrow('line 2: unterminated quote');
  expect(format.set('A=1\nB="x\n', { C: 'a' })).toBe('A=1\nB="x\nC=a\n');
});
