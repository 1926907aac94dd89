import { programText } from '@rolecall/roles';

/** What a control plane does for itself, beside what kubeadm does. */
export const CONTROL_PLANE_PROGRAM = programText(new URL('./control-plane.sh', import.meta.url));
/** Asked of a host before anything is decided: what it has of a cluster already. */
export const FOUND_PROGRAM = programText(new URL('./found.sh', import.meta.url));
/** Says who is a member of the etcd on control planes, and takes members out. */
export const ETCD_PROGRAM = programText(new URL('./etcd.sh', import.meta.url));
/** Renews the certificates that kubeadm made. */
export const CERTIFICATES_PROGRAM = programText(new URL('./certificates.sh', import.meta.url));
/** Keeps what a cluster consists of, and founds it anew with that. */
export const BACKUP_PROGRAM = programText(new URL('./backup.sh', import.meta.url));
/** Ends the API and the etcd of a drill. */
export const END_TRY_PROGRAM = programText(new URL('./end-try.sh', import.meta.url));
/** Checks a backup before it is stored or restored. */
export const VERIFY_BACKUP_PROGRAM = programText(new URL('./verify-backup.sh', import.meta.url));
/** Fails if etcd runs as an empty cluster. */
export const HOLDS_CLUSTER_PROGRAM = programText(new URL('./holds-cluster.sh', import.meta.url));
/** Empties a host that replaces itself. */
export const CLEAR_MEMBER_PROGRAM = programText(new URL('./clear-member.sh', import.meta.url));
