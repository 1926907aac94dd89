import { programText, rhelScript, shellScript } from '@rolecall/roles';

/** Joins a host to the cluster and maintains its images, labels and taints. */
export const NODE_PROGRAM = shellScript(new URL('./node.sh', import.meta.url));
/** Sets up pod addresses and routes to the pods on other nodes. */
export const POD_NETWORK_PROGRAM = programText(new URL('./pod-network.sh', import.meta.url));
/** Checks that a host can become a node, before anything is changed. */
export const MAY_BECOME_PROGRAM = shellScript(new URL('./may-become.sh', import.meta.url));
/** Cordons, drains and uncordons a node. */
export const DRAIN_PROGRAM = shellScript(new URL('./drain.sh', import.meta.url));
/** Verifies that a node can start a pod. */
export const TEST_POD_PROGRAM = shellScript(new URL('./test-pod.sh', import.meta.url));
/** Refuses combinations of Kubernetes, containerd and host that are known not to work. */
export const SUPPORTED_PROGRAM = shellScript(
  new URL('./packages-debian.sh', import.meta.url),
  new URL('./supported.sh', import.meta.url),
);

export const SUPPORTED_ON_RHEL_PROGRAM = rhelScript(
  shellScript(new URL('./packages-rhel.sh', import.meta.url), new URL('./supported.sh', import.meta.url)),
);
/** Checks whether a worker still needs `kubeadm upgrade node`. */
export const IS_UPGRADED_PROGRAM = programText(new URL('./is-upgraded.sh', import.meta.url));
/** Keeps the control planes' addresses current in the pods' copies of /etc/hosts. */
export const POD_HOSTS_PROGRAM = programText(new URL('./pod-hosts.sh', import.meta.url));
/** Detects a firewall that drops the traffic of pods. */
export const POD_TRAFFIC_PROGRAM = shellScript(new URL('./pod-traffic.sh', import.meta.url));
/** Lets kubelet start after a change of its CPU or memory policy. */
export const RESET_CHECKPOINTS_PROGRAM = programText(new URL('./reset-checkpoints.sh', import.meta.url));
/** Finds settings that kubelet ignores. */
export const LIVE_SETTINGS_PROGRAM = programText(new URL('./live-settings.sh', import.meta.url));
/** Refuses to replace a configuration whose data directory or flags would be lost. */
export const MAY_TAKE_OVER_PROGRAM = programText(new URL('./may-take-over.sh', import.meta.url));
