import { spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { hostNetwork } from './network.ts';
import {
  IS_UPGRADED_PROGRAM,
  MAY_TAKE_OVER_PROGRAM,
  NODE_PROGRAM,
  POD_HOSTS_PROGRAM,
  POD_NETWORK_PROGRAM,
  RESET_CHECKPOINTS_PROGRAM,
  SUPPORTED_PROGRAM,
} from './programs.ts';

/** These tests run the real scripts in a temporary directory, with stubs for the programs that they query. */
let root = '';
const inside = (path: string): string => join(root, path);
const PROGRAMS = '/opt/kubernetes/current';

function write(path: string, text: string): void {
  mkdirSync(dirname(inside(path)), { recursive: true });
  writeFileSync(inside(path), text, { mode: 0o755 });
}
const read = (path: string): string => readFileSync(inside(path), 'utf8');
const fake = (path: string, script: string): void => write(path, `#!/bin/sh\ncd ${root}\n${script}\n`);

function run(program: string, ...args: readonly string[]) {
  const text = program.replaceAll(/(?<![\w.}])\/(etc|var|run|opt|proc(?=\/\$process))\//g, `${root}/$1/`);
  const env = { PATH: `${inside('/bin')}:${process.env.PATH}` };
  const { status, stderr } = spawnSync('sh', ['-c', text, 'sh', ...args], { encoding: 'utf8', env });
  return { status, stderr };
}
const passes = { status: 0, stderr: '' };
const fails = (message: string) => ({ status: 1, stderr: expect.stringContaining(message) });

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'rolecall-upgrade-'));
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

describe("a worker's configuration", () => {
  const isUpgraded = (version: string) => run(IS_UPGRADED_PROGRAM, 'worker-1', version).status === 0;
  beforeEach(() => {
    write('/etc/kubernetes/node.conf', "ignore='Mem'\n");
    write('/etc/kubernetes/kubelet.conf', 'x');
    write('/var/lib/kubelet/config.yaml', 'x');
    fake(`${PROGRAMS}/kubectl`, 'printf v1.34.3+build');
  });

  test('is migrated once, and only if the node reports another version', () => {
    expect([isUpgraded('1.34.3'), isUpgraded('1.35.4')]).toEqual([true, false]);
    fake(`${PROGRAMS}/kubeadm`, 'echo "$*" >called');
    expect(run(NODE_PROGRAM, 'upgrade', '1.35.4')).toEqual(passes);
    expect(read('called')).toBe('upgrade node --ignore-preflight-errors=Mem\n');
    expect([isUpgraded('1.34.3'), isUpgraded('1.35.4')]).toEqual([false, true]);
  });

  test('is left alone if its version was only unknown', () => {
    fake(`${PROGRAMS}/kubeadm`, 'exit 1');
    fake(`${PROGRAMS}/kubectl`, 'exit 1');
    expect(run(NODE_PROGRAM, 'upgrade', '1.34.3')).toEqual(fails('Could not query the API server'));
    fake(`${PROGRAMS}/kubectl`, 'printf v1.34.3');
    expect([run(NODE_PROGRAM, 'upgrade', '1.34.3'), isUpgraded('1.34.3')]).toEqual([passes, true]);
  });

  test('is migrated again after a failure, even if the new kubelet has started since', () => {
    fake(`${PROGRAMS}/kubeadm`, 'exit 1');
    expect(run(NODE_PROGRAM, 'upgrade', '1.35.4').status).toBe(1);
    fake(`${PROGRAMS}/kubectl`, 'printf v1.35.4');
    expect(isUpgraded('1.35.4')).toBe(false);
  });
});

describe('a release is refused', () => {
  const check = (version: string, { name = '', archive = '', cgroupV1 = 'refused', ignored = '' } = {}) =>
    run(SUPPORTED_PROGRAM, version, name, archive, cgroupV1, ignored);
  beforeEach(() => {
    fake('/bin/dpkg-query', 'cat "installed/$4"');
    fake('/bin/apt-cache', 'echo "  Candidate: 1.6.20~ds1-1+deb12u3"');
    fake('/bin/stat', 'echo cgroup2fs');
    fake('/bin/systemctl', 'exit 3');
  });

  test('if the other containerd package would be replaced while kubelet runs', () => {
    write('installed/containerd', 'installed 1.6.20~ds1-1\n');
    expect(check('1.34.3', { name: 'containerd.io' })).toEqual(passes);
    fake('/bin/systemctl', 'exit 0');
    expect(check('1.34.3')).toEqual(passes);
    expect(check('1.34.3', { name: 'containerd.io' })).toEqual(fails('would replace containerd under running pods'));
  });

  test("if containerd's archive is of an earlier minor version than the host has", () => {
    write('installed/containerd', 'installed 1:1.7.24~ds1-6\n');
    expect(check('1.34.3', { archive: '1.6.39' })).toEqual(fails('may not read the data of version 1.7'));
    expect(check('1.34.3', { archive: '1.7.0' })).toEqual(passes);
    mkdirSync(inside('/opt/kubernetes-containerd'), { recursive: true });
    symlinkSync('2.2.10', inside('/opt/kubernetes-containerd/current'));
    expect(check('1.34.3', { archive: '2.1.3' })).toEqual(fails('may not read the data of version 2.2'));
    expect(check('1.34.3', { archive: '2.2.9' })).toEqual(passes);
  });

  test("next to Docker's containerd, unless the site chooses a package", () => {
    write('installed/containerd.io', 'config-files 1.7.28-1\n');
    expect(check('1.34.3')).toEqual(passes);
    write('installed/containerd.io', 'installed 1.7.28-1\n');
    expect(check('1.34.3')).toEqual(fails("package: 'containerd.io'"));
    for (const name of ['containerd', 'containerd.io']) expect(check('1.34.3', { name })).toEqual(passes);
  });

  test('if containerd is too old for it', () => {
    expect(check('1.37.0')).toEqual(passes);
    expect(check('1.38.0')).toEqual(fails('needs containerd 2.0 or later, but this host would run 1.6.20'));
    expect(check('1.38.0', { archive: '2.0.0' })).toEqual(passes);
    expect(check('1.38.0', { ignored: 'Mem,ContainerRuntimeVersion' })).toEqual(passes);
    write('installed/containerd', 'installed 1:1.5.9-0ubuntu3\n');
    expect(check('1.34.3')).toEqual(fails('needs containerd 1.6 or later'));
  });

  test('from 1.35 on a host with cgroup v1, unless both kubelet and kubeadm accept that', () => {
    fake('/bin/stat', 'echo tmpfs');
    expect(check('1.34.3')).toEqual(passes);
    expect(check('1.35.0')).toEqual(fails('cgroup v1'));
    expect(check('1.35.0', { cgroupV1: 'allowed' })).toEqual(fails('SystemVerification'));
    expect(check('1.35.0', { cgroupV1: 'allowed', ignored: 'SystemVerification' })).toEqual(passes);
    expect(check('1.35.0', { cgroupV1: 'allowed', ignored: 'systemverification' })).toEqual(passes);
  });

  test('if a node would skip a minor version', () => {
    fake(`${PROGRAMS}/kubelet`, 'echo Kubernetes v1.34.3');
    expect(check('1.36.0')).toEqual(passes);
    write('/etc/kubernetes/kubelet.conf', 'x');
    expect(check('1.35.4')).toEqual(passes);
    expect(check('1.36.0')).toEqual(fails('Apply a 1.35 release to it first'));
    write('/var/lib/kubelet/rolecall-upgraded', '');
    expect([check('1.34.3'), check('1.35.4')]).toEqual([passes, fails('did not finish')]);
  });
});

test("the control planes' addresses are replaced in place, and only in pods on the host's network", () => {
  const [proxy, other] = ['/var/lib/kubelet/pods/a/etc-hosts', '/var/lib/kubelet/pods/b/etc-hosts'];
  const header = '# Kubernetes-managed hosts file (host network).\n127.0.0.1 localhost\n';
  const aliases = '\n# Entries added by HostAliases.\n10.9.9.9\tkube.internal\n';
  write(proxy, `${header}10.0.0.1 kube.internal\n10.0.0.2 kube.internal\n${aliases}`);
  write(other, '# Kubernetes-managed hosts file.\n10.0.0.1 kube.internal\n');
  const [inode, untouched] = [statSync(inside(proxy)).ino, read(other)];
  const task = (name: string, ...addresses: readonly string[]) =>
    run(POD_HOSTS_PROGRAM, name, 'kube.internal', ...addresses).status;
  expect([task('check', '10.0.0.2', '10.0.0.1'), task('check', '10.0.0.2', '10.0.0.3')]).toEqual([0, 1]);
  expect([task('update', '10.0.0.2', '10.0.0.3'), task('check', '10.0.0.2', '10.0.0.3')]).toEqual([0, 0]);
  expect(read(proxy)).toBe(`${header}10.0.0.2\tkube.internal\n10.0.0.3\tkube.internal\n${aliases}`);
  expect([statSync(inside(proxy)).ino, read(other)]).toEqual([inode, untouched]);
});

test("pod traffic is accepted if Docker drops forwarded packets, but not behind another firewall's policy", () => {
  write('/etc/kubernetes/node.conf', "pods='10.244.0.0/16'\n");
  fake('/bin/iptables', 'shift 2; case $1 in -S) cat "chains/$2" ;; -C) exit 1 ;; -A) echo "$2 $3 $4" >>added ;; esac');
  // The failing sleep ends the script's loop.
  for (const path of ['/bin/ip', '/bin/sleep', `${PROGRAMS}/kubectl`]) fake(path, 'exit 1');
  const addedWith = (policy: string): string => {
    write('chains/FORWARD', `-P FORWARD ${policy}\n`);
    write('added', '');
    run(POD_NETWORK_PROGRAM);
    return read('added');
  };
  expect(addedWith('DROP')).toBe('');
  write('chains/DOCKER-USER', '');
  expect(addedWith('ACCEPT')).toBe('');
  expect(addedWith('DROP')).toBe('FORWARD -s 10.244.0.0/16\nFORWARD -d 10.244.0.0/16\n');
});

test('the standard plugins create their directory without declaring it, so it may be a link', () => {
  const plugins = hostNetwork('plugin').filter((resource) => JSON.stringify(resource).includes('/opt/cni/bin'));
  expect(plugins).toMatchObject(
    ['bridge', 'host-local', 'loopback', 'portmap'].map((name) => ({
      params: { argv: ['install', '-D', `/usr/lib/cni/${name}`, `/opt/cni/bin/${name}`] },
    })),
  );
});

test.each([
  ['none', {}, true],
  ['none', { cpuManagerPolicy: 'static' }, false],
  ['static', { cpuManagerPolicy: 'static', cpuManagerPolicyOptions: {} }, true],
  ['static', {}, false],
])('a checkpoint of the CPU policy %s is kept with the settings %j: %s', (policyName, settings, isKept) => {
  write('/var/lib/kubelet/config.yaml', '');
  write('/var/lib/kubelet/cpu_manager_state', JSON.stringify({ policyName }));
  write('/etc/kubernetes/kubelet.conf.d/50-rolecall.conf', JSON.stringify(settings, null, 2));
  expect(run(RESET_CHECKPOINTS_PROGRAM)).toEqual(passes);
  expect(existsSync(inside('/var/lib/kubelet/cpu_manager_state'))).toBe(isKept);
});

test('a checkpoint is deleted if the reserved resources change, but not for another setting', () => {
  write('/var/lib/kubelet/memory_manager_state', '{"policyName":"Static"}');
  const isKeptWith = (memory: string, maxPods?: number) => {
    const settings = { memoryManagerPolicy: 'Static', systemReserved: { memory }, maxPods };
    write('/etc/kubernetes/kubelet.conf.d/50-rolecall.conf', JSON.stringify(settings, null, 2));
    run(RESET_CHECKPOINTS_PROGRAM);
    return existsSync(inside('/var/lib/kubelet/memory_manager_state'));
  };
  expect([isKeptWith('1Gi'), isKeptWith('1Gi', 50), isKeptWith('2Gi', 50)]).toEqual([true, true, false]);
});

test("a take-over is refused if it would abandon containerd's data or drop kubelet's flags", () => {
  fake('/bin/containerd', 'exit 1');
  fake('/bin/systemctl', 'echo 7');
  write('/var/lib/elsewhere/image', '');
  write('/etc/containerd/config.toml', `root = "${inside('/var/lib/elsewhere')}"\n`);
  expect(run(MAY_TAKE_OVER_PROGRAM)).toEqual(fails('would abandon'));
  symlinkSync('elsewhere', inside('/var/lib/containerd'));
  write('/etc/default/kubelet', 'KUBELET_EXTRA_ARGS=--node-ip=10.0.0.2\n');
  expect(run(MAY_TAKE_OVER_PROGRAM)).toEqual(passes);
  write('/etc/default/kubelet', 'KUBELET_EXTRA_ARGS="--node-ip=10.0.0.2 --root-dir=/srv/kubelet"\n');
  expect(run(MAY_TAKE_OVER_PROGRAM)).toEqual(fails('would lose the flags --root-dir,'));
});

test.each([
  ['running', '--root='],
  ['running', '--root\0'],
  ['stopped', '--root '],
])('an archive may not replace the command of a %s containerd with %j', (state, flag) => {
  const option = flag + inside('/var/lib/elsewhere');
  fake('/bin/containerd', 'exit 1');
  fake('/bin/systemctl', 'case "$*" in *ExecStart*) cat unit ;; *containerd) echo 7 ;; *) echo 0 ;; esac');
  write('/var/lib/elsewhere/image', '');
  write('/unit', `{ argv[]=/usr/bin/containerd ${state === 'stopped' ? option : '$OPTIONS'} ; pid=0 }\n`);
  if (state === 'running') write('/proc/7/cmdline', `containerd\0${option}\0`);
  expect(run(MAY_TAKE_OVER_PROGRAM, 'archive')).toEqual(fails('elsewhere, which the role would abandon'));
  expect(run(MAY_TAKE_OVER_PROGRAM, 'package')).toEqual(passes);
  symlinkSync('elsewhere', inside('/var/lib/containerd'));
  expect(run(MAY_TAKE_OVER_PROGRAM, 'archive')).toEqual(passes);
});
