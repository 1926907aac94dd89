import type { HostName } from '@rolecall/protocol';
import { bedForEach } from '../../testing/bed.ts';
import { dashboardHandlers } from '../dashboard-handlers.ts';
import { fleetHandlers } from '../fleet-handlers.ts';
import type { Parts } from '../parts.ts';
import { followHosts } from './follow.ts';
import { HostDetailsReader } from './show.ts';

const bed = bedForEach();
const host = 'd' as HostName;
const caller = {} as never;

const apply = async (limit: string | null = null) =>
  bed.controller.finished(await bed.controller.apply(await bed.controller.plan({ limit }), { limit }));

test('the list, the map and the page of a host agree on its health', async () => {
  const { database, hub } = bed.controller;
  const parts = {
    database,
    hub: { isLinked: hub.isLinked.bind(hub) },
    notes: { of: () => [] },
    version: '1',
  } as unknown as Parts;
  const show = () => new HostDetailsReader(parts).show(host);
  async function states(): Promise<unknown[]> {
    const [listed] = await fleetHandlers(parts, {} as never, {} as never)['hosts.list']({ where: host }, caller);
    const [group] = await dashboardHandlers(parts)['hosts.map']({ by: null }, caller);
    const [mapped] = Object.entries(group?.hosts ?? {}).find(([, names]) => names.includes(host)) ?? [];
    return [...new Set([listed?.health, mapped, (await show())?.host.health])];
  }
  expect(await states()).toEqual(['unmanaged']);
  const updates = followHosts(parts, { where: host, select: [] }, new AbortController().signal, 1)[
    Symbol.asyncIterator
  ]();
  while ((await updates.next()).value.is !== 'whole');

  bed.agent(host).behaviour.fault = () => ({ code: 'file_failed', message: 'the disk is full' });
  await apply();
  await apply('a');
  expect(await states()).toEqual(['failed']);
  expect((await show())?.applied).toContainEqual(expect.objectContaining({ instance: 'lone@d', outcome: 'failed' }));
  expect((await updates.next()).value).toMatchObject({ hosts: [{ health: 'failed' }] });

  bed.agent(host).behaviour.fault = () => undefined;
  await apply();
  expect(await states()).toEqual(['ok']);
  await database.run("UPDATE applied SET mismatch = 1 WHERE instance = 'lone@d'");
  expect(await states()).toEqual(['unknown']);
  bed.agent(host).alter('file:/etc/web');
  await bed.controller.plan();
  expect(await states()).toEqual(['drifted']);
  hub.unlink(host);
  expect(await states()).toEqual(['offline']);
});
