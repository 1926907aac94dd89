import { subject } from '../../faults/subjects/kubernetes.ts';
import { out } from '../../harness/fleet.ts';
import { asMachine, PACKAGES } from '../../harness/kubernetes-fleet.ts';
import { lines } from '../../harness/kubernetes-workloads.ts';
import type { Row, Server } from '../row.ts';

const KUBECTL = ['kubectl', '--kubeconfig=/etc/kubernetes/admin.conf', '--request-timeout=20s'];

/** Static pods outlive kubelet. */
const STOP = `systemctl stop kubelet
  for task in $(ctr --namespace k8s.io tasks list --quiet); do
    ctr --namespace k8s.io tasks kill --signal KILL "$task" || :
  done
  timeout 60 sh -c 'while pgrep -x etcd; do sleep 1; done'`;

const restore = ({ controller, site }: Server, ...args: readonly string[]): Promise<string> =>
  controller('restore', 'control-plane', '--from', 'control-plane.tar', '--site', site, '-y', ...args);

export const row: Row = {
  unit: 'kubelet.service',
  volume: '/var/lib/etcd',
  cachedPackages: PACKAGES,
  prepare: async (fleet) => subject.prepare?.(fleet),
  prepareHost: (fleet, host) => asMachine(fleet.host(host)),
  site: (fleet) => subject.site({ members: ['h1'], isChanged: false, isUpgraded: false }, fleet),
  stop: ({ host }) => out(host, 'sh', '-ec', STOP),
  write({ host }, first, last) {
    const item = '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"item-%g"}}';
    return out(host, 'sh', '-c', `seq -f '${item}' ${first} ${last} | "$@" apply --filename=-`, 'sh', ...KUBECTL);
  },
  async count({ host }) {
    const names = lines(await out(host, ...KUBECTL, 'get', 'configmaps', '--output=name'));
    return names.filter((name) => name.includes('/item-')).length;
  },
  scheduledBackups: { unit: 'kubernetes-snapshot.service', directory: '/var/backups/kubernetes', keep: 12 },
  backup: ({ controller }) => controller('backup', 'control-plane', '-y'),
  async restore(server) {
    const reset = 'kubeadm reset --force --skip-phases=remove-etcd-member; mv /var/lib/etcd/member "$(mktemp -d)"';
    await server.controller('run', 'h1', '--', 'sh', '-ec', reset);
    expect(await restore(server)).toContain('restore verified');
  },
  advice: [
    {
      when: /--with data=keep/,
      async follow(server) {
        const inode = () => out(server.host, 'stat', '--format=%i %W', '/var/lib/etcd/member/snap/db');
        const before = await inode();
        await restore(server, '--with', 'data=keep');
        expect(await inode()).toBe(before);
      },
    },
  ],
};
