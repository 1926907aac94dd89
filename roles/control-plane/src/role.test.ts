import { kubelet } from '@rolecall/kubelet';
import { defineSite } from '@rolecall/roles';
import { evaluate } from '@rolecall/roles/testing';
import { controlPlane } from './role.ts';

const given = { release: { version: '1.34.4', sha256: 'a'.repeat(64) } };
const call = evaluate(
  defineSite({
    name: 'test',
    hosts: { 'control-1': {}, 'control-2': {}, 'control-3': {}, 'worker-1': {} },
    use: () => {
      const cluster = controlPlane.on(['control-1', 'control-2', 'control-3'], given);
      kubelet.on(['worker-1'], { ...given, join: cluster.cluster });
    },
  }),
);
const peers = [1, 2, 3].map((index) => ({
  name: `control-${index}`,
  address: `10.0.0.${index}`,
  labels: {},
  facts: {},
}));
const worker = { name: 'worker-1', address: '10.0.0.9', labels: {}, facts: {} };

interface Declared {
  readonly kind: string;
  readonly key: string;
  readonly params: {
    readonly content?: string;
    readonly address?: readonly string[];
    readonly argv?: readonly string[];
  };
}
const context = (more: object = {}, founds = true) => ({
  use: 'control-plane',
  params: call({ call: 'params', use: 'control-plane', params: { ...given, ...more } as never }),
  peers,
  record: null,
  decided: { founder: 'control-1', founds, knownBy: 'control-1' },
});
const resources = (host: string, more: object = {}, founds = true) =>
  call({ call: 'resources', ...context(more, founds), host } as never) as unknown as readonly Declared[];
const found = (all: readonly Declared[], id: string) => all.find(({ kind, key }) => `${kind}:${key}` === id)?.params;
const join = (more: object = {}) =>
  call({ call: 'clusterOutputs', ...context(more) } as never) as { readonly version: string };

describe('a control plane', () => {
  test('is bootstrapped on one host, and the others join', () => {
    const joinModes = (founds: boolean) =>
      peers.map(({ name }) => found(resources(name, {}, founds), 'command:come into the cluster')?.argv?.[1]);
    expect(joinModes(true)).toEqual(['found', 'join', 'join']);
    expect(joinModes(false)).toEqual(['join', 'join', 'join']);
  });

  test("compares kubelet's settings before it replaces them", () => {
    const ids = (settings: object) =>
      resources('control-1', { settings })
        .map(({ key }) => key)
        .join();
    expect(ids({})).not.toContain('new kubelet values');
    expect(ids({ maxPods: 9 })).toContain('new kubelet values,/etc/kubernetes/kubelet.conf.d/50-rolecall.conf');
  });

  test('checks the parameters that only apply to a new cluster, as Kubernetes spells them', () => {
    const more = {
      names: ['kube.example.org'],
      proxy: {
        mode: 'ipvs',
        ipvs: { syncPeriod: '90s', minSyncPeriod: '0.5s', excludeCIDRs: ['10.1.0.0/16', 'fd00::/8'] },
      },
    };
    expect(found(resources('control-1', more), 'liveSettings:control plane')).toHaveProperty('expected', {
      'names: kube.example.org': 'certified',
      'proxy.mode': 'ipvs',
      'proxy.ipvs.syncPeriod': '1m30s',
      'proxy.ipvs.minSyncPeriod': '500ms',
      'proxy.ipvs.excludeCIDRs': '10.1.0.0/16,fd00::/8',
    });
  });

  test('has a stable endpoint, with or without a load balancer', () => {
    const config = (more: object) => found(resources('control-1', more), 'file:/etc/kubernetes/kubeadm.yaml')?.content;
    expect(config({})).toContain('"controlPlaneEndpoint": "control-plane.internal:6443"');
    expect(config({ endpoint: 'kube.example.org' })).toContain('"controlPlaneEndpoint": "kube.example.org:6443"');
    const known = (host: string) => found(resources(host), 'hostsEntry:control-plane.internal')?.address;
    expect(known('control-2')).toEqual(['10.0.0.2', '10.0.0.1', '10.0.0.3']);
  });

  test('uses another port in a drill', () => {
    const { endpoint } = call({ call: 'drillParams', ...context() } as never) as { readonly endpoint: string };
    expect(endpoint).toBe('10.0.0.1:16443');
    const { params, ...rest } = context({ endpoint });
    const drill = {
      ...rest,
      params: { ...(params as object), restoring: '/root/backup.tar', tries: true },
      host: 'control-1',
    };
    const declared = call({ call: 'resources', ...drill } as never) as unknown as readonly Declared[];
    expect(found(declared, 'file:/etc/kubernetes/kubeadm.yaml')?.content).toContain('"bindPort": 16443');
    expect(found(declared, 'file:/etc/kubernetes/control-plane.conf')?.content).toContain("port='16443'");
  });

  test('brackets IPv6 addresses in URLs', () => {
    const ipv6Peers = [{ ...peers[0], address: 'fd00::1' }];
    const drill = call({ call: 'drillParams', ...context(), peers: ipv6Peers } as never) as {
      readonly endpoint: string;
    };
    expect(drill.endpoint).toBe('[fd00::1]:16443');
    const { params } = context(drill);
    const all = { call: 'resources', ...context(), params, peers: ipv6Peers, host: 'control-1' };
    const declared = call(all as never) as unknown as readonly Declared[];
    expect(found(declared, 'file:/etc/kubernetes/control-plane.conf')?.content).toContain("address='[fd00::1]'\n");
    expect(found(declared, 'file:/etc/kubernetes/kubeadm.yaml')?.content).toContain('"[fd00::1]:16443"');
  });

  test('uses an external etcd if configured', () => {
    const etcd = { endpoints: ['https://10.0.1.1:2379'] };
    expect(found(resources('control-1', { etcd }), 'file:/etc/kubernetes/kubeadm.yaml')?.content).toContain(
      '"external"',
    );
    expect(found(resources('control-1', { etcd }), 'certificate:/etc/kubernetes/etcd/client.crt')).toBeDefined();
  });

  test('guards its etcd before kubelet first starts, unless etcd has its own role', () => {
    const ids = (more: object) => resources('control-1', more, false).map(({ kind, key }) => `${kind}:${key}`);
    const guard = 'unit:kubelet.service.d/start-guard.conf';
    expect(ids({}).filter((id) => [guard, 'command:come into the cluster'].includes(id))).toEqual([
      guard,
      'command:come into the cluster',
    ]);
    expect(ids({ etcd: { endpoints: ['https://10.0.1.1:2379'] } })).not.toContain(guard);
  });

  test('is drained before a restart, except in a drill', () => {
    const { params, ...rest } = context();
    const drain = (more: object) =>
      call({ call: 'drain', ...rest, params: { ...(params as object), ...more }, host: 'control-1' } as never);
    expect(drain({})).toMatchObject([{ params: { argv: [expect.anything(), 'drain-if-possible', '900', 'delete'] } }]);
    expect(drain({ tries: true })).toEqual([]);
  });

  test('rejects overlapping pod and service ranges', () => {
    expect(() => context({ pods: '10.100.0.0/16' })).toThrow('the `pods` and `services` ranges must not overlap');
  });
});

describe('a node', () => {
  const node = (more: object = {}) =>
    call({
      call: 'resources',
      use: 'kubelet',
      params: call({ call: 'params', use: 'kubelet', params: { ...given, join: join(), ...more } as never }),
      peers: [worker],
      record: null,
      decided: {},
      host: worker.name,
    } as never) as unknown as readonly Declared[];

  test('is checked before any change, and joins after it is configured', () => {
    const ids = node().map(({ kind, key }) => `${kind}:${key}`);
    expect(ids[0]).toBe('assert:this host can be a node of the cluster');
    expect(ids.indexOf('file:/etc/kubernetes/kubelet.conf.d/50-rolecall.conf')).toBeLessThan(
      ids.indexOf('command:join the cluster'),
    );
    expect(ids.indexOf('command:join the cluster')).toBeLessThan(ids.indexOf('service:kubelet'));
  });

  test("has its configuration migrated between the switch to a new release and kubelet's restart", () => {
    const order = ['artifact:/opt/kubernetes', "command:upgrade kubelet's configuration", 'service:kubelet'];
    expect(
      node()
        .map(({ kind, key }) => `${kind}:${key}`)
        .filter((id) => order.includes(id)),
    ).toEqual(order);
  });

  test("keeps Docker's packages if the site chooses its containerd", () => {
    const packages = node({ containerd: { package: 'containerd.io' } }).filter(({ kind }) => kind === 'package');
    expect(packages.map(({ key }) => key).filter((name) => /containerd|runc/.test(name))).toEqual(['containerd.io']);
  });

  test('is given the token service URLs but no token', () => {
    const known = found(node(), 'file:/etc/kubernetes/node.conf')?.content;
    expect(known).toContain("tokens='https://10.0.0.1:9346 https://10.0.0.2:9346 https://10.0.0.3:9346'");
    expect(JSON.stringify(node())).not.toMatch(/[a-z0-9]{6}\.[a-z0-9]{16}/);
  });

  test('uses the same cgroup driver for kubelet and containerd', () => {
    for (const [cgroups, systemd] of [
      ['systemd', true],
      ['cgroupfs', false],
    ] as const) {
      const all = node({ cgroups });
      expect(found(all, 'file:/etc/kubernetes/kubelet.conf.d/50-rolecall.conf')?.content).toContain(
        `"cgroupDriver": "${cgroups}"`,
      );
      expect(found(all, 'file:/etc/containerd/config.toml')?.content).toContain(`SystemdCgroup = ${systemd}`);
    }
  });

  test('is rejected if it is newer than its control plane', () => {
    expect(() => node({ release: { ...given.release, version: '1.35.1' } })).toThrow('newer than its control plane');
  });
});
