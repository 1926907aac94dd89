import { type Host, hostPort, RoleError, refuse } from '@rolecall/roles';
import type { Params } from './params.ts';

/** A server pool: the drives of hosts that were added together. Neither the drives nor their order can change. */
export interface Pool {
  readonly hosts: readonly string[];
  readonly drives: readonly string[];
  readonly setSize: number;
}

const MAX_SET = 16;

/** Returns the largest set size that takes the same number of drives from each host. */
function largestSet(hosts: number, drives: number): number {
  const total = hosts * drives;
  const sizes = Array.from({ length: MAX_SET }, (_, index) => MAX_SET - index);
  return sizes.find((size) => total % size === 0 && (size % hosts === 0 || hosts % size === 0)) ?? 1;
}

/**
 * Returns the pools that the site declares.
 * @throws RoleError if a host is in no pool, or in two
 */
export function poolsOf(params: Params, peers: readonly Pick<Host, 'name'>[]): readonly Pool[] {
  const names = peers.map(({ name }) => name);
  const declared = params.pools.length === 0 ? [{ hosts: names }] : params.pools;
  const listed = declared.flatMap(({ hosts }) => hosts);
  const duplicate = listed.find((host, index) => listed.indexOf(host) !== index);
  if (duplicate !== undefined) refuse(`${duplicate} is in two MinIO pools`);
  const foreign = listed.find((host) => !names.includes(host));
  if (foreign !== undefined) refuse(`${foreign} is listed in a MinIO pool, but the role is not assigned to it`);
  const unassigned = names.find((host) => !listed.includes(host));
  if (unassigned !== undefined)
    refuse(`${unassigned} is not in any MinIO pool: ${howToGrow(params.pools, [unassigned])}`);
  return declared.map(({ hosts, ...own }: Params['pools'][number]) => {
    const drives = own.drives ?? params.drives;
    return { hosts, drives, setSize: own.setSize ?? params.setSize ?? largestSet(hosts.length, drives.length) };
  });
}

/** Returns a hint that shows how to add hosts as a new pool. */
export function howToGrow(pools: readonly Pick<Pool, 'hosts'>[], more: readonly string[]): string {
  const list = (hosts: readonly string[]): string => `{ hosts: [${hosts.map((name) => `'${name}'`).join(', ')}] }`;
  const lists = [...pools.map(({ hosts }) => list(hosts)), more.length > 0 ? list(more) : '{ hosts: […] }'];
  return `to expand the cluster, add a pool: pools: [${lists.join(', ')}]`;
}

/** Returns MinIO's default parity for a set size (the STANDARD storage class). */
const defaultParity = (setSize: number): number =>
  setSize === 1 ? 0 : setSize <= 3 ? 1 : setSize <= 5 ? 2 : setSize <= 7 ? 3 : 4;

/**
 * Returns the parity for all pools. Checks that each multi-host pool can still read and write after losing any one
 * host.
 * @throws RoleError
 */
export function parityOf({ parity: desired }: Pick<Params, 'parity'>, pools: readonly Pool[]): number {
  const parity = desired ?? Math.min(...pools.map(({ setSize }) => defaultParity(setSize)));
  for (const [index, { hosts, drives, setSize }] of pools.entries()) {
    const pool = `MinIO pool ${index + 1}`;
    const total = hosts.length * drives.length;
    if (total % setSize !== 0)
      refuse(`${pool} has ${total} drives, which is not a multiple of the set size ${setSize}`);
    if (parity * 2 > setSize)
      refuse(
        `${pool} has sets of ${setSize} drives, so parity ${parity} is too high: the maximum is half the set size`,
      );
    // If parity and data drives are equal in number, the write quorum is one higher.
    const spare = parity * 2 === setSize ? parity - 1 : parity;
    const drivesPerHost = Math.ceil(setSize / hosts.length);
    if (hosts.length > 1 && drivesPerHost > spare) {
      refuse(
        `${pool} has ${drivesPerHost} drives per host in each set of ${setSize}, but parity ${parity} only tolerates the loss of ${spare}: add hosts, or change the parity`,
      );
    }
  }
  return parity;
}

/**
 * The parity that new objects get. `settings` can override the `parity` parameter, and must pass the same checks.
 * @throws RoleError
 */
export function effectiveParity(params: Pick<Params, 'parity' | 'settings'>, pools: readonly Pool[]): number {
  const parity = parityOf(params, pools);
  const override = /^EC:(\d+)$/.exec(params.settings.MINIO_STORAGE_CLASS_STANDARD ?? '')?.[1];
  return override === undefined ? parity : parityOf({ parity: Number(override) }, pools);
}

/** How many drives of a set may be incomplete. MinIO goes by each object's own parity, so the lowest declared one counts. */
export function lowestParity(params: Pick<Params, 'parity' | 'settings'>, pools: readonly Pool[]): number {
  const reduced = /^EC:(\d+)$/.exec(params.settings.MINIO_STORAGE_CLASS_RRS ?? '')?.[1];
  return Math.min(effectiveParity(params, pools), Number(reduced ?? Number.POSITIVE_INFINITY));
}

/**
 * Returns true if an object that one host missed is still readable while another host is offline. One heal after a
 * rolling restart is then enough. This is never true for three hosts, because the parity is at most half of a set and
 * two hosts hold more than that.
 */
export const toleratesTwoHosts = (pools: readonly Pool[], parity: number): boolean =>
  pools.every(({ hosts, setSize }) => 2 * Math.ceil(setSize / hosts.length) <= parity);

type Listener = Pick<Params, 'port' | 'tls'>;

/** Returns the URL of the server at a host name or address. */
export const urlOf = (host: string, { port, tls }: Listener): string =>
  `${tls ? 'https' : 'http'}://${hostPort(host, port)}`;

/**
 * Returns a pool's endpoints in MinIO's order. Hosts vary fastest, so the adjacent drives that form a set are on
 * different hosts. A single host uses plain paths.
 */
export const endpointsOf = ({ hosts, drives }: Pool, listener: Listener, alone: boolean): readonly string[] =>
  drives.flatMap((drive) => hosts.map((host) => (alone ? drive : `${urlOf(host, listener)}${drive}`)));

/** Lists a pool's drives in MinIO's order, each with its host, its index on that host, and its erasure set. */
export const placesOf = ({ hosts, drives, setSize }: Pool): readonly { host: string; drive: number; set: number }[] =>
  drives.flatMap((_, drive) =>
    hosts.map((host, index) => ({ host, drive, set: Math.floor((drive * hosts.length + index) / setSize) })),
  );

/** Returns the pool that contains a host. */
export function poolOf(pools: readonly Pool[], { name }: Pick<Host, 'name'>): Pool {
  const found = pools.find(({ hosts }) => hosts.includes(name));
  if (found === undefined) throw new RoleError('bad_params', `${name} is not in any MinIO pool`);
  return found;
}
