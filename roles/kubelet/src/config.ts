import type { Host } from '@rolecall/roles';
import type { Network, NodeParams } from './params.ts';
import { KUBECONFIG, NODE, POD_NETWORK, PROGRAMS } from './places.ts';

const CRI = 'plugins."io.containerd.grpc.v1.cri"';

/** Debian puts the plugins of pods' networks elsewhere than everybody else. A plugin in the cluster brings its own. */
const pluginsOf = (network: Network): string => (network === 'routes' ? '/usr/lib/cni' : '/opt/cni/bin');

export const containerdConfig = ({ pause, cgroups }: NodeParams, network: Network): string => `version = 2
[${CRI}]
  sandbox_image = "${pause}"
  [${CRI}.cni]
    bin_dir = "${pluginsOf(network)}"
  [${CRI}.containerd.runtimes.runc]
    runtime_type = "io.containerd.runc.v2"
    [${CRI}.containerd.runtimes.runc.options]
      SystemdCgroup = ${cgroups === 'systemd'}
  [${CRI}.registry]
    config_path = "/etc/containerd/certs.d"
`;

export const mirrorConfig = (mirror: string): string => `[host."${mirror}"]\n  capabilities = ["pull", "resolve"]\n`;

/** What this node has of its own; kubeadm lays down beneath it what all nodes of the cluster share. */
export const kubeletSettings = ({ cgroups, reserved, settings }: NodeParams): string =>
  `${JSON.stringify(
    {
      apiVersion: 'kubelet.config.k8s.io/v1beta1',
      kind: 'KubeletConfiguration',
      cgroupDriver: cgroups,
      systemReserved: reserved,
      ...settings,
    },
    null,
    2,
  )}\n`;

export const KUBELET_UNIT = `[Unit]
Description=Kubernetes node
Wants=network-online.target
After=network-online.target containerd.service
# It must come back however long its control plane is away.
StartLimitIntervalSec=0
# Before the host has joined, there is nothing to run.
ConditionPathExists=/var/lib/kubelet/config.yaml

[Install]
WantedBy=multi-user.target
`;

/** A drop-in, since packages of Kubernetes bring one that would count more than the unit. */
export const kubeletCommand = ({ address }: Host): string => {
  const words = [
    `--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf`,
    `--kubeconfig=${KUBECONFIG}`,
    '--config=/var/lib/kubelet/config.yaml',
    '--config-dir=/etc/kubernetes/kubelet.conf.d',
    `--node-ip=${address}`,
  ];
  return `[Service]
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
ExecStart=
ExecStart=${PROGRAMS}/kubelet ${words.join(' ')} $KUBELET_KUBEADM_ARGS
Restart=always
RestartSec=5
LimitNOFILE=1048576
`;
};

/** Gives pods addresses, and routes to those of other nodes. */
export const POD_NETWORK_UNIT = `[Unit]
Description=Routes to the pods of other nodes
After=network-online.target
StartLimitIntervalSec=0
ConditionPathExists=${KUBECONFIG}

[Service]
ExecStart=${POD_NETWORK}
Restart=always
RestartSec=2

[Install]
WantedBy=multi-user.target
`;

/** What the programs on a node know, in the words of a shell. */
export const nodeSettings = (host: Host, known: Readonly<Record<string, string>>): string =>
  Object.entries({ name: host.name, address: host.address, ...known })
    .map(([name, value]) => `${name}='${value}'\n`)
    .join('');

export const task = (...words: readonly string[]): [string, ...string[]] => [NODE, ...words];
