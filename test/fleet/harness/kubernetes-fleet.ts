import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { artifact } from '../../artifacts/artifact.ts';
import type { LabHost } from '../../lab/lab.ts';
import { type ChangedSite, changedSite } from './changed-site.ts';
import { addArtifacts } from './commands.ts';
import { type Fleet, out, startFleet } from './fleet.ts';

const EXAMPLE = join(import.meta.dirname, '../../../examples/kubernetes/site.ts');
export const CONTROL_PLANE = 'control-1';
export const WORKERS = ['worker-1', 'worker-2'] as const;

export const PACKAGES = [
  ...['containerd', 'runc', 'containernetworking-plugins', 'iptables', 'conntrack', 'ethtool', 'socat', 'openssl'],
  'jq',
];

const MACHINE_UNIT = `[Unit]
DefaultDependencies=no
After=local-fs.target
Before=systemd-sysctl.service sysinit.target
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/local/lib/machine
[Install]
WantedBy=sysinit.target
`;

/** A lab host has no control groups that limit, and nobody there may have a score of memory below others. */
export const LAB_KUBELET = {
  cgroupsPerQOS: false,
  failSwapOn: false,
  localStorageCapacityIsolation: false,
  oomScoreAdj: 0,
  systemReserved: {},
  evictionHard: { 'nodefs.available': '0%', 'imagefs.available': '0%', 'memory.available': '0%' },
};
export const LAB_PROXY = {
  oomScoreAdj: 0,
  conntrack: { maxPerCore: 0, tcpEstablishedTimeout: '0s', tcpCloseWaitTimeout: '0s' },
};
export const NODE = `cgroups: 'cgroupfs', ignoreChecks: ['SystemVerification'],
  settings: ${JSON.stringify({ ...LAB_KUBELET, enforceNodeAllocatable: [] })},`;
export const PROXY = `proxy: ${JSON.stringify(LAB_PROXY)},`;

type Change = readonly [from: string, to: string];

export interface KubernetesFleet {
  readonly fleet: Fleet;
  /** The example with what was really built, and with other words in it. */
  site(...changes: readonly Change[]): ChangedSite;
  /** The same with Kubernetes 1.33, which the controller gets for it. */
  formerVersion(...changes: readonly Change[]): Promise<ChangedSite>;
  /** Asks the cluster, on its first control plane. */
  kubectl(...words: readonly string[]): Promise<string>;
}

/** Where Kubernetes would ask the world. No test does: an image that is missing is an error at once. */
const NO_WORLD = ['registry.k8s.io', 'dl.k8s.io', 'cdn.dl.k8s.io', 'registry-1.docker.io']
  .map((name) => `127.0.0.1 ${name}\n`)
  .join('');

/** Makes a lab host look like a machine, now and after every boot. */
export async function asMachine(host: LabHost): Promise<void> {
  const program = (name: string) => readFileSync(join(import.meta.dirname, 'kubernetes', name), 'utf8');
  await out(host, 'sh', '-c', `printf '%s' '${NO_WORLD}' >>/etc/hosts`);
  await out(host, 'apt-get', 'install', '-y', '-q', 'jq');
  await host.writeFile('/usr/local/lib/machine', program('machine.sh'));
  await host.writeFile('/usr/local/sbin/runc', program('runc.sh'));
  await host.writeFile('/etc/systemd/system/machine.service', MACHINE_UNIT);
  await out(host, 'chmod', '755', '/usr/local/lib/machine', '/usr/local/sbin/runc');
  await out(host, 'systemctl', 'enable', '--now', 'machine');
}

/** Each version wants its own image for the network of pods. */
const FORMER: readonly Change[] = [
  ['1.34.4', '1.33.4'],
  ['const node = {', "const node = { pause: 'registry.k8s.io/pause:3.10',"],
];

/** What makes the example one of this version. */
async function built(fleet: Fleet, which: '' | '-before'): Promise<readonly Change[]> {
  const release = await artifact(`kubernetes-node${which}`);
  const images = await artifact(`kubernetes-node-images${which}`);
  const controlPlaneImages = await artifact(`kubernetes-control-plane-images${which}`);
  await addArtifacts(fleet, release.path, images.path, controlPlaneImages.path);
  return [
    ['0'.repeat(64), release.sha256],
    ['1'.repeat(64), images.sha256],
    ['2'.repeat(64), controlPlaneImages.sha256],
    ['const node = {', `const node = { ${NODE}`],
    ['{ ...node, controlPlaneImages', `{ ...node, ${PROXY} controlPlaneImages`],
    ...(which === '' ? [] : FORMER),
  ];
}

/** With the version `former`, `site` is Kubernetes 1.33, which is downloaded and need not be compiled. */
export async function startKubernetesFleet(
  hosts: readonly string[],
  version: 'present' | 'former' = 'present',
): Promise<KubernetesFleet> {
  const fleet = await startFleet({ hosts, cachedPackages: PACKAGES });
  try {
    await Promise.all(fleet.lab.hosts.map(asMachine));
    const present = await built(fleet, version === 'former' ? '-before' : '');
    return {
      fleet,
      site: (...changes) => changedSite(EXAMPLE, ...changes, ...present),
      formerVersion: async (...changes) => changedSite(EXAMPLE, ...changes, ...(await built(fleet, '-before'))),
      kubectl: (...words) =>
        out(
          fleet.host(CONTROL_PLANE),
          ...['kubectl', '--kubeconfig=/etc/kubernetes/admin.conf', '--request-timeout=20s', ...words],
        ),
    };
  } catch (error) {
    await fleet.remove();
    throw error;
  }
}
