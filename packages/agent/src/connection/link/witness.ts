import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { HostLink } from '@rolecall/resources';
import { writeDurably } from '../../durable.ts';
import { type Settings, settingsFiles } from '../../settings.ts';
import { bareHost, proxyFor, readProxyFile } from '../proxy/settings.ts';
import type { KnownAddresses } from './known-addresses.ts';
import type { Link } from './link.ts';

const witnessIn = (runFolder: string): string => join(runFolder, 'linked');

/** Records the time of the last successful handshake in a file, for a unit that needs it even if the agent is dead. */
export function recordLastConnected(runFolder: string): void {
  const path = witnessIn(runFolder);
  const uptime = readFileSync('/proc/uptime', 'utf8').split(' ')[0]?.replace('.', '') ?? '0';
  mkdirSync(runFolder, { recursive: true, mode: 0o700 });
  writeDurably(path, `${uptime}\n`);
}

/** Exposes the connection to providers whose changes may break it. */
export function hostLinkOf(
  link: Pick<Link, 'reconnect'>,
  address: KnownAddresses,
  { runFolder, settingsFolder }: Settings,
): HostLink {
  const endpointOf = (text: string): HostLink['controller'] => {
    const url = new URL(text);
    // Behind a proxy, that is the endpoint that a firewall must keep reachable.
    const proxy = proxyFor(url, readProxyFile(settingsFiles(settingsFolder).proxy));
    return { host: proxy?.host ?? bareHost(url), port: proxy?.port ?? Number(url.port || '443') };
  };
  return {
    get controller() {
      return endpointOf(address.url);
    },
    get standbys() {
      return address.isCluster
        ? address
            .candidates()
            .filter((url) => url !== address.url)
            .map(endpointOf)
        : [];
    },
    witness: witnessIn(runFolder),
    reconnect: (withinMs) => link.reconnect(withinMs),
  };
}
