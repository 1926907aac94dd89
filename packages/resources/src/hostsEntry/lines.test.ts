import * as fc from 'fast-check';
import { readName, removeName, setName } from './lines.ts';

const line = fc.constantFrom(
  '# hosts',
  '',
  '127.0.0.1\tlocalhost',
  '127.0.1.1 web.internal web # by the installer',
  '10.0.0.5   redis-1 redis',
  '10.0.0.6 db redis-1',
  'fe80::1%eth0 Redis-1',
  '::1 ip6-localhost',
);
const text = fc
  .tuple(fc.array(line, { maxLength: 8 }), fc.boolean())
  .map(([lines, terminated]) => lines.join('\n') + (terminated && lines.length > 0 ? '\n' : ''));
const desired = fc.record({
  addresses: fc.uniqueArray(fc.constantFrom('10.0.0.5', '10.0.0.9', '::5'), { minLength: 1 }),
  aliases: fc.uniqueArray(fc.constantFrom('redis', 'web', 'cache')),
});

test('setName is idempotent, reads back correctly and preserves other names', async () => {
  await fc.assert(
    fc.property(text, desired, (before, named) => {
      const updated = setName(before, 'redis-1', named);
      expect(readName(updated, 'redis-1', named.aliases)).toEqual(named);
      expect(setName(updated, 'redis-1', named)).toBe(updated);
      for (const other of ['localhost', 'web.internal', 'db', 'ip6-localhost', '# hosts', '# by the installer']) {
        if (before.includes(other)) expect(updated).toContain(other);
      }
    }),
  );
});

test('adding and removing a new name restores the original text', async () => {
  await fc.assert(
    fc.property(text, (before) => {
      const whole = before === '' || before.endsWith('\n') ? before : `${before}\n`;
      const updated = setName(whole, 'new', { addresses: ['10.0.0.1'], aliases: [] });
      expect(removeName(updated, 'new')).toBe(whole);
    }),
  );
});

test('removes the name from other lines', () => {
  const before = '127.0.1.1 web.internal web # ours\n10.0.0.1\tx\n';
  expect(setName(before, 'web', { addresses: ['10.0.0.2'], aliases: [] })).toBe(
    '127.0.1.1\tweb.internal # ours\n10.0.0.1\tx\n10.0.0.2\tweb\n',
  );
});

test('adds a name to a list of 200,000 without splitting it into lines', () => {
  const blocked = Array.from({ length: 200_000 }, (_, index) => `0.0.0.0 ads-${index}.example.com\n`).join('');
  const updated = setName(blocked, 'db-1', { addresses: ['10.0.0.5'], aliases: ['ads-7.example.com'] });
  expect(updated.length).toBe(
    blocked.length - '0.0.0.0 ads-7.example.com\n'.length + '10.0.0.5\tdb-1 ads-7.example.com\n'.length,
  );
  expect(removeName(updated, 'db-1')).toBe(blocked.replace('0.0.0.0 ads-7.example.com\n', ''));
});
