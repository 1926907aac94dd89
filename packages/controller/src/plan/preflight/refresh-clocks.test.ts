import type { Facts, HostId, HostName, MeasuredHost, Sha256 } from '@rolecall/protocol';
import type { Services } from '../../contract/services.ts';
import { commit } from '../../store/core/commit.ts';
import { putFacts } from '../../store/facts/facts.ts';
import { enrolHost } from '../../store/hosts/hosts.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { withRefreshedClocks } from './refresh-clocks.ts';

const unknownFact = { unknown: 'not asked' };
const factsWith = (synchronised: boolean) => {
  const groups =
    'hostname os kernel arch virtualisation cpu mem disks mounts network boot users services packages hardware usage';
  const others = Object.fromEntries(groups.split(' ').map((name) => [name, unknownFact]));
  return { ...others, time: { zone: 'UTC', synchronised, service: 'chrony' } } as unknown as Facts;
};

test('refreshes the facts of unsynchronised hosts only, and uses the new facts', async () => {
  const database = await openSqlite(':memory:');
  const name = 'off' as HostName;
  await commit(database, enrolHost(name, {}, { id: 'id' as HostId, serial: 's', notAfter: 0, sealingKey: '' }));
  await commit(database, putFacts(name, 'a' as Sha256, factsWith(false)));
  const asked: string[] = [];
  const send = (host: HostName) => {
    asked.push(host);
    // The new facts need a later timestamp than the stored ones.
    setTimeout(() => void commit(database, putFacts(host, 'b' as Sha256, factsWith(true))), 5);
    return true;
  };
  const known = (synchronised: boolean, linked = true) =>
    ({ enrolled: true, linked, facts: factsWith(synchronised) }) as unknown as MeasuredHost;
  const services = { database, hub: { send } } as unknown as Services;
  const hosts = { off: known(false), kept: known(true), away: known(false, false) };
  const again = (await withRefreshedClocks(services, hosts as never)) as typeof hosts;
  expect(asked).toEqual(['off']);
  expect(again.off.facts?.time).toMatchObject({ synchronised: true });
  expect(again.away.facts?.time).toMatchObject({ synchronised: false });
  await database.close();
});
