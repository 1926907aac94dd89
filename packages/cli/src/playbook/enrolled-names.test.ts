import type { HostName } from '@rolecall/protocol';
import { findEnrolledNames } from './enrolled-names.ts';

const find = (addresses: Record<string, string>, matchNames = false) =>
  findEnrolledNames(
    Object.entries(addresses).map(([name, address]) => ({ name, address, enrolledName: null, port: null })),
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
  expect(() => check(['a', 'c'])).toThrow(/a and b are the same enrolled host, web-1\n {2}c is not enrolled/);
});
