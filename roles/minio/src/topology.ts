import { type Answers, type ClusterRecord, RoleError, valuesByHost } from '@rolecall/roles';
import type { ToldPool } from './answers.ts';
import { howToGrow, type Pool } from './pools.ts';

export interface Decision {
  /** The cluster whose data lies on the drives; none before it was founded. */
  readonly deployment: string | null;
  /** Hosts with data of a server that was there before this role. */
  readonly adopts?: readonly string[];
}

/** What members were asked for. */
export interface Observed {
  readonly pools: Answers<readonly ToldPool[]>;
  /** The deployment ID on each readable drive, or null if it is blank. */
  readonly deployments: Answers<readonly (string | null)[]>;
  readonly startedPools: Answers<number>;
}

/** What a site asks for, as far as a running cluster cannot take it otherwise. */
export interface Wanted {
  readonly pools: readonly (Pool & ToldPool)[];
}

/** Hosts in the addresses of drives, each once; a single host's drives have none. */
const hostsIn = (endpoints: readonly string[]): readonly string[] => [
  ...new Set(endpoints.flatMap((endpoint) => /^https:\/\/([^:/]+)/.exec(endpoint)?.[1] ?? [])),
];

/** What a pool began with holds for good; what is wanted may add pools behind it. */
function checkPools(host: string, had: readonly ToldPool[], wanted: readonly (Pool & ToldPool)[]): void {
  for (const [index, pool] of had.entries()) {
    const now = wanted[index];
    if (now !== undefined && same(pool, now)) continue;
    const was = hostsIn(pool.endpoints);
    const known = had.map(({ endpoints }) => ({ hosts: hostsIn(endpoints) }));
    const more = wanted
      .flatMap(({ hosts }) => hosts)
      .filter((name) => !known.some(({ hosts }) => hosts.includes(name)));
    const of = was.length === 0 ? host : was.join(', ');
    throw new RoleError(
      'bad_params',
      `pool ${index + 1} of MinIO keeps the ${pool.endpoints.length} drives on ${of} that it was founded with, in sets of ${pool.setSize} and in their order, and cannot become another one: ${howToGrow(known, more)}`,
    );
  }
}

const same = (one: ToldPool, other: ToldPool): boolean =>
  one.setSize === other.setSize && one.endpoints.join() === other.endpoints.join();

/** Returns the deployment on the drives, or null if none has one. @throws RoleError if there are several */
function deploymentOf({ deployments }: Observed): string | null {
  const [first, ...others] = valuesByHost(deployments).flatMap(([host, ids]) =>
    ids.flatMap((id) => (id === null ? [] : [{ host, id }])),
  );
  const other = others.find(({ id }) => id !== first?.id);
  if (first === undefined || other === undefined) return first?.id ?? null;
  const have = first.host === other.host ? `${first.host} has` : `${first.host} and ${other.host} have`;
  throw new RoleError(
    'bad_params',
    `${have} drives of different clusters of MinIO: move the data of the wrong one away`,
  );
}

/**
 * MinIO formats a pool whose drives are all blank, and waits forever if most are. Rebuilt hosts have no start guard yet,
 * so the plan must refuse too.
 */
function refuseLostPools(record: ClusterRecord | null, answers: Observed, { pools }: Wanted): void {
  if (record?.formed !== true) return;
  const started = Math.max(1, ...valuesByHost(answers.startedPools).map(([, count]) => count));
  for (const [index, { hosts, drives }] of pools.slice(0, started).entries()) {
    const blank = valuesByHost(answers.deployments)
      .filter(([host]) => hosts.includes(host))
      .flatMap(([host, ids]) => ids.flatMap((id) => (id === null ? [host] : [])));
    const total = hosts.length * drives.length;
    if (blank.length * 2 <= total) continue;
    const which =
      blank.length === total && pools.length === 1
        ? 'the drives of all members of MinIO are empty'
        : `${blank.length} of the ${total} drives in pool ${index + 1} of MinIO are empty (on ${[...new Set(blank)].join(', ')})`;
    throw new RoleError(
      'no_majority',
      `${which}, though there was data: mount them again; to start from scratch, run controller destroy first`,
    );
  }
}

/** Members that answer decide which pools there are; where none does, the site's own record knows. */
export function decide({
  record,
  answers,
  wanted,
}: {
  readonly record: ClusterRecord | null;
  readonly answers: Observed;
  readonly wanted: Wanted;
}): Decision {
  const deployment = deploymentOf(answers);
  // What was written before anything was founded binds nobody.
  if (deployment !== null || record?.formed === true) {
    for (const [host, had] of valuesByHost(answers.pools)) checkPools(host, had, wanted.pools);
  }
  refuseLostPools(record, answers, wanted);
  return { deployment };
}
