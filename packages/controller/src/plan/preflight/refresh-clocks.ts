import { setTimeout as sleep } from 'node:timers/promises';
import type { HostName, Measured } from '@rolecall/protocol';
import type { Services } from '../../contract/services.ts';
import { factsAt, factsOf } from '../../store/facts/facts.ts';

const TIMEOUT_MS = 5_000;
const POLL_MS = 100;

type Hosts = Measured['hosts'];

/**
 * Refreshes the facts of hosts whose clock was unsynchronised. Facts are sent hourly, so the clock may have been fixed
 * since.
 */
export async function withRefreshedClocks(services: Services, hosts: Hosts): Promise<Hosts> {
  const entries = Object.entries(hosts).map(async ([name, known]) => {
    const time = known?.facts?.time;
    const isUnsynchronised = time !== undefined && 'synchronised' in time && !time.synchronised;
    const facts = isUnsynchronised && known?.linked ? await refreshFacts(services, name as HostName) : undefined;
    return [name, facts === undefined ? known : { ...known, facts }] as const;
  });
  return Object.fromEntries(await Promise.all(entries)) as Hosts;
}

async function refreshFacts({ database, hub }: Services, host: HostName) {
  const before = await factsAt(database, host);
  if (!hub.send(host, { type: 'gather' })) return undefined;
  for (let waited = 0; waited < TIMEOUT_MS; waited += POLL_MS) {
    await sleep(POLL_MS);
    if ((await factsAt(database, host)) !== before) return (await factsOf(database, host))?.facts;
  }
  return undefined;
}
