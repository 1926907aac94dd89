import { type Answered, distributionOf, type Host, refuse } from '@rolecall/roles';
import type { Params } from './params.ts';
import { defaultVersionOn, RHEL_DATA, refuseUnsupportedOnRhel } from './rhel.ts';

/** The lines that inspect.sh printed, each split into words. */
export type Found = readonly (readonly string[])[];

export interface Cluster {
  readonly version: number;
  readonly name: string;
  readonly port: number;
  readonly data: string;
}

export interface Decision extends Cluster {
  readonly hbaFile: string;
  readonly isTuned: boolean;
  /** Whether the host's own configuration already listens on the host's address. */
  readonly isReachable: boolean;
  readonly hasRestartFile: boolean;
  /** The use has had data, but this host has no cluster. */
  readonly isLost: boolean;
  /** A restore was interrupted or failed, so the data directory must not be started as it is. */
  readonly isHalfRestored: boolean;
  /** The cluster that has the data, if the site asks for a later major version. */
  readonly upgradeFrom: Cluster | null;
  readonly warnings: readonly string[];
}

interface Situation {
  readonly use: string;
  readonly params: Params;
  readonly host: Host;
  readonly appliedOn: readonly string[];
}

const MIN_VERSION = 13;

export const configOf = ({ version, name }: Pick<Cluster, 'version' | 'name'>): string =>
  `/etc/postgresql/${version}/${name}`;

const linesOf = (found: Found, word: string): Found =>
  found.filter(([first]) => first === word).map((line) => line.slice(1));

function existingCluster({ params, host }: Situation, found: Found): Cluster | undefined {
  // The target of an unfinished upgrade has no usable data.
  const isUnfinished = (version = '', name = ''): boolean =>
    linesOf(found, 'upgrading').some((line) => line[0] === version && line[1] === name);
  const clusters = linesOf(found, 'cluster')
    .filter(([version, name]) => !isUnfinished(version, name))
    .map(([version, name = '', port, data = '']) => ({ version: Number(version), name, port: Number(port), data }))
    .filter(({ name }) => (params.cluster ?? name) === name);
  const all = clusters.map(({ version, name }) => `${version}/${name}`).join(', ');
  // pg_upgradecluster leaves the old cluster in place, and disables it.
  const isSuperseded = ({ version, name }: Cluster): boolean =>
    linesOf(found, 'disabled').some((line) => line[0] === `${version}` && line[1] === name) &&
    clusters.some((other) => other.name === name && other.version > version);
  const current = clusters.filter((cluster) => !isSuperseded(cluster));
  const exact = current.filter(({ version }) => (params.version ?? version) === version);
  const matching = exact.length > 0 ? exact : current.filter(({ version }) => version < (params.version ?? 0));
  if (matching.length > 1)
    refuse(`${host.name} has several PostgreSQL clusters: ${all}. Choose one with \`version\` and \`cluster\``);
  if (matching.length === 0 && clusters.length > 0) {
    const newest = Math.max(...current.map(({ version }) => version));
    refuse(
      `The data on ${host.name} is in PostgreSQL ${newest}, and cannot be downgraded to ${params.version}. Change \`version\``,
    );
  }
  return matching[0];
}

/** An upgrade copies the data, so the new cluster needs a directory of its own. */
function upgraded({ params: { version, data }, host }: Situation, old: Cluster): Cluster | undefined {
  if (version === undefined || version === old.version) return undefined;
  if (data === old.data)
    refuse(
      `PostgreSQL ${version} on ${host.name} needs another data directory than ${old.data}. Change or omit \`data\``,
    );
  const renamed = old.data.replace(new RegExp(`(?<=[/-])${old.version}(?=/|$)`), `${version}`);
  return { ...old, version, data: data ?? (renamed === old.data ? `${old.data}-${version}` : renamed) };
}

function refuseTakeOver({ params, host }: Situation, cluster: Cluster, has: (fact: string) => boolean): void {
  const where = `PostgreSQL ${cluster.version}/${cluster.name} on ${host.name}`;
  if (!(cluster.version >= MIN_VERSION)) refuse(`${where} is too old. This role needs version ${MIN_VERSION} or later`);
  if (has('standby')) refuse(`${where} is a standby. This role manages only a primary`);
  for (const key of ['data', 'port'] as const) {
    if ((params[key] ?? cluster[key]) === cluster[key]) continue;
    refuse(
      `${where} has the ${key === 'data' ? 'data directory' : key} ${cluster[key]}, not ${params[key]}. Change it on the host first, or omit \`${key}\``,
    );
  }
  if (params.backups !== undefined && has('archives')) {
    refuse(
      `${where} already archives its WAL, which \`backups\` would end. Remove its archive_command, or omit \`backups\``,
    );
  }
}

function newCluster({ params, host }: Situation, found: Found): Cluster {
  const version =
    params.version ??
    Number(
      linesOf(found, 'default')[0]?.[0] ??
        refuse(`The default version of PostgreSQL on ${host.name} is not known. Set \`version\``),
    );
  const name = params.cluster ?? 'main';
  return { version, name, port: params.port ?? 5432, data: params.data ?? `/var/lib/postgresql/${version}/${name}` };
}

function newRhelCluster({ params, host }: Situation, found: Found): Cluster {
  const version = params.version ?? Number(linesOf(found, 'default')[0]?.[0] ?? defaultVersionOn(host));
  if (!(version >= MIN_VERSION)) refuse(`Set \`version\` to ${MIN_VERSION} or later for ${host.name}`);
  return { version, name: 'main', port: params.port ?? 5432, data: RHEL_DATA };
}

/** Chooses the cluster to manage, and refuses an unsafe take-over. */
export function decide(situation: Situation, answer: Answered<Found> | undefined): Decision {
  const { use, params, host, appliedOn } = situation;
  if (answer?.is !== 'value')
    return refuse(`Cannot inspect PostgreSQL on ${host.name}: ${answer?.reason ?? 'it did not respond'}`);
  const found = answer.value;
  const [foreign] = linesOf(found, 'foreign');
  if (foreign !== undefined) refuse(`PostgreSQL on ${host.name} cannot be taken over, because ${foreign.join(' ')}`);
  const existing = existingCluster(situation, found);
  const isRhel = distributionOf(host).family === 'rhel';
  const cluster = existing ?? (isRhel ? newRhelCluster : newCluster)(situation, found);
  const factOf = (word: string) =>
    linesOf(found, word).find(([version, name]) => version === `${cluster.version}` && name === cluster.name);
  const has = (word: string): boolean => factOf(word) !== undefined;
  const target = existing && upgraded(situation, existing);
  if (isRhel) refuseUnsupportedOnRhel(host, params, target !== undefined);
  if (existing !== undefined) refuseTakeOver(situation, { ...existing, data: (target ?? existing).data }, has);
  const hbaFile = factOf('hba_file')?.[2] || `${isRhel ? cluster.data : configOf(cluster)}/pg_hba.conf`;
  const listens = factOf('listen_addresses')?.[2]?.split(',') ?? [];
  return {
    ...(target ?? cluster),
    upgradeFrom: target === undefined ? null : cluster,
    hbaFile: target === undefined ? hbaFile : `${configOf(target)}/pg_hba.conf`,
    isTuned: params.tune ?? (existing === undefined || has('tuned')),
    isReachable: !has('listens-by-role') && listens.some((address) => ['*', '0.0.0.0', host.address].includes(address)),
    hasRestartFile: has('restart-file'),
    isLost: existing === undefined && appliedOn.length > 0 && !params.replace.includes(host.name),
    isHalfRestored: has('restoring'),
    warnings:
      cluster.version <= 14 && target === undefined
        ? [`Upstream no longer maintains PostgreSQL ${cluster.version}, which ${use} runs`]
        : [],
  };
}
