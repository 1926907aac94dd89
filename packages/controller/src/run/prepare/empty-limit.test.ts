import type { HostName } from '@rolecall/protocol';
import { refuseEmptyLimit } from './empty-limit.ts';

const site = { name: 'shop', hosts: { 'web-1': {}, 'web-2': {} } } as never;
/** Validates a limit that selects `chosen`, for a plan with the given instances. */
const refuse = async (
  limit: string | null,
  chosen: readonly string[],
  { instances = [], is = 'converge' }: { instances?: readonly object[]; is?: 'converge' | 'destroy' } = {},
) =>
  refuseEmptyLimit(
    { services: { selectHosts: async () => chosen as HostName[] } },
    { limit, intent: { is } },
    { site, instances },
  );

test('rejects a limit that matches no host of the site', async () => {
  await expect(refuse('mem.total > 1TiB', [])).rejects.toThrow('no enrolled hosts match "mem.total > 1TiB"');
  await expect(refuse('db-1', ['db-1'])).rejects.toThrow(
    expect.objectContaining({ message: 'no hosts in shop match "db-1"', hint: 'its hosts are web-1, web-2' }),
  );
});

test('accepts a limit that matches a site host or a host with something to remove', async () => {
  expect(await refuse(null, [])).toBeUndefined();
  expect(await refuse('web-1', ['web-1', 'db-1'])).toBeUndefined();
  expect(await refuse('db-1', ['db-1'], { instances: [{ instance: 'nginx@db-1' }] })).toBeUndefined();
  expect(await refuse('db-1', ['db-1'], { is: 'destroy' })).toBeUndefined();
});
