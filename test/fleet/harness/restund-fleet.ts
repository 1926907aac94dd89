import { join } from 'node:path';
import type { Suite } from '../../lab/lab.ts';
import { type ChangedSite, changedSite } from './changed-site.ts';
import { addArtifacts, succeed } from './commands.ts';
import { type Fleet, out, startFleet } from './fleet.ts';
import { STORAGE } from './podman.ts';
import { relayImage } from './relay-image.ts';
import { joinCall, type Login, loginFor, type TurnClient, type TurnServer } from './turn-client.ts';

const EXAMPLE = join(import.meta.dirname, '../../../examples/restund/site.ts');
export const RELAYS = ['relay-1', 'relay-2'] as const;
/** The host that runs the TURN client, and a service that must not be reachable from outside. */
export const OUTSIDE = 'outside';
/** The image in the example site. */
const IMAGE = `server: 'coturn',
      image: 'docker.io/coturn/coturn:4.6.3',`;
export const SECRET = 'the-secret-of-this-test';

export interface RestundFleet {
  readonly fleet: Fleet;
  readonly server: TurnServer;
  /** Returns the example site with the real image and the given text replacements. */
  site(...changes: readonly (readonly [from: string, to: string])[]): ChangedSite;
  /** Creates an allocation on a relay. */
  join(relay: string, login?: Login): Promise<TurnClient>;
  /** Sends messages through a relay with coturn's own client, and returns how many came back. */
  relayed(relay: string, options?: { readonly to?: string; readonly flags?: readonly string[] }): Promise<number>;
}

/** Starts the fleet for the two-relay example, with the server that `relayImage` selects. */
export async function startRestundFleet(morePackages: readonly string[] = [], suite?: Suite): Promise<RestundFleet> {
  const { server, path, params } = await relayImage();
  const fleet = await startFleet({
    hosts: [...RELAYS, OUTSIDE],
    ...(suite && { suite }),
    cachedPackages: ['podman', 'nftables', 'openssl', 'coturn', ...morePackages],
  });
  await addArtifacts(fleet, path);
  await succeed(fleet, ['secrets', 'set', 'turn/secret'], { input: SECRET });
  for (const relay of RELAYS) {
    await out(fleet.host(relay), 'mkdir', '-p', '/etc/containers');
    await fleet.host(relay).writeFile('/etc/containers/storage.conf', STORAGE);
  }
  const install = 'ln -s /dev/null /etc/systemd/system/coturn.service; apt-get install -y -q coturn';
  await out(fleet.host(OUTSIDE), 'sh', '-c', install);
  return {
    fleet,
    server,
    site: (...changes) => changedSite(EXAMPLE, [IMAGE, `${params},`], ...changes),
    join: (relay, login = loginFor(server, SECRET)) => joinCall(fleet.host(relay).address, 3478, login),
    relayed: async (relay, { to, flags = [] } = {}) => {
      const peer = to === undefined ? ['-y'] : ['-e', to, '-r', '3480'];
      const { user, password } = loginFor(server, SECRET);
      const args = ['-u', user, '-w', password, ...flags, ...peer, '-m', '1', '-n', '3', fleet.host(relay).address];
      const { stdout, stderr } = await fleet.host(OUTSIDE).exec(['timeout', '20', 'turnutils_uclient', ...args]);
      return Number([...`${stdout}${stderr}`.matchAll(/tot_recv_msgs=(\d+)/g)].at(-1)?.[1] ?? 0);
    },
  };
}
