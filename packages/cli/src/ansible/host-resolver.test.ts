import type { HostName } from '@rolecall/protocol';
import { hostResolver, type Target } from './host-resolver.ts';

const hosts = ['web', 'db', 'old'].map((name, i) => ({
  name: name as HostName,
  address: `192.0.2.${i + 1}`,
  revoked: name === 'old',
}));

async function resolve(target: Partial<Target>): Promise<readonly [string, number]> {
  let warnings = 0;
  const host = await hostResolver({ list: async () => hosts, warn: () => warnings++ })({
    enrolledName: null,
    name: 'web',
    address: 'web',
    port: null,
    ...target,
  });
  return [host, warnings];
}

test.each([
  [{}, 'web', 0],
  [{ address: '192.0.2.1', port: 2222 }, 'web', 0],
  [{ enrolledName: 'db' }, 'db', 0],
  [{ name: 'alias', address: 'db' }, 'db', 0],
  [{ name: 'alias', address: '192.0.2.2' }, 'db', 1],
  [{ name: 'db.example.net', address: '192.0.2.2' }, 'db', 0],
])('resolves %j to %s with %i warnings', async (target, host, warnings) => {
  expect(await resolve(target)).toEqual([host, warnings]);
});

test.each([
  [{ address: '192.0.2.2' }, 'could be web or db'],
  [{ name: 'container', address: '192.0.2.2', port: 2222 }, 'container is not enrolled'],
  [{ address: '198.51.100.1' }, 'but the enrolled host web is at 192.0.2.1'],
  [{ address: '127.0.0.1', port: 2222 }, 'but the enrolled host web'],
  [{ enrolledName: 'old' }, 'old is not enrolled'],
])('refuses %j', async (target, message) => {
  await expect(resolve(target)).rejects.toThrow(message);
});

test.each([
  ['198.51.100.1', '192.0.2.2'],
  ['192.0.2.2', '198.51.100.1'],
])('--match-names accepts %s, but then no second machine at %s', async (first, second) => {
  const find = hostResolver({ list: async () => hosts, warn() {}, matchNames: true });
  const at = (address: string) => find({ enrolledName: null, name: 'db.example', address, port: null });
  expect(await at(first)).toBe('db');
  await expect(at(second)).rejects.toThrow('match the enrolled host db');
});

test('resolves a DNS name to compare addresses', async () => {
  const list = async () => [{ name: 'db' as HostName, address: '127.0.0.1', revoked: false }];
  const find = hostResolver({ list, warn() {} });
  expect(await find({ enrolledName: null, name: 'db', address: 'localhost', port: null })).toBe('db');
});
