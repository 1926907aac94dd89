import type { HostName } from '@rolecall/protocol';
import { findEnrolledNames, targetsOf } from './enrolled-names.ts';

const find = (addresses: Record<string, string>, matchNames = false) =>
  findEnrolledNames(
    Object.entries(addresses).map(([name, address]) => ({
      name,
      address,
      enrolledName: null,
      port: null,
      isInPlay: true,
    })),
    {
      matchNames,
      list: async () => [1, 2].map((i) => ({ name: `web-${i}` as HostName, address: `127.0.1.${i}`, revoked: false })),
    },
  );

test('refuses a host that only shares its name with an enrolled one, if it runs tasks', async () => {
  const inventory = { 'web-1': '127.0.9.1', 'web-2': '127.0.1.2' };
  const { check } = await find(inventory);
  expect(() => check(['web-1', 'web-2'])).toThrow('web-1 is at 127.0.9.1, but the enrolled host web-1 is at 127.0.1.1');
  expect(check(['web-2'])).toEqual([]);
  expect((await find(inventory, true)).check(['web-1'])).toEqual([]);
});

test('finds a host by its address, with a warning', async () => {
  const { names, check } = await find({ shop: '127.0.1.2' });
  expect([...names]).toEqual([['shop', 'web-2']]);
  expect(check(['shop'])).toEqual([expect.stringContaining('using the enrolled host web-2 for shop')]);
});

test('lists aliases and hosts that are not enrolled together', async () => {
  const { check } = await find({ a: '127.0.1.1', b: '127.0.1.1', c: '127.0.9.9' });
  expect(check(['a'])).toHaveLength(1);
  expect(() => check(['a', 'b', 'c'])).toThrow(/a and b are the same enrolled host, web-1\n {2}c is not enrolled/);
});

test.each([
  ['a keyword', { port: 2222 }, []],
  ['the variables of a play', { vars: { ansible_port: '2222' } }, []],
  ['ansible.cfg', {}, [{ name: 'DEFAULT_REMOTE_PORT', value: 2222 }]],
])('takes the port from %s, because it may be forwarded to another machine', (_, play, settings) => {
  const hosts = [{ name: 'guest', vars: { ansible_host: '127.0.1.1' } }];
  const project = { hosts, settings, extra: {}, plays: [{ hosts: ['guest'], varsFiles: [], ...play }] };
  expect(targetsOf(project as never, {})).toMatchObject([{ address: '127.0.1.1', port: 2222 }]);
});
