import { type Answers, type ClusterRecord, type DiagnosticText, RoleError, valuesByHost } from '@rolecall/roles';
import type { ConfiguredPool } from './answers.ts';
import { howToGrow, type Pool } from './pools.ts';

export interface Decision {
  /** Deployment ID on the drives, or null if the cluster has not been created. */
  readonly deployment: string | null;
  /** Hosts whose existing data is adopted. */
  readonly adopts?: readonly string[];
  /** The units in `replaces` that still run, by host. */
  readonly retires?: Readonly<Record<string, readonly string[]>>;
  /** Hosts with an mc of their own in the place of the role's link. */
  readonly keepsClient?: readonly string[];
  /** Hosts that may start with blank, stale or healing drives, each with the conditions of all its drives. */
  readonly refills?: Readonly<Record<string, readonly string[]>>;
  /** Set if the members run without `MINIO_UPDATE`, and the site does not set it either. */
  readonly checksForUpdates?: boolean;
  /** Users, policies and buckets that the site no longer declares, as `KIND NAME`. */
  readonly leftovers?: readonly string[];
  /** Shown by the plan. */
  readonly warnings?: readonly DiagnosticText[];
  readonly planSummary?: { readonly first?: string; readonly restart?: string };
}

/** Observations from the members. */
export interface Observed {
  readonly pools: Answers<readonly ConfiguredPool[]>;
  /** For each drive its deployment ID, `blank` or `unreadable`. */
  readonly deployments: Answers<readonly string[]>;
  readonly startedPools: Answers<number>;
}

/** The parameters that a running cluster constrains. */
export interface TopologyParams {
  readonly pools: readonly (Pool & ConfiguredPool)[];
}

/** Returns the distinct hosts in a list of endpoints. A single host's endpoints have none. */
const hostsIn = (endpoints: readonly string[]): readonly string[] => [
  ...new Set(endpoints.flatMap((endpoint) => /^https?:\/\/([^:/]+)/.exec(endpoint)?.[1] ?? [])),
];

/** Rejects changes to existing pools. New pools may only be appended. */
function checkPools(
  host: string,
  existing: readonly ConfiguredPool[],
  wanted: readonly (Pool & ConfiguredPool)[],
): void {
  for (const [index, pool] of existing.entries()) {
    const now = wanted[index];
    if (now !== undefined && samePool(pool, now)) continue;
    const was = hostsIn(pool.endpoints);
    const known = existing.map(({ endpoints }) => ({ hosts: hostsIn(endpoints) }));
    const more = wanted
      .flatMap(({ hosts }) => hosts)
      .filter((name) => !known.some(({ hosts }) => hosts.includes(name)));
    const of = was.length === 0 ? host : was.join(', ');
    throw new RoleError(
      'bad_params',
      `MinIO pool ${index + 1} cannot be changed. It was created with ${pool.endpoints.length} drives on ${of}, ` +
        `in sets of ${pool.setSize} and in a fixed order: ${howToGrow(known, more)}`,
    );
  }
}

const withoutScheme = ({ endpoints }: ConfiguredPool): string => endpoints.join().replace(/https?:/g, '');

const samePool = (left: ConfiguredPool, other: ConfiguredPool): boolean =>
  left.setSize === other.setSize && withoutScheme(left) === withoutScheme(other);

/** Returns the deployment on the drives, or null if none has one. @throws RoleError if there are several */
function deploymentOf({ deployments }: Observed): string | null {
  const [first, ...others] = valuesByHost(deployments).flatMap(([host, ids]) =>
    ids.flatMap((id) => (id === 'blank' || id === 'unreadable' ? [] : [{ host, id }])),
  );
  const other = others.find(({ id }) => id !== first?.id);
  if (first === undefined || other === undefined) return first?.id ?? null;
  const have = first.host === other.host ? `${first.host} has` : `${first.host} and ${other.host} have`;
  throw new RoleError(
    'bad_params',
    `${have} drives from different MinIO clusters: move the wrong cluster's data elsewhere`,
  );
}

/** Lists the drives of a pool in MinIO's order: the host's name for a blank drive, and null for any other. */
function blankDrives({ hosts, drives }: Pool, { deployments }: Observed): readonly (string | null)[] {
  const known = new Map(valuesByHost(deployments));
  return drives.flatMap((_, drive) => hosts.map((host) => (known.get(host)?.[drive] === 'blank' ? host : null)));
}

const hostsOf = (blank: readonly string[]): string => [...new Set(blank)].sort().join(', ');

/** The pools that have held data. Later ones are new, so their drives may be blank. */
export const poolsInUse = (pools: readonly Pool[], { startedPools }: Pick<Observed, 'startedPools'>): readonly Pool[] =>
  pools.slice(0, Math.max(1, ...valuesByHost(startedPools).map(([, count]) => count)));

/** The start guard would refuse the empty drives that a restore needs. */
export const RESTORE_STEPS =
  'stop minio and mount empty drives on every member. Unless the host was reinstalled, also run "/usr/local/sbin/rolecall-guard-minio reset" there. Then run controller restore USE --from latest';

/**
 * MinIO formats a pool whose drives are all blank, and waits forever if most are. Rebuilt hosts have no start guard
 * yet, so the plan must reject this too.
 */
function refuseLostPools(answers: Observed, pools: readonly Pool[]): void {
  for (const [index, pool] of poolsInUse(pools, answers).entries()) {
    const drives = blankDrives(pool, answers);
    const blank = drives.filter((host) => host !== null);
    if (blank.length * 2 <= drives.length) continue;
    const which =
      blank.length === drives.length && pools.length === 1
        ? 'the drives of all MinIO members are empty'
        : `${blank.length} of the ${drives.length} drives in MinIO pool ${index + 1} are empty (on ${hostsOf(blank)})`;
    throw new RoleError(
      'no_majority',
      `${which}, but they had data before: mount them again. To start from scratch, apply the site once without this role first. To use a backup, ${RESTORE_STEPS}`,
    );
  }
}

/**
 * Checks the desired pools against those that the responding members have. If none responds, the site's record is
 * checked instead.
 */
export function decide({
  record,
  answers,
  wanted,
}: {
  readonly record: ClusterRecord | null;
  readonly answers: Observed;
  readonly wanted: TopologyParams;
}): Decision {
  const deployment = deploymentOf(answers);
  // A configuration written before the cluster formed may still change.
  if (deployment !== null || record?.formed === true) {
    for (const [host, existing] of valuesByHost(answers.pools)) checkPools(host, existing, wanted.pools);
  }
  if (record?.formed === true) refuseLostPools(answers, wanted.pools);
  return { deployment };
}
