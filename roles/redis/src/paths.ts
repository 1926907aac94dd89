// These names are Redis's. `renamer` in engines.ts derives Valkey's from them.

/** Configuration directory. */
export const CONFIG_FOLDER = '/etc/redis';
export const CONFIG = '/etc/redis/redis.conf';
export const SENTINEL_CONFIG = '/etc/redis/sentinel.conf';
export const USERS = '/etc/redis/users.acl';
export const SENTINEL_USERS = '/etc/redis/sentinel-users.acl';
/** Default data directory of Debian's package and this role. An adopted server may use another one. */
export const DATA = '/var/lib/redis';
/** The module directory of Redis's own packages. */
export const PACKAGED_MODULES = '/usr/lib/redis/modules/';
export const SERVER_LOG = '/var/log/redis/redis-server.log';
export const SENTINEL_LOG = '/var/log/redis/redis-sentinel.log';
export const BACKUPS = '/var/backups/redis';
/** The backup that a restore starts from. */
export const restoredPath = (id: string): string => `/var/backups/redis-restored-${id}.rdb`;
export const FOLDER = '/usr/local/lib/rolecall';
export const MEMBER = `${FOLDER}/redis-member`;
export const MEMBER_SETTINGS = `${FOLDER}/redis-member.conf`;
export const MEMBER_DATA = `${FOLDER}/redis-data`;
export const MEMBER_BACKUP = `${FOLDER}/redis-backup`;
export const MEMBER_START = `${FOLDER}/redis-start`;
export const MEMBER_ASK = `${FOLDER}/redis-ask`;
/** Exists while a replica lacks a complete copy of the data. */
export const UNSYNCED = '/var/lib/redis-unsynced';
/**
 * The site's passwords with their names. Validated before any change, and used for authentication until the ACL file
 * exists.
 */
export const PASSWORDS = '/etc/redis-passwords';
export const TLS = {
  folder: '/etc/redis-tls',
  authority: '/etc/redis-tls/ca.crt',
  certificate: '/etc/redis-tls/member.crt',
  key: '/etc/redis-tls/member.key',
} as const;

/** The account that Debian's packages create. Its group can read the ACL file, and therefore the password. */
export const ACCOUNT = 'redis';
/** The name under which the sentinels monitor the primary. A host has only one Redis, so a fixed name is enough. */
export const MASTER = 'main';
