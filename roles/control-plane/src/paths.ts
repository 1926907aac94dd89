/** The kubeadm configuration. */
export const CONFIG = '/etc/kubernetes/kubeadm.yaml';
export const ACCESS = '/etc/kubernetes/nodes-see-nodes.yaml';
export const PROGRAM = '/usr/local/lib/rolecall/kubernetes-control-plane';
export const ETCD = '/usr/local/lib/rolecall/kubernetes-etcd';
export const BACKUP = '/usr/local/lib/rolecall/kubernetes-backup';
export const VERIFY_BACKUP = '/usr/local/lib/rolecall/kubernetes-verify-backup';
export const DATA = '/var/lib/etcd';
/** Without this option, kubeadm deletes everything in `DATA`. */
export const KEEPING_RESET = 'kubeadm reset --skip-phases=remove-etcd-member';
/** Installation directory of etcdctl and etcdutl. */
export const ETCD_RELEASE = '/opt/kubernetes-etcd';
export const BACKUPS = '/var/backups/kubernetes';
/** The restore's copy of a backup. Each backup has its own name, so an interrupted restore cannot continue with another. */
export const restoredPath = (id: string): string => `/var/backups/.kubernetes-${id}.tar`;
export const CERTIFICATES = '/usr/local/lib/rolecall/kubernetes-certificates';
export const SETTINGS = '/etc/kubernetes/control-plane.conf';
/** Server certificate of the token service for joining hosts. */
export const TLS = { certificate: '/etc/kubernetes/join/server.crt', key: '/etc/kubernetes/join/server.key' } as const;
/** Client credentials for an external etcd. */
export const ETCD_TLS = {
  certificate: '/etc/kubernetes/etcd/client.crt',
  key: '/etc/kubernetes/etcd/client.key',
  authority: '/etc/kubernetes/etcd/ca.crt',
} as const;
