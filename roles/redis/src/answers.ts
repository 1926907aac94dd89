import type { RawAnswers, RedisReply } from '@rolecall/roles';

/** What one sentinel knows of primaries. */
export interface Watched {
  /** So many sentinels beside itself watch the primary of this role; none where it watches no such primary. */
  readonly sentinels: number | null;
  /** Names of other primaries that it watches. */
  readonly others: readonly string[];
}

/** What a server says of itself. */
export interface Server {
  /** `master` or `slave`. */
  readonly role: string;
  /** Whom a replica follows; empty for a primary. */
  readonly follows: string;
  readonly keys: number;
  /** Bytes that it holds, and may hold at most; 0 is no limit. */
  readonly used: number;
  readonly limit: number;
  readonly process: number;
  readonly program: string;
  readonly loading: boolean;
  /** Whether it is one of a Redis Cluster, which shares its keys out. */
  readonly sharded: boolean;
}

/** How one member and its cluster stand, as `redis-member state` says it. */
export interface State {
  readonly role: string;
  /** Bytes of its own data that it has read since its start, and all of them; nothing once it has. */
  readonly loading: Progress | null;
  /** Of a replica: whether its link to the primary is `up`. */
  readonly link: string;
  readonly syncing: boolean;
  /** Present until a new replica's first copy is on disk: the seconds for which it has been writing it, or -1. */
  readonly unsynced?: number;
  /** Bytes that a replica got of a copy; how many there are is not always known. */
  readonly copy: Progress;
  /** Seconds for which the primary has been writing a snapshot, which a copy begins with; -1 where it does not. */
  readonly saving: number;
  /** The address of the primary, as this member's sentinel knows it. */
  readonly primary: string;
  /** Replicas that the sentinels know of, those that left among them until the sentinels are told. */
  readonly replicas: number;
  /** Replicas that the primary counts as online. */
  readonly online: number;
  /** Bytes of the primary's changes that a replica has not got yet. */
  readonly behind: number;
  /** What the sentinel says of its quorum, in its own words. */
  readonly quorum: string;
}

export interface Progress {
  readonly done: number;
  readonly of: number;
}

/** What `redis-cli` printed, as the reply that it stands for: a list has a line for each of its texts. */
export const printed = ({ exitCode, stdout }: RawAnswers['command'], isText: boolean): RedisReply =>
  exitCode !== 0 || stdout.trim() === '' ? null : isText ? stdout : stdout.trim().split('\n');

/** The address in a sentinel's answer; none where it watches no such primary. */
export const primaryAddress = (reply: RedisReply): string | undefined =>
  Array.isArray(reply) && typeof reply[0] === 'string' ? reply[0] : undefined;

/** What `SENTINEL MASTERS` says: a list of names and values for each primary, or from the command line all in one. */
export function watched(reply: RedisReply, name: string): Watched | undefined {
  if (!Array.isArray(reply)) return undefined;
  const words: readonly RedisReply[] = reply.flat();
  const fields = words.flatMap((word, index) => (index % 2 === 0 ? [[word, words[index + 1]] as const] : []));
  const names = fields.flatMap(([field, value]) => (field === 'name' ? [String(value)] : []));
  const of = fields.slice(fields.findIndex(([field, value]) => field === 'name' && value === name));
  const sentinels = Number(of.find(([field]) => field === 'num-other-sentinels')?.[1]);
  return {
    sentinels: names.includes(name) && Number.isInteger(sentinels) ? sentinels : null,
    others: names.filter((other) => other !== name),
  };
}

const field = (text: string, name: string, after: string): string =>
  new RegExp(`^${name}${after}(.*?)\\r?$`, 'm').exec(text)?.[1] ?? '';

/** What a server says of itself in its `INFO`. */
export function readServer(reply: RedisReply): Server | undefined {
  if (typeof reply !== 'string') return undefined;
  const value = (name: string): string => field(reply, name, ':');
  const databases = [...reply.matchAll(/^db\d+:keys=(\d+)/gm)];
  if (value('role') === '') return undefined;
  return {
    role: value('role'),
    follows: value('master_host'),
    keys: databases.reduce((sum, [, keys]) => sum + Number(keys), 0),
    used: Number(value('used_memory')),
    limit: Number(value('maxmemory')),
    process: Number(value('process_id')),
    program: value('executable'),
    loading: value('loading') === '1',
    sharded: value('cluster_enabled') === '1',
  };
}

/** What `redis-member state` printed. */
export function readState({ exitCode, stdout }: RawAnswers['command']): State | undefined {
  const value = (name: string): string => field(stdout, name, '=');
  if (exitCode !== 0 || value('role') === '') return undefined;
  return {
    role: value('role'),
    loading: value('loading') === '1' ? { done: Number(value('loaded')), of: Number(value('toLoad')) } : null,
    link: value('link'),
    syncing: value('syncing') === '1',
    ...(value('unsynced') === '' ? {} : { unsynced: Number(value('unsynced')) }),
    copy: { done: Number(value('got')), of: Number(value('toGet')) },
    saving: Number(value('saving') || -1),
    primary: value('primary'),
    replicas: Number(value('replicas')),
    online: Number(value('online')),
    behind: Math.max(0, Number(value('primaryOffset')) - Number(value('offset'))),
    quorum: value('quorum'),
  };
}

/** What a host has of Debian's Redis before the role came. */
export interface Found {
  /** The cluster has formed, and this host is new to it or was rebuilt. */
  readonly joining?: true;
  /** Processes of its service; none where it does not run. */
  readonly processes: readonly number[];
  /** Whom its configuration lets it follow; empty for nobody. */
  readonly follows: string;
  /** Whether a member left it behind. */
  readonly left: boolean;
  /** Who may log in beside the default user. */
  readonly users: readonly string[];
  /** When the newest file with a key in it was written, seconds since 1970. */
  readonly written: number | null;
}

const wordsOf = (text: string): readonly string[] => text.split(' ').filter((word) => word !== '');

/** What the program `look.sh` printed. */
export function readFound({ exitCode, stdout }: RawAnswers['command']): Found | undefined {
  if (exitCode !== 0) return undefined;
  const value = (name: string): string => field(stdout, name, '=');
  return {
    ...(value('joining') === 'yes' ? { joining: true } : {}),
    processes: wordsOf(value('processes')).map(Number),
    follows: value('follows'),
    left: value('left') === 'yes',
    users: wordsOf(value('users')),
    written: value('data') === '' ? null : Number(value('data')),
  };
}
