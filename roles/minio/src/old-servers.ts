import { ask, command, type Declared, type Host, programText, shellScript } from '@rolecall/roles';
import { sharedSettings } from './config.ts';
import { NOTHING_TO_RUN } from './drives.ts';
import type { Params } from './params.ts';
import { CLIENT } from './paths.ts';
import { effectiveParity, type Pool, urlOf } from './pools.ts';
import type { Decision } from './topology.ts';

const RELEASES = programText(new URL('./old-releases.sh', import.meta.url));
export const OLD_SERVERS_PROGRAM: string = shellScript(
  new URL('./environment.sh', import.meta.url),
  new URL('./old-servers.sh', import.meta.url),
);
const task = (name: string, args: readonly string[]) => ['sh', '-c', OLD_SERVERS_PROGRAM, 'old-servers', name, ...args];

/** Queries a host for the release of each running unit in `replaces`. */
export const askOldReleases = ({ params }: { readonly params: Params }) =>
  params.replaces.length === 0
    ? null
    : ask.command(['sh', '-c', RELEASES, 'old-releases', ...params.replaces], {
        reads: 'everything',
        timeoutMs: 20_000,
        parse: ({ stdout }): Readonly<Record<string, string>> =>
          Object.fromEntries([...stdout.matchAll(/^(\S+) (\S+)$/gm)].map((match) => match.slice(1))),
      });

/** A plan does not know the values of secrets, so this runs while a host is staged, before any server stops. */
export const checkOldServers = (units: readonly string[], pools: readonly Pool[], params: Params): Declared =>
  command("compare the old servers' root account and settings with the site", {
    argv: task('check', units),
    environment: {
      ...sharedSettings(params, pools),
      ROOT_USER: `${params.root.user}`,
      ROOT_PASSWORD: `${params.root.password}`,
    },
    changesNothing: true,
    onInterrupted: 'rerun',
  });

/**
 * Asks the old cluster for its parity with the staged mc, at the site's scheme and port. A resumed take-over has passed
 * this check, and its remaining old servers may have no quorum.
 */
export function checkOldCluster(
  host: Host,
  pools: readonly Pool[],
  params: Params,
  { retires }: Decision,
): readonly Declared[] {
  if (pools.some(({ hosts }) => hosts.some((name) => retires?.[name] === undefined))) return [];
  const client = `${CLIENT}/${params.client.version}/mc`;
  const urls = [host.address, '127.0.0.1'].map((address) => urlOf(address, params));
  return [
    command("compare the old servers' scheme, port and parity with the site", {
      argv: task('check-cluster', [client, `${effectiveParity(params, pools)}`, ...urls]),
      environment: { ROOT_USER: `${params.root.user}`, ROOT_PASSWORD: `${params.root.password}` },
      changesNothing: true,
      onInterrupted: 'rerun',
    }),
  ];
}

/** The outage starts here, so declare slow resources before it. */
export function retireOldServers(host: Host, { replaces }: Params, { retires }: Decision): readonly Declared[] {
  if (replaces.length === 0) return [];
  const name = `stop ${replaces.join(' and ')} permanently`;
  const units = retires?.[host.name];
  if (units === undefined) return [command(name, NOTHING_TO_RUN)];
  return [command(name, { argv: task('retire', units), unless: task('are-retired', units), mayStop: [...units] })];
}
