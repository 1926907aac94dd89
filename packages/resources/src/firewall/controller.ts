import { isIP } from 'node:net';
import { ResourceError } from '../contract/error.ts';
import type { Host, HostLink } from '../contract/host.ts';
import { lastLines } from '../host/checked.ts';
import type { FirewallParams } from './resource.ts';
import { type ControllerEndpoint, reachLines } from './ruleset.ts';

/** Resolves the controller's addresses. Returns undefined if there is no connection or `allowController` is off. */
export async function reachOf(
  host: Host,
  { allowController }: FirewallParams,
): Promise<ControllerEndpoint | undefined> {
  if (!allowController || host.link === undefined) return undefined;
  const { controller, standbys = [] } = host.link;
  const leader = await resolve(host, controller);
  if (standbys.length === 0) return leader;
  // The agent cannot connect to a name that does not resolve either. Once it does, the missing rule shows as drift.
  const resolved = await Promise.all(standbys.map((standby) => resolve(host, standby).catch(() => [])));
  return { ...leader, standbys: resolved.flat() };
}

async function resolve(host: Host, { host: name, port }: HostLink['controller']): Promise<ControllerEndpoint> {
  if (isIP(name) !== 0) return { addresses: [name], port };
  const argv = ['getent', 'ahosts', name];
  const completed = await host.query(argv);
  const addresses = [...new Set(completed.stdout.split('\n').map((line) => line.split(' ')[0] ?? ''))];
  const known = addresses.filter((address) => isIP(address) !== 0).sort();
  if (known.length > 0) return { addresses: known, port };
  throw new ResourceError('unknown_controller', `could not resolve the controller's name ${name}.`, {
    command: argv,
    lastLines: lastLines(completed),
    hint: 'Check that the host can reach its name server. The firewall needs the address to allow traffic to the controller.',
  });
}

/**
 * Checks the rules against the controller's addresses. If DNS is down, the previously resolved addresses are accepted.
 */
export async function allowsController(host: Host, params: FirewallParams, lines: readonly string[]): Promise<boolean> {
  const reach = await reachOf(host, params).catch(() => null);
  if (reach === null) return lines.length > 0;
  return lines.join('\n') === (reach === undefined ? [] : reachLines(reach)).join('\n');
}
