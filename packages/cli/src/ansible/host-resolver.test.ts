import type { HostName } from '@rolecall/protocol';
import { hostResolver, type Target } from './host-resolver.ts';

const hosts = ['web', 'db', 'old'].map((name, i) => ({
  name: name as HostName,
  address: `192.0.2.${i + 1}`,
  revoked: name === 'old',
}));

async function resolve(target: Partial<Target>): Promise<readonly [string, number]> {
  let warnings = 0;
  const host = await hostResolver(
    async () => hosts,
    () => warnings++,
  )({ enrolledName: null, name: 'web', address: 'web', port: null, ...target });
  return [host, warnings];
}

test.each([
  [{}, 'web', 0],
  [{ address: '192.0.2.1', port: 2222 }, 'web', 0],
  [{ enrolledName: 'db' }, 'db', 0],
  [{ name: 'alias', address: 'db' }, 'db', 0],
  [{ name: 'alias', address: '192.0.2.2' }, 'db', 1],
  [{ name: 'db.example.net', address: 'db.example.net' }, 'db', 1],
  [{ address: '198.51.100.1' }, 'web', 1],
])('resolves %j to %s with %i warnings', async (target, host, warnings) => {
  expect(await resolve(target)).toEqual([host, warnings]);
});

test.each([
  [{ address: '192.0.2.2' }, 'could be web or db'],
  [{ name: 'container', address: '192.0.2.2', port: 2222 }, 'container is not enrolled'],
  [{ enrolledName: 'old' }, 'old is not enrolled'],
])('refuses %j', async (target, message) => {
  await expect(resolve(target)).rejects.toThrow(message);
});

test('refuses to send two machines to one host', async () => {
  const find = hostResolver(
    async () => hosts,
    () => {},
  );
  const named = (name: string) => find({ enrolledName: null, name, address: name, port: null });
  await named('db.east.example');
  await expect(named('db.west.example')).rejects.toThrow('both db.east.example and db.west.example match');
});
