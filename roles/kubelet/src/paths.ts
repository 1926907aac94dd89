/** Installation directory. Files that kubeadm manages stay at its default paths. */
export const RELEASE = '/opt/kubernetes';
export const PROGRAMS = `${RELEASE}/current`;
export const IMAGES = '/opt/kubernetes-images';
export const CONTAINERD_RELEASE = '/opt/kubernetes-containerd';
/** Debian's packages use a non-standard directory, while a cluster's plugin installs to the standard one. */
export const CNI_PLUGINS = { packaged: '/usr/lib/cni', standard: '/opt/cni/bin' } as const;
export const NODE = '/usr/local/lib/rolecall/kubernetes-node';
export const DRAIN = '/usr/local/lib/rolecall/kubernetes-drain';
export const TEST_POD = '/usr/local/lib/rolecall/kubernetes-test-pod';
export const POD_TRAFFIC = '/usr/local/lib/rolecall/kubernetes-pod-traffic';
export const RESET_CHECKPOINTS = '/usr/local/lib/rolecall/kubernetes-reset-checkpoints';
export const POD_NETWORK = '/usr/local/lib/rolecall/kubernetes-pod-network';
export const SETTINGS = '/etc/kubernetes/node.conf';
export const KUBECONFIG = '/etc/kubernetes/kubelet.conf';
export const KUBELET_SETTINGS = '/etc/kubernetes/kubelet.conf.d/50-rolecall.conf';
/** Client certificate that authorizes the host to join. */
export const JOIN_TLS = {
  certificate: '/etc/kubernetes/join/node.crt',
  key: '/etc/kubernetes/join/node.key',
  authority: '/etc/kubernetes/join/ca.crt',
} as const;
