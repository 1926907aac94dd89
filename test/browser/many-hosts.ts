import type { Facts, HostId, HostName, Sha256 } from '@rolecall/protocol';
import { putFacts } from '../../packages/controller/src/store/facts.ts';
import { enrolHost, recordHostConnection } from '../../packages/controller/src/store/hosts.ts';
import type { LiveController } from '../../packages/controller/src/testing/live-controller.ts';
import { factsOf } from './ordinary-host/facts.ts';

const HASH = 'a'.repeat(64) as Sha256;

/** Inserts offline hosts (`host-00000` and so on) directly into the store. Connecting them would take minutes. */
export function addHosts(live: LiveController, count: number): void {
  const notAfter = Date.now() + 90 * 86_400_000;
  live.inStore((database) =>
    database.transaction(() => {
      for (let i = 0; i < count; i++) {
        const name = `host-${String(i).padStart(5, '0')}` as HostName;
        const labels = { tier: i % 3 === 0 ? 'db' : 'web' };
        enrolHost(name, labels, { id: name as string as HostId, serial: name, notAfter, sealingKey: '' }).applyTo(
          database,
        );
        recordHostConnection(name, '0.1.0', 'boot-1').applyTo(database);
        // Store only the OS facts. Writing all facts for this many hosts would take a minute.
        putFacts(name, HASH, { os: factsOf(name, i).os } as Facts).applyTo(database);
      }
    }),
  );
}
