import { type Answered, type DiagnosticText, diagnostic, distributionOf, refuse } from '@rolecall/roles';
import { type Cluster, existingCluster, type Found, linesOf, type Situation, unconfiguredCluster } from './clusters.ts';
import { OPT_OUT, refuseConflicts, switchWarnings } from './repository/decide.ts';
import { defaultVersionOn, RHEL_DATA, refuseUnsupportedOnRhel } from './rhel.ts';

export interface Decision extends Cluster {
  readonly hbaFile: string;
  readonly isTuned: boolean;
  /** Whether the host's own configuration already listens on the host's address. */
  readonly isReachable: boolean;
  readonly hasRestartFile: boolean;
  /** Whether the role's own file sets the port, because the site has changed it. */
  readonly setsPort?: boolean;
  /** The port that this apply moves the server away from. */
  readonly previousPort?: number;
  /** The use has had data, but this host has no cluster. */
  readonly isLost: boolean;
  /** The data directory exists without its configuration, as on a reinstalled system. */
  readonly isUnconfigured: boolean;
  /** The apply creates an empty cluster in place of the lost one, as the site allows. */
  readonly isReplaced: boolean;
  /** The use is new, or the site lists the host in `replace`. */
  readonly mayBeEmpty: boolean;
  /** The apply creates the use's first cluster, so there is no data yet. */
  readonly isNew: boolean;
  /** Whether the host already has createcluster.conf. */
  readonly hasDefaults: boolean;
  /** A restore was interrupted or failed, so the data directory must not be started as it is. */
  readonly isHalfRestored: boolean;
  /** The cluster that has the data, if the site asks for a later major version. */
  readonly upgradeFrom: Cluster | null;
  readonly warnings: readonly DiagnosticText[];
  readonly planSummary?: { readonly first?: string; readonly restart?: string };
}

const MIN_VERSION = 13;

export const configOf = ({ version, name }: Pick<Cluster, 'version' | 'name'>): string =>
  `/etc/postgresql/${version}/${name}`;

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

function refuseTakeOver({ params, host, backups }: Situation, cluster: Cluster, has: (fact: string) => boolean): void {
  const where = `PostgreSQL ${cluster.version}/${cluster.name} on ${host.name}`;
  if (!(cluster.version >= MIN_VERSION))
    refuse(`${where} is too old. This role needs version ${MIN_VERSION} or later: upgrade it by hand first`);
  if (has('standby'))
    refuse(`${where} is a standby. This role manages only a primary: assign it to that host, or promote this one`);
  if ((params.port ?? cluster.port) !== cluster.port && has('port-altered'))
    refuse(
      `${where} has its port from ALTER SYSTEM, which overrides \`port\`. Run "ALTER SYSTEM RESET port" there, restart the server, and apply again`,
    );
  if ((backups ?? params.backups) !== undefined && has('archives')) {
    refuse(
      `${where} already archives its WAL, which \`backups\` would end. Remove its archive_command, or ${backups ? OPT_OUT : 'omit `backups`'}`,
    );
  }
}

function refuseUnmovedData({ params, host }: Situation, { version, name, data: from }: Cluster, found: Found): void {
  const { data: to = from } = params;
  if (to === from) return;
  const stop = `systemctl stop postgresql@${version}-${name}`;
  // Repeating the command must not copy the remaining old files over the live data.
  const isFree = `test ! -e ${to}/global`;
  const each = `find ${from}/ -mindepth 1 -maxdepth 1 ! -name lost+found ! -path ${to} -exec`;
  // Between disks, an interrupted mv would leave neither directory complete.
  const copy = `install -d -o postgres -g postgres -m 700 ${to} && ${each} cp -at ${to} {} + && sync`;
  const configure = `pg_conftool ${version} ${name} set data_directory ${to}`;
  const advice =
    linesOf(found, 'occupied').length > 0
      ? `${to} already has files. If an interrupted copy left them, move them away. Only if you moved all of the data there yourself, run "${stop} && ${configure}" on the host. Then apply again`
      : `To move the data, first mount any new disk. Then run "${isFree} && ${stop} && ${copy} && ${configure} && ${each} rm -r {} +" on the host, and apply again`;
  refuse(
    `PostgreSQL ${version}/${name} on ${host.name} has the data directory ${from}, not ${to}. ${advice}. To keep the current directory, omit \`data\``,
  );
}

/** Without its WAL, no backup can be restored. */
function refuseOtherArchiving({ use, params: { backups, settings, restoring } }: Situation): void {
  if (backups === undefined || restoring !== undefined) return;
  const { archive_mode: mode, archive_command: command, archive_library: library } = settings;
  if (/^(off|false|no|0)$/i.test(`${mode}`) || /^((\/usr)?\/bin\/)?true$|^$/.test(`${command}`) || library)
    refuse(
      `the \`settings\` of ${use} would keep its WAL from its \`backups\`. Remove archive_mode, archive_command and archive_library`,
    );
}

function newCluster({ params, host }: Situation, found: Found): Cluster {
  const version =
    params.version ??
    Number(
      linesOf(found, 'default')[0]?.[0] ??
        refuse(`the default version of PostgreSQL on ${host.name} is not known. Set \`version\``),
    );
  const name = params.cluster ?? 'main';
  return { version, name, port: params.port ?? 5432, data: params.data ?? `/var/lib/postgresql/${version}/${name}` };
}

function newRhelCluster({ params, host }: Situation, found: Found): Cluster {
  const version = params.version ?? Number(linesOf(found, 'default')[0]?.[0] ?? defaultVersionOn(host));
  if (!(version >= MIN_VERSION)) refuse(`set \`version\` to ${MIN_VERSION} or later for ${host.name}`);
  return { version, name: 'main', port: params.port ?? 5432, data: RHEL_DATA };
}

/** Chooses the cluster to manage, and refuses an unsafe take-over. */
export function decide(situation: Situation, answer: Answered<Found> | undefined): Decision {
  const { use, params, host, appliedOn } = situation;
  if (answer?.is !== 'value')
    return refuse(`cannot inspect PostgreSQL on ${host.name}: ${answer?.reason ?? 'it did not respond'}`);
  refuseConflicts(situation);
  refuseOtherArchiving(situation);
  const found = answer.value;
  const [unreadable] = linesOf(found, 'unreadable');
  if (unreadable !== undefined)
    refuse(`pg_lsclusters failed on ${host.name}: ${unreadable.join(' ').trim()}. Correct that on the host first`);
  const [foreign] = linesOf(found, 'foreign');
  if (foreign !== undefined)
    refuse(
      `PostgreSQL on ${host.name} cannot be taken over, because ${foreign.join(' ')}. Assign the role to another host, and move the data there with pg_dump`,
    );
  const configured = existingCluster(situation, found);
  const existing = configured ?? unconfiguredCluster(situation, found);
  const mayBeEmpty = appliedOn.length === 0 || params.replace.includes(host.name);
  const isRhel = distributionOf(host).family === 'rhel';
  const cluster = existing ?? (isRhel ? newRhelCluster : newCluster)(situation, found);
  const factOf = (word: string) =>
    linesOf(found, word).find(([version, name]) => version === `${cluster.version}` && name === cluster.name);
  const has = (word: string): boolean => factOf(word) !== undefined;
  const target = existing && upgraded(situation, existing);
  if (isRhel && situation.backups !== undefined)
    refuse(`${host.name} is of the RHEL family, where ${use} cannot use the site's \`backups\`: ${OPT_OUT}`);
  if (isRhel) refuseUnsupportedOnRhel(host, params, target !== undefined);
  if (existing !== undefined) refuseTakeOver(situation, existing, has);
  if (existing !== undefined && target === undefined) refuseUnmovedData(situation, existing, found);
  const { port = cluster.port } = params;
  // An upgrade connects to the old server before it writes any settings.
  if (port !== cluster.port && target !== undefined)
    refuse(`${use} cannot change \`port\` and \`version\` at once. Apply the new port first, and then upgrade`);
  const hbaFile = factOf('hba_file')?.[2] || `${isRhel ? cluster.data : configOf(cluster)}/pg_hba.conf`;
  const listens = factOf('listen_addresses')?.[2]?.split(',') ?? [];
  return {
    ...(target ?? cluster),
    port,
    setsPort: port !== cluster.port || has('port-by-role'),
    ...(port !== cluster.port && { previousPort: cluster.port }),
    upgradeFrom: target === undefined ? null : cluster,
    hbaFile: target === undefined ? hbaFile : `${configOf(target)}/pg_hba.conf`,
    isTuned: params.tune ?? (configured === undefined || has('tuned')),
    isReachable: !has('listens-by-role') && listens.some((address) => ['*', '0.0.0.0', host.address].includes(address)),
    hasRestartFile: has('restart-file'),
    isLost: existing === undefined && !mayBeEmpty,
    isUnconfigured: existing !== configured,
    isReplaced: existing === undefined && params.replace.includes(host.name),
    mayBeEmpty,
    hasDefaults: linesOf(found, 'createcluster').length > 0,
    isNew: existing === undefined && appliedOn.length === 0,
    isHalfRestored: has('restoring'),
    planSummary: {
      first: `${existing ? 'takes over the' : 'new'} PostgreSQL ${cluster.version} server on ${host.name}`,
    },
    warnings: [
      ...switchWarnings(situation, found.flat()),
      ...(cluster.version <= 14 && target === undefined
        ? [
            diagnostic(
              'version_unmaintained',
              `upstream no longer maintains PostgreSQL ${cluster.version}, which ${use} runs`,
            ),
          ]
        : []),
    ],
  };
}
