/** Installation directory. */
export const RELEASE = '/opt/etcd';
export const PROGRAMS = `${RELEASE}/current`;
export const CONFIG = '/etc/etcd/etcd.yaml';
export const DATA = '/var/lib/etcd';
/** Exists once etcd has exited because the cluster does not accept this member's data. */
export const REJECTED = `${DATA}/member/rejected`;
/** Holds the cluster's token and the name of the member that the data belongs to. */
export const OWNER = `${DATA}/member/owner`;
export const SNAPSHOTS = '/var/backups/etcd';
/**
 * The snapshot that a restore starts from. It is stored in a system directory so that a drill leaves nothing behind.
 */
export const RESTORED = '/var/backups/.etcd-restored.db';
export const MEMBER_SETTINGS = '/etc/etcd/member.conf';
export const MEMBER = '/usr/local/lib/rolecall/etcd-member';
export const START_ASSISTANT = 'etcd-assist-start.service';
export const TLS = {
  authority: '/etc/etcd/tls/ca.crt',
  member: { certificate: '/etc/etcd/tls/member.crt', key: '/etc/etcd/tls/member.key' },
  client: { certificate: '/etc/etcd/tls/client.crt', key: '/etc/etcd/tls/client.key' },
} as const;
/** System account that etcd runs as. Its group can read the local client key. */
export const ACCOUNT = 'etcd';
/** Returns the client URL of the host's own member. */
export const localClientUrl = (port: number): string => `https://127.0.0.1:${port}`;
