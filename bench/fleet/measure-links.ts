import { readFileSync } from 'node:fs';
import { bareLinkBytes } from './bare-links.ts';
import type { Fleet } from './fleet.ts';
import { kibibytes, type Metric } from './metrics-table.ts';

/**
 * Measures the controller's memory per connection against a bare TLS server. `before` is its memory without
 * connections, in bytes.
 */
export async function measureLinks(fleet: Fleet, before: number): Promise<readonly Metric[]> {
  const { hosts, controller, folder, say } = fleet;
  say(`${hosts} hosts: memory`);
  const perConnection = ((await controller.memory()) - before) / hosts;
  if (fleet.relays.length > 0) return [{ what: 'controller memory per host', measured: kibibytes(perConnection) }];
  const [identity = ''] = readFileSync(`${folder}/identities`, 'utf8').split('\n', 1);
  const bare = await bareLinkBytes(`${folder}/data/ca`, JSON.parse(identity), hosts);
  return [
    { what: 'controller memory per connection', measured: kibibytes(perConnection) },
    {
      what: 'bare TLS server memory per connection',
      measured: `${kibibytes(bare)} (${(perConnection / bare).toFixed(2)} x)`,
    },
  ];
}
