import { z } from '@rolecall/roles';

/** redis.conf keys that are set through a role parameter. */
const PARAMETER_FOR_KEY: Readonly<Record<string, string>> = {
  maxmemory: 'maxMemory',
  'maxmemory-policy': 'maxMemoryPolicy',
  maxclients: 'maxClients',
  appendfsync: 'fsync',
  save: 'snapshots',
  'min-replicas-to-write': 'minReplicas',
  'min-slaves-to-write': 'minReplicas',
  'repl-backlog-size': 'backlog',
  port: 'port',
  user: 'users',
  requirepass: 'password',
  masterauth: 'password',
  primaryauth: 'password',
};

/** Keys that control replication or the data location. Changing them could lose a server or its data. */
const OWNED = new Set([
  'bind',
  'protected-mode',
  'replica-announce-ip',
  'slave-announce-ip',
  'replica-announce-port',
  'aclfile',
  'masteruser',
  'primaryuser',
  'appendonly',
  'min-replicas-max-lag',
  'min-slaves-max-lag',
  'replicaof',
  'slaveof',
  'dir',
  'dbfilename',
  'appenddirname',
  'appendfilename',
  'include',
  'rename-command',
  'daemonize',
  'supervised',
  'pidfile',
  'cluster-enabled',
]);

/** Deprecated names, which Redis replaces with the current ones when it rewrites its file. */
const RENAMED: Readonly<Record<string, string>> = {
  'lua-time-limit': 'busy-reply-threshold',
  'list-max-ziplist-size': 'list-max-listpack-size',
  'hash-max-ziplist-entries': 'hash-max-listpack-entries',
  'hash-max-ziplist-value': 'hash-max-listpack-value',
  'zset-max-ziplist-entries': 'zset-max-listpack-entries',
  'zset-max-ziplist-value': 'zset-max-listpack-value',
};

function validateKey(key: string): string | undefined {
  const [name = ''] = key.toLowerCase().split(' ');
  const parameter = Object.hasOwn(PARAMETER_FOR_KEY, name) ? PARAMETER_FOR_KEY[name] : undefined;
  if (parameter !== undefined) return `use the parameter \`${parameter}\` to set "${key}"`;
  if (name === 'rename-command')
    return "Sentinel and the role need their commands. To deny one to clients, give them an account in `users` with rules such as `may: '~* &* +@all -flushall'`";
  if (OWNED.has(name) || name.startsWith('tls-'))
    return `"${key}" is managed by the role or by Redis and cannot be set here`;
  if (Object.hasOwn(RENAMED, name)) return `"${key}" has been renamed to "${RENAMED[name]}"`;
  // A module registers its settings as `module.name`.
  return /^[a-z][a-z0-9._-]*( [a-z0-9-]+)?$/.test(key)
    ? undefined
    : `invalid redis.conf key "${key}": expected one lowercase word, or two as in "client-output-buffer-limit replica"`;
}

const value = z
  .string()
  .max(1000)
  .regex(/^[^\r\n]*$/, 'a value must be a single line');

/** Additional redis.conf keys with verbatim values. A list produces one line per element. */
export const settings = z
  .record(z.string(), z.union([value, z.array(value).max(100)]))
  .check(({ value: given, issues }) => {
    for (const key of Object.keys(given)) {
      const message = validateKey(key);
      if (message !== undefined) issues.push({ code: 'custom', input: given, path: [key], message });
    }
  });
