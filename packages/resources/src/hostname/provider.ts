import type { Host } from '../contract/host.ts';
import type { Observed, Provider } from '../contract/provider.ts';
import { runChecked } from '../host/checked.ts';
import { HOSTNAME } from '../host/locations.ts';
import { capturePaths, restorePaths } from '../host/path-prior.ts';
import { readEach } from '../host/read-each.ts';
import { lookAtFile, putFile, textOf } from '../host/regular-file.ts';
import type { HostnameParams } from './resource.ts';

export interface HostnameState {
  /** Hostname after the next boot. */
  readonly file: string | null;
  /** Current hostname. */
  readonly live: string;
}

const LIVE = '/proc/sys/kernel/hostname';

const liveName = async (host: Host): Promise<string> => ((await textOf(host, LIVE)) ?? '').trim();

/** Returns the first line that is neither blank nor a comment. See hostname(5). */
const parseHostname = (text: string): string | null =>
  text
    .split('\n')
    .map((line) => line.trim())
    .find((line) => line !== '' && !line.startsWith('#')) ?? null;

async function read(host: Host): Promise<Observed<HostnameState>> {
  const found = await lookAtFile(host, HOSTNAME);
  if (found.is === 'unknown') return found;
  const file = found.is === 'absent' ? null : parseHostname(new TextDecoder().decode(found.bytes));
  return { is: 'present', state: { file, live: await liveName(host) } };
}

async function setLive(host: Host, name: string): Promise<void> {
  if ((await liveName(host)) === name) return;
  await runChecked(host, `could not set the hostname to ${name}`, { argv: ['hostname', name], timeoutMs: 30_000 });
}

/** Manages the hostname. A host always has one, so removal is a no-op. */
export const hostnameProvider: Provider<HostnameParams, HostnameState> = {
  want: ({ name }) => ({ file: name, live: name }),
  read: (host, wanted) => readEach(wanted, () => read(host)),
  async write(host, changes) {
    for (const { params, found } of changes) {
      if (found.is === 'absent' || found.state.file !== params.name) {
        const content = new TextEncoder().encode(`${params.name}\n`);
        await putFile(host, HOSTNAME, { content, owner: 'root', group: 'root', mode: 0o644 });
      }
      await setLive(host, params.name);
    }
  },
  footprint: () => ({}),
  holdsData: true,
  alwaysExists: true,
  remove: async () => {},
  capture: async (host) => ({ paths: await capturePaths(host, [HOSTNAME]), state: { live: await liveName(host) } }),
  async restore(host, _params, { paths = {}, state = {} }) {
    await restorePaths(host, paths);
    if (typeof state.live === 'string' && state.live !== '') await setLive(host, state.live);
  },
};
