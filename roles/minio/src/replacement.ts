import { type Answers, type Host, hostInUrl, refuse, valuesByHost } from '@rolecall/roles';
import { isAlone } from './config.ts';
import { refuseDowngrade } from './downgrade.ts';
import type { Params } from './params.ts';
import { endpointsOf, type Pool, placesOf } from './pools.ts';
import type { Before } from './take-over.ts';
import { isOlder, timestampOf } from './versions.ts';

/**
 * Earlier releases encrypt users and settings with the root password. Only the releases from this one until April 2023
 * convert them (cmd/config-encrypted.go). Objects need no conversion.
 */
const OLDEST = '2021-05-11';
const INTERMEDIATE = 'RELEASE.2022-10-24T18-35-07Z';

function checkRelease(host: string, unit: string, release: string, params: Params): void {
  if (timestampOf(release) === undefined)
    refuse(`cannot tell which MinIO release ${unit} runs on ${host}: its binary must print a date for --version`);
  if (isOlder(release, OLDEST)) {
    refuse(
      `${unit} on ${host} runs MinIO ${release}, which is too old to take over. First upgrade all old servers to ` +
        `${INTERMEDIATE}, which converts their users and settings. Current releases no longer do that. ` +
        'If the drives are on the system disk, add MINIO_CI_CD=1 to the environment of each old server before you ' +
        'upgrade it, or that release refuses them',
    );
  }
  refuseDowngrade(params, { [host]: { is: 'value', value: release } });
}

/** Expands MinIO's ranges, such as `{01...04}`. The first range varies fastest. */
function expand(argument: string): readonly string[] {
  const [, before, first = '', last, after] = /^(.*)\{(\d+)\.\.\.(\d+)\}(.*)$/.exec(argument) ?? [];
  if (last === undefined) return [argument];
  const numbers = Array.from({ length: Number(last) - Number(first) + 1 }, (_, index) => `${Number(first) + index}`);
  return numbers.flatMap((number) => expand(`${before}${number.padStart(first.length, '0')}${after}`));
}

/** A copy of a drive records the same position as the original, so the paths must match the server's. */
function checkEndpoints(server: string, endpoints: readonly string[], pools: readonly Pool[], params: Params): void {
  if (endpoints.length === 0) refuse(`${server} cannot be replaced, because its command line does not list its drives`);
  const paths = endpoints.map((endpoint) => endpoint.replace(/^https?:\/\/[^/]+|\/$/g, ''));
  if (paths.join() !== pools.flatMap((pool) => endpointsOf(pool, params, true)).join()) {
    const drives = [...new Set(paths)].map((path) => `'${path}'`).join(', ');
    refuse(
      `${server} uses other drives than the site, or another order: ${endpoints.join(' ')}. ` +
        `Declare all of its hosts, and set drives: [${drives}]`,
    );
  }
  // A single server lists plain paths, so `checkOldCluster` tests its scheme and port.
  const [, scheme, port] = /^(https?):\/\/[^/]*?(?::(\d+))?\//.exec(endpoints[0] ?? '') ?? [];
  if (scheme !== undefined && params.tls !== (scheme === 'https'))
    refuse(`the clients of ${server} use ${scheme}: set tls: ${!params.tls}. You can change it after the take-over`);
  if (port !== undefined && !endpoints.some((endpoint) => endpoint.includes(`:${params.port}/`)))
    refuse(`the old MinIO servers do not listen on port ${params.port}: set port: ${port}`);
}

/**
 * Returns the units in `replaces` that still run, by host. `takeOver` and `checkOldHosts` check the hosts.
 * @throws RoleError if the role's servers cannot take their place. No host has been changed at that point.
 */
export function findReplaced(
  peers: readonly Host[],
  answers: Pick<Before, 'found' | 'place'> & { readonly oldReleases: Answers<Readonly<Record<string, string>>> },
  pools: readonly Pool[],
  params: Params,
  isFormed: boolean,
): Readonly<Record<string, readonly string[]>> {
  if (params.replaces.length === 0) return {};
  const releases = new Map(valuesByHost(answers.oldReleases));
  const retires: Record<string, readonly string[]> = {};
  for (const [host, { runs, rests }] of valuesByHost(answers.found)) {
    const stopped = rests.find((unit) => params.replaces.includes(unit));
    if (stopped !== undefined)
      refuse(`${stopped} is stopped on ${host}, so its drives and settings cannot be checked: start it first`);
    for (const { unit, drives } of runs.filter(({ unit }) => params.replaces.includes(unit))) {
      checkRelease(host, unit, releases.get(host)?.[unit] ?? '', params);
      checkEndpoints(`${unit} on ${host}`, drives.flatMap(expand), pools, params);
      retires[host] = [...(retires[host] ?? []), unit];
    }
  }
  const hasOldServers = Object.keys(retires).length > 0;
  for (const { name } of hasOldServers || !isFormed ? peers : []) {
    if ((answers.found[name]?.is ?? 'unknown') === 'unknown')
      refuse(
        `cannot look for old MinIO servers on ${name}: a take-over needs all hosts online. Bring it back, and apply again`,
      );
    if (hasOldServers && answers.place[name]?.is !== 'value')
      refuse(`${name} has no MinIO data on its first drive: declare exactly the hosts of the old cluster`);
  }
  return retires;
}

/** Compares the hosts in a server's endpoints with the site's. Names are not resolved. */
function checkHosts(
  server: string,
  endpoints: readonly string[],
  pools: readonly Pool[],
  peers: readonly Host[],
): void {
  const owners = pools.flatMap(placesOf).map(({ host }) => host);
  const oldHosts = endpoints.map((endpoint) => /^https?:\/\/(\[.*\]|[^:/]+)/.exec(endpoint)?.[1] ?? '');
  const oldHostOf = (name: string): string => oldHosts[owners.indexOf(name)] ?? '';
  if (owners.some((name, index) => oldHosts[index] !== oldHostOf(name))) {
    refuse(
      `${server} does not list its hosts in the same order for each drive (${endpoints.join(' ')}), ` +
        'which this role does not support: mirror its buckets elsewhere (mc mirror)',
    );
  }
  const fixes = peers.flatMap(({ name, address }) => {
    const old = oldHostOf(name);
    const hasMoved = /^(\[.*\]|[\d.]+)$/.test(old) && old !== hostInUrl(address);
    return hasMoved ? [`address: '${old.replace(/[[\]]/g, '')}' for ${name} (now ${address})`] : [];
  });
  if (fixes.length > 0)
    refuse(`${server} reaches its members at other addresses than the site: in \`hosts\`, set ${fixes.join(', ')}`);
}

/**
 * Keeps the traffic between members on its network. Call it after `takeOver`, because a wrong order of the hosts would
 * look like wrong addresses.
 * @throws RoleError
 */
export function checkOldHosts(
  peers: readonly Host[],
  { found }: Pick<Before, 'found'>,
  pools: readonly Pool[],
  { replaces }: Params,
): void {
  if (isAlone(pools)) return;
  for (const [host, { runs }] of valuesByHost(found)) {
    for (const { unit, drives } of runs.filter(({ unit }) => replaces.includes(unit)))
      checkHosts(`${unit} on ${host}`, drives.flatMap(expand), pools, peers);
  }
}
