/** Installation directory of the server. */
export const SERVER = '/opt/minio';
export const CLIENT = '/opt/mc';
export const CONFIG_FOLDER = '/etc/minio';
/** Lists the drives of each host. */
export const POOLS = `${CONFIG_FOLDER}/pools.yaml`;
/** How many pools this member has started with, if more than one. Later pools are new, so they may be blank. */
export const STARTED_POOLS = `${CONFIG_FOLDER}/started-pools`;
/** Each member's address and name, used to restore /etc/hosts at boot. */
export const PEERS = `${CONFIG_FOLDER}/peers`;
/** Lists the drives of each erasure set, for the start guard. */
export const ERASURE_SETS = `${CONFIG_FOLDER}/erasure-sets`;
/** The environment that all members share. */
export const SHARED = `${CONFIG_FOLDER}/shared.env`;
/** Lists the users, policies and buckets of the last apply. */
export const DECLARED = `${CONFIG_FOLDER}/declared`;
export const ROOT_USER = `${CONFIG_FOLDER}/root-user`;
/** The name of the root account with which the server last started. */
export const STARTED_ROOT = `${CONFIG_FOLDER}/started-root`;
export const ROOT_PASSWORD = `${CONFIG_FOLDER}/root-password`;
/** MinIO dictates the file names in this directory. */
export const CERTIFICATES = `${CONFIG_FOLDER}/certs`;
/** Takes the place of `CERTIFICATES` for `tls: false`. */
export const NO_CERTIFICATES = `${CONFIG_FOLDER}/no-certs`;
export const TLS = {
  certificate: `${CERTIFICATES}/public.crt`,
  key: `${CERTIFICATES}/private.key`,
  authority: `${CERTIFICATES}/CAs/authority.crt`,
} as const;
/** mc's configuration directory. It contains passwords, so only root and the minio group can read it. */
export const CLIENT_FOLDER = `${CONFIG_FOLDER}/mc`;
export const CLIENT_CONFIG = `${CLIENT_FOLDER}/config.json`;
export const MEMBER = '/usr/local/lib/rolecall/minio-member';
/** MinIO's part of the start guard, which checks drives and peers. */
export const GUARD = '/usr/local/lib/rolecall/minio-guard';
/** Start time of this host's last full scan, in Unix seconds. If the file is lost, the scan is repeated. */
export const HEALED = '/var/cache/minio-healed';
/** mc alias for the local server, with root credentials. */
export const ROOT_ALIAS = 'here';
/** System account that MinIO runs as. Its group can read the local client credentials. */
export const ACCOUNT = 'minio';
