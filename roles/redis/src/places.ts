/** Where things lie on a member. */
export const CONFIG_FOLDER = '/etc/redis';
export const CONFIG = '/etc/redis/redis.conf';
export const SENTINEL_CONFIG = '/etc/redis/sentinel.conf';
export const USERS = '/etc/redis/users.acl';
export const SENTINEL_USERS = '/etc/redis/sentinel-users.acl';
/** Where Debian's package and the role put data; a server that was there before may have another folder. */
export const DATA = '/var/lib/redis';
export const BACKUPS = '/var/backups/redis';
/** What a restore begins with. */
export const RESTORED = '/var/backups/redis-restored.rdb';
export const FOLDER = '/usr/local/lib/rolecall';
export const MEMBER = `${FOLDER}/redis-member`;
export const MEMBER_SETTINGS = `${FOLDER}/redis-member.conf`;
export const MEMBER_DATA = `${FOLDER}/redis-data`;
export const MEMBER_BACKUP = `${FOLDER}/redis-backup`;
export const MEMBER_START = `${FOLDER}/redis-start`;
export const MEMBER_COMMON = `${FOLDER}/redis-common`;
/** Exists while a replica lacks a complete copy of the data. */
export const UNSYNCED = '/var/lib/redis-unsynced';
/** The passwords of the site with their names: looked at before anything is touched, and what a member asks by until it has its list of users. */
export const PASSWORDS = '/etc/redis-passwords';
export const TLS = {
  folder: '/etc/redis-tls',
  authority: '/etc/redis-tls/ca.crt',
  certificate: '/etc/redis-tls/member.crt',
  key: '/etc/redis-tls/member.key',
} as const;

/** The account that Debian's packages make; its group may read the list of users, and so the password. */
export const ACCOUNT = 'redis';
/** The name under which the sentinels know the primary; a host has one Redis, so one name will do. */
export const MASTER = 'main';
