import type { RawAnswers, RedisReply } from '@rolecall/roles';

/** The primaries that one sentinel monitors. */
export interface Watched {
  /** Number of other sentinels that monitor this role's primary, or null if this sentinel does not monitor it. */
  readonly sentinels: number | null;
  /** Names of the other primaries that it monitors. */
  readonly others: readonly string[];
}

/** A server's status, from `INFO`. */
export interface Server {
  /** `master` or `slave`. */
  readonly role: string;
  /** Address of a replica's primary. Empty for a primary. */
  readonly follows: string;
  readonly keys: number;
  /** The highest database that has keys, if it is not 0. */
  readonly highestDatabase?: number;
  /** Memory in use and the memory limit, in bytes. A limit of 0 means unlimited. */
  readonly used: number;
  readonly limit: number;
  /** The eviction policy, unless it is `noeviction`. */
  readonly evicts?: string;
  readonly process: number;
  readonly program: string;
  readonly loading: boolean;
  /** Whether the server is part of a sharded Redis Cluster. */
  readonly sharded: boolean;
  /** Names of the loaded modules, if there are any. */
  readonly modules?: readonly string[];
}

/** The state of a member and its cluster, from `redis-member state`. */
export interface State {
  readonly role: string;
  /** Progress of loading its own data at startup, in bytes. Null once loading is complete. */
  readonly loading: Progress | null;
  /** A replica's `master_link_status`, such as `up`. */
  readonly link: string;
  readonly syncing: boolean;
  /** Present until a new replica's first copy is on disk: the seconds it has spent writing it, or -1. */
  readonly unsynced?: number;
  /** Bytes that a replica has received in a full sync. The total is not always known. */
  readonly copy: Progress;
  /** Seconds that the primary has spent writing the snapshot that starts a full sync, or -1 if it is not saving. */
  readonly saving: number;
  /** Address of the primary, according to this member's sentinel. */
  readonly primary: string;
  /** Number of replicas known to the sentinels, including departed ones until the sentinels are reset. */
  readonly replicas: number;
  /** Number of replicas that the primary reports as online. */
  readonly online: number;
  /** Replication lag in bytes. */
  readonly behind: number;
  /** The sentinel's verbatim reply about its quorum. */
  readonly quorum: string;
}

export interface Progress {
  readonly done: number;
  readonly of: number;
}

/** Converts `redis-cli` output to a reply. A list is printed with one element per line. */
export const replyFromCli = ({ exitCode, stdout }: RawAnswers['command'], isText: boolean): RedisReply =>
  exitCode !== 0 || stdout.trim() === '' ? null : isText ? stdout : stdout.trim().split('\n');

/** Returns the address in a sentinel's reply, or undefined if it does not monitor that primary. */
export const primaryAddress = (reply: RedisReply): string | undefined =>
  Array.isArray(reply) && typeof reply[0] === 'string' ? reply[0] : undefined;

/**
 * Parses `SENTINEL MASTERS`: one list of names and values per primary, or a single flat list if it comes from
 * redis-cli.
 */
export function parseSentinelMasters(reply: RedisReply, name: string): Watched | undefined {
  if (!Array.isArray(reply)) return undefined;
  const items: readonly RedisReply[] = reply.flat();
  const fields = items.flatMap((item, index) => (index % 2 === 0 ? [[item, items[index + 1]] as const] : []));
  const names = fields.flatMap(([field, value]) => (field === 'name' ? [String(value)] : []));
  const ownFields = fields.slice(fields.findIndex(([field, value]) => field === 'name' && value === name));
  const sentinels = Number(ownFields.find(([field]) => field === 'num-other-sentinels')?.[1]);
  return {
    sentinels: names.includes(name) && Number.isInteger(sentinels) ? sentinels : null,
    others: names.filter((other) => other !== name),
  };
}

const field = (text: string, name: string, after: string): string =>
  new RegExp(`^${name}${after}(.*?)\\r?$`, 'm').exec(text)?.[1] ?? '';

/** Parses a server's `INFO` reply. */
export function readServer(reply: RedisReply): Server | undefined {
  if (typeof reply !== 'string') return undefined;
  const value = (name: string): string => field(reply, name, ':');
  const databases = [...reply.matchAll(/^db(\d+):keys=(\d+)/gm)];
  const highestDatabase = databases.reduce((highest, [, index]) => Math.max(highest, Number(index)), 0);
  const modules = [...reply.matchAll(/^module:name=([^,]+)/gm)].map(([, name = '']) => name);
  if (value('role') === '') return undefined;
  return {
    role: value('role'),
    follows: value('master_host'),
    keys: databases.reduce((sum, [, , keys]) => sum + Number(keys), 0),
    ...(highestDatabase > 0 && { highestDatabase }),
    used: Number(value('used_memory')),
    limit: Number(value('maxmemory')),
    ...(['', 'noeviction'].includes(value('maxmemory_policy')) ? {} : { evicts: value('maxmemory_policy') }),
    process: Number(value('process_id')),
    program: value('executable'),
    loading: value('loading') === '1',
    sharded: value('cluster_enabled') === '1',
    ...(modules.length > 0 && { modules }),
  };
}

/** Parses the reply to `CONFIG GET databases`. */
export const readDatabases = (reply: RedisReply): number | undefined =>
  (Array.isArray(reply) && Number(reply[1])) || undefined;

/** Parses the output of `redis-member state`. */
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

/** An existing installation of Debian's Redis on a host. */
export interface Found {
  /** Set if the cluster has formed and this host is new or was rebuilt. */
  readonly joining?: true;
  /** PIDs of its service. Empty if it is not running. */
  readonly processes: readonly number[];
  /** The primary in its configuration, or empty if there is none. */
  readonly follows: string;
  /** Whether the data was left behind by a former member. */
  readonly left: boolean;
  /** Users other than the default user. */
  readonly users: readonly string[];
  /** Modification time of the newest file that contains a key, in Unix seconds. */
  readonly written: number | null;
}

const splitOnSpaces = (text: string): readonly string[] => text.split(' ').filter((item) => item !== '');

/** Parses the output of `find-existing.sh`. */
export function readFound({ exitCode, stdout }: RawAnswers['command']): Found | undefined {
  if (exitCode !== 0) return undefined;
  const value = (name: string): string => field(stdout, name, '=');
  return {
    ...(value('joining') === 'yes' ? { joining: true } : {}),
    processes: splitOnSpaces(value('processes')).map(Number),
    follows: value('follows'),
    left: value('left') === 'yes',
    users: splitOnSpaces(value('users')),
    written: value('data') === '' ? null : Number(value('data')),
  };
}
