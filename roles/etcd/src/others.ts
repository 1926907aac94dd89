import { type Answers, type RawAnswers, refuse } from '@rolecall/roles';

/** An etcd on a host that somebody else set up. */
export interface Other {
  /** It runs; otherwise the next boot would start it. */
  readonly runs: boolean;
  /** What it says of itself; nothing where it does so to nobody without a certificate. */
  readonly says?: {
    readonly version: string;
    readonly cluster: string;
    readonly members: number;
    readonly bytes: number;
    /** It has users and passwords. */
    readonly guarded: boolean;
    /** It serves keys through the v2 API. */
    readonly hasV2Keys?: true;
  };
}

/** What a host has already. */
export interface Found {
  readonly other?: Other;
  /** This role has begun to take an etcd over there, and its member does not vote yet. */
  readonly begun: boolean;
  /** A certificate of its member, or of the client on the host, has ended. */
  readonly ended: boolean;
  /** Programs in /usr/local/bin that are somebody else's. */
  readonly taken: readonly string[];
}

/** Reads what found.sh printed. */
export function readFound({ stdout }: RawAnswers['command']): Found {
  const lines = stdout.split('\n').map((line) => [line.split('=', 1)[0] ?? '', line.replace(/^[a-z]*=/, '')] as const);
  const of = (name: string): readonly string[] => lines.flatMap(([one, value]) => (one === name ? [value] : []));
  const known = { taken: of('taken'), begun: of('begun').length > 0, ended: of('ended').length > 0 };
  const runs = of('runs').length > 0;
  if (!runs && of('starts').length === 0) return known;
  const [status, members, auth] = ['status', 'members', 'auth'].map((name) => jsonIn(of(name)[0]));
  if (typeof status?.version !== 'string') return { ...known, other: { runs } };
  const says = {
    version: status.version,
    cluster: String((status.header as Json | undefined)?.cluster_id),
    members: Array.isArray(members?.members) ? members.members.length : 0,
    bytes: Number(status.dbSize ?? 0),
    guarded: auth?.enabled === true,
    ...(of('v2').length === 0 ? {} : { hasV2Keys: true as const }),
  };
  return { ...known, other: { runs, says } };
}

type Json = Readonly<Record<string, unknown>>;
function jsonIn(text = ''): Json | undefined {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** All that stand on a host before this role, by host. */
export const othersIn = (found: Answers<Found> | undefined): readonly (readonly [host: string, other: Other])[] =>
  Object.entries(found ?? {}).flatMap(([host, answer]) =>
    answer.is === 'value' && answer.value.other !== undefined ? [[host, answer.value.other] as const] : [],
  );

/** What is asked for in a site, as far as data that is there must fit to it. */
export interface Room {
  readonly version: string;
  readonly quota: number;
}

const GIVE_UP = 'systemctl disable --now etcd';
const BY_SNAPSHOT = `save its keys with etcdctl snapshot save, stop it with ${GIVE_UP}, and bring them in with controller artifacts add and controller restore (a snapshot does not include keys of the v2 API)`;
const listed = (names: readonly string[]): string => `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;

/** Only one of them can become the cluster. */
function refuseSeveral(others: readonly (readonly [host: string, other: Other])[]): void {
  const hosts = others.map(([host]) => host).sort();
  // Whoever founded a single one with etcd's defaults has the same number as all others who did.
  const clusters = new Set(others.map(([host, { says }]) => (says && says.members > 1 ? says.cluster : host)));
  if (clusters.size > 1) {
    refuse(
      `${listed(hosts)} have the data of different etcds, and only one can become this cluster: stop the others with ${GIVE_UP}, or take their hosts out of the site`,
    );
  }
  refuse(
    `${listed(hosts)} run one etcd cluster that somebody set up, and only a single member is taken over: take the others out with etcdctl member remove, stop them with ${GIVE_UP}, and move their data away`,
  );
}

/**
 * The host whose etcd this role can go on with, before anything was touched; nothing where there is none.
 * @throws RoleError `bad_params` with the reason and the steps
 */
export function takenOver(found: Answers<Found> | undefined, lives: boolean, { version, quota }: Room): string | null {
  const others = othersIn(found);
  const [first] = others;
  if (first === undefined) return null;
  const [host, { runs, says }] = first;
  if (lives) refuse(`${host} has an etcd that is no member of this cluster: stop it there with ${GIVE_UP}`);
  if (others.length > 1) refuseSeveral(others);
  if (!runs) refuse(`${host} has an etcd that does not run: start it to have it taken over, or ${GIVE_UP}`);
  if (says === undefined) {
    return refuse(`the etcd on ${host} shows its data only with a certificate: ${BY_SNAPSHOT}`);
  }
  if (says.hasV2Keys) {
    refuse(
      `The etcd on ${host} has keys in its v2 store. etcd 3.6 cannot serve them, and a snapshot does not include them. List them with ETCDCTL_API=2 etcdctl ls --recursive, copy what you need to the v3 API, and delete them`,
    );
  }
  if (says.version !== version.replace(/^v/, '')) {
    const way = says.version.startsWith('3.6.')
      ? 'name that one to have it taken over, and upgrade it then'
      : BY_SNAPSHOT;
    refuse(`${host} runs etcd ${says.version}, and this site names ${version}: ${way}`);
  }
  if (says.members !== 1) {
    refuse(
      `the etcd on ${host} is one of ${says.members} members, and only a single one is taken over: take the others out with etcdctl member remove`,
    );
  }
  if (says.guarded)
    refuse(`the etcd on ${host} has users of its own, whom this role does not know: etcdctl auth disable`);
  if (says.bytes > quota * 0.8) {
    const gib = Math.ceil(says.bytes / 0.8 / 2 ** 30);
    refuse(`the etcd on ${host} holds more than fits into the quota of this site: say quota: '${gib}GiB'`);
  }
  return host;
}
