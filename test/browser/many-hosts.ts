import type { Facts, HostId, HostName, Sha256 } from '@rolecall/protocol';
import { commit } from '../../packages/controller/src/store/core/commit.ts';
import { putFacts } from '../../packages/controller/src/store/facts/facts.ts';
import { enrolHost, recordHostConnection } from '../../packages/controller/src/store/hosts/hosts.ts';
import type { LiveController } from '../../packages/controller/src/testing/live-controller.ts';
import { factsOf } from './ordinary-host/facts.ts';

const HASH = 'a'.repeat(64) as Sha256;

/** Inserts offline hosts (`host-00000` and so on) directly into the store. Connecting them would take minutes. */
export async function addHosts(live: LiveController, count: number): Promise<void> {
  const notAfter = Date.now() + 90 * 86_400_000;
  const names = Array.from({ length: count }, (_, i) => `host-${String(i).padStart(5, '0')}` as HostName);
  const writes = [
    ...names.map((name, i) =>
      enrolHost(
        name,
        { tier: i % 3 === 0 ? 'db' : 'web' },
        { id: name as string as HostId, serial: name, notAfter, sealingKey: '' },
      ),
    ),
    ...names.map((name) => recordHostConnection(name, '0.1.0', 'boot-1')),
    // Store only the OS facts. Writing all facts for this many hosts would take a minute.
    ...names.map((name, i) => putFacts(name, HASH, { os: factsOf(name, i).os } as Facts)),
  ];
  await live.inStore((database) => commit(database, ...writes));
}
