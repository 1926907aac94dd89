import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { DRAIN_PROGRAM, NODE_PROGRAM, POD_TRAFFIC_PROGRAM, TEST_POD_PROGRAM } from './programs.ts';

/** These tests run the real node scripts in a temporary directory, with stubs for kubectl, ctr, curl and the clock. */
let root = '';
const inside = (path: string): string => join(root, path);
const KUBECTL = '/opt/kubernetes/current/kubectl';
const OURS = 'true|cordoned|{"f:metadata":{},"f:spec":{"f:unschedulable":{}}}';
const CORDON = '{"metadata":{"annotations":{"rolecall/drained":"cordoned"}},"spec":{"unschedulable":true}}';
const UNCORDON = '{"metadata":{"annotations":{"rolecall/drained":null}},"spec":{"unschedulable":null}}';
const UNMARK = '{"metadata":{"annotations":{"rolecall/drained":null}}}';

function write(path: string, text: string): void {
  mkdirSync(dirname(inside(path)), { recursive: true });
  writeFileSync(inside(path), text, { mode: 0o755 });
}
const fake = (path: string, script: string): void => write(path, `#!/bin/sh\ncd ${root}\n${script}\n`);
const lines = (path: string): readonly string[] =>
  existsSync(inside(path)) ? readFileSync(inside(path), 'utf8').trim().split('\n') : [];

const FAKE_KUBECTL = `for last; do :; done
case "$*" in
  *" drain "*) echo "$*" >>drains; line=$(head -n 1 replies); sed -i 1d replies; echo "$line"; [ "$line" = drained ] ;;
  *" patch "*) echo "$last" >>patches ;;
  *daemonset\\ kube-proxy*) head -n 1 proxy; sed -i 1d proxy ;;
  *items*conditions*) cat all-ready ;;
  *InternalIP*) echo 10.0.0.1 ;;
  *managedFields*) cat cordon ;;
  *" nodes "*) cat workers ;;
  *allocatable*) echo 2 ;;
  *" pods "*) cat pods ;;
  *conditions*) cat readiness ;;
esac`;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'rolecall-drain-'));
  const programs = {
    node: NODE_PROGRAM,
    drain: DRAIN_PROGRAM,
    'test-pod': TEST_POD_PROGRAM,
    'pod-traffic': POD_TRAFFIC_PROGRAM,
  };
  for (const [name, text] of Object.entries(programs)) {
    write(`/lib/kubernetes-${name}`, text.replaceAll(/(?<![\w.}])\/(etc|var|run|opt)\//g, `${root}/$1/`));
  }
  write('/etc/kubernetes/node.conf', "name='worker-1'\naddress='10.0.0.2'\npart='node'\npods='10.244.0.0/16'\n");
  write('/etc/kubernetes/kubelet.conf', 'x');
  write('/etc/kubernetes/kubelet.conf.d/50-rolecall.conf', '{}');
  write('/etc/containerd/config.toml', '  sandbox_image = "pause:1"\n');
  write('/var/lib/kubelet/config.yaml', `staticPodPath: ${inside('manifests')}\n`);
  fake(KUBECTL, FAKE_KUBECTL);
  fake('/bin/ctr', 'cat manifests/*.yaml >started; echo "$([ "$3" = tasks ] && echo "c1 7 RUNNING" || echo c1)"');
  fake('/bin/date', 'echo $(($(cat clock) + 20)) >later; mv later clock; cat clock');
  for (const name of ['curl', 'sleep', 'journalctl', 'systemctl', 'nsenter', 'iptables-save', 'nft'])
    fake(`/bin/${name}`, '');
  const files = {
    clock: '0',
    cordon: '||',
    workers: 'worker-1 <none> True\n',
    pods: '',
    proxy: '',
    readiness: 'True fine',
  };
  for (const [name, text] of Object.entries(files)) write(name, text);
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

function run(program: string, ...args: readonly string[]) {
  const env = { PATH: `${inside('/bin')}:${process.env.PATH}` };
  const { status, stderr } = spawnSync(inside(`/lib/kubernetes-${program}`), args, { encoding: 'utf8', env });
  return { status, stderr };
}
const node = (...args: readonly string[]) => run('node', ...args);
const passes = { status: 0, stderr: '' };
const fails = (message: string) => ({ status: 1, stderr: expect.stringContaining(message) });

describe('a drain', () => {
  const drain = (replies: readonly string[], ...args: readonly string[]) => {
    write('replies', replies.map((line) => `${line}\n`).join(''));
    return node('drain', '600', ...args);
  };

  test('retries, because a node may not query pods that have left', () => {
    const gone = "pods are forbidden: no relationship found between node 'worker-1' and this object";
    expect(drain([gone, gone, 'drained'])).toEqual(passes);
    expect(lines('patches')).toEqual([CORDON]);
  });

  test('uses the packaged kubectl on a node that is being adopted', () => {
    rmSync(inside('/opt'), { recursive: true });
    fake('/bin/kubectl', FAKE_KUBECTL);
    expect(drain(['drained'])).toEqual(passes);
  });

  test('that is blocked fails immediately and uncordons the node', () => {
    expect(drain(['cannot delete Pods that declare no controller', 'drained'])).toEqual(fails('Could not drain'));
    expect([lines('replies'), lines('patches')]).toEqual([['drained'], [CORDON, UNCORDON]]);
  });

  test.each(['true||', OURS])('that is blocked leaves an earlier cordon (%s) alone', (cordon) => {
    write('cordon', cordon);
    expect(drain(['error']).status).toBe(1);
    expect(lines('patches')).toEqual([]);
  });

  test('keeps emptyDir data if configured', () => {
    expect(drain(['cannot delete Pods with local storage: a/b'], 'refuse')).toEqual(fails("emptyDirs: 'delete'"));
    expect(drain(['drained'])).toEqual(passes);
    expect(lines('drains').map((line) => /emptydir-data=(\w+)/.exec(line)?.[1])).toEqual(['false', 'true']);
  });

  test('waits for a rollout of kube-proxy, but not forever', () => {
    write('proxy', '3 2 2\n3 3 2\n3 3 3\nunread\n');
    expect([drain(['drained']), lines('proxy')]).toEqual([passes, ['unread']]);
    write('proxy', '3 3 2\n'.repeat(100));
    expect([drain(['drained']), lines('proxy').length > 90]).toEqual([passes, true]);
  });

  test('of a control plane is skipped if its pods have nowhere to go, and refused while the API is down', () => {
    write('/etc/kubernetes/node.conf', "name='control-1'\npart='control-plane'\n");
    write('/etc/kubernetes/admin.conf', 'x');
    write('replies', 'drained\n');
    write('workers', 'control-1 <none> True\nworker-1 true True\nworker-2 <none> Unknown\n');
    expect(node('drain-if-possible', '600')).toEqual(passes);
    rmSync(inside('workers'));
    expect(node('drain-if-possible', '600')).toEqual(fails('pass --allow-downtime'));
    const env = { PATH: `${inside('/bin')}:${process.env.PATH}`, ROLECALL_ALLOW_DOWNTIME: '1' };
    expect(spawnSync(inside('/lib/kubernetes-node'), ['drain-if-possible', '600'], { env }).status).toBe(0);
    // A stopped kubelet could not evict anything.
    fake('/bin/systemctl', 'exit 3');
    expect([node('drain-if-possible', '600').status, lines('patches')]).toEqual([0, []]);
    fake('/bin/curl', 'printf ok');
    expect(node('drain-if-possible', '600')).toEqual(fails('the API server is ready'));
    write('workers', 'control-1 <none> True\nworker-1 <none> True\n');
    expect(node('drain-if-possible', '600')).toEqual(passes);
    expect([lines('patches'), lines('drains')]).toEqual([[CORDON], [expect.stringContaining('admin.conf')]]);
  });

  test('is refused if the other workers are cordoned', () => {
    write('workers', 'worker-1 <none> True\nworker-2 true True\n');
    expect(drain(['drained'])).toEqual(fails('every other worker is cordoned'));
    expect([lines('drains'), lines('patches')]).toEqual([[], []]);
    const env = { PATH: `${inside('/bin')}:${process.env.PATH}`, ROLECALL_ALLOW_DOWNTIME: '1' };
    expect(spawnSync(inside('/lib/kubernetes-node'), ['drain', '600'], { env }).status).toBe(0);
  });
});

test('a node without its network plugin counts as up only while the whole cluster lacks one', () => {
  write('readiness', 'False NetworkPluginNotReady');
  write('all-ready', 'False False');
  expect(node('ready')).toEqual(fails('is not ready'));
  write('/etc/kubernetes/node.conf', "name='worker-1'\naddress='10.0.0.2'\npart='node'\npods=''\n");
  expect(node('ready')).toEqual(passes);
  write('all-ready', 'False True');
  expect(node('ready')).toEqual(fails('is not ready'));
});

test('a node may only leave if another worker is ready', () => {
  write('workers', 'worker-1 <none> True\nworker-2 <none> Unknown\n');
  expect(node('has-room')).toEqual(fails('cordoned or not ready'));
  write('workers', 'worker-1 <none> True\nworker-2 <none> Unknown\nworker-3 <none> True\n');
  expect(node('has-room')).toEqual(passes);
});

test.each([
  ['no cordon', '||', 0, []],
  ['a manual cordon', 'true||', 0, []],
  ['our cordon', OURS, 1, [UNCORDON]],
  ['the cordon of an earlier release', 'true|yes|', 1, [UNCORDON]],
  ['our mark without a cordon', '|cordoned|{"f:metadata":{}}', 1, [UNMARK]],
  ['our mark on a later manual cordon', 'true|cordoned|{"f:metadata":{}}', 1, [UNMARK]],
])('is-open and undrain on a node with %s', (_, cordon, status, patches) => {
  write('cordon', cordon);
  expect([node('is-open').status, node('undrain'), lines('patches')]).toEqual([status, passes, patches]);
});

test.each(['is-open', 'undrain', 'has-room'])('%s fails if the API server does not respond', (task) => {
  fake(KUBECTL, 'exit 1');
  expect(node(task)).toEqual(fails('Could not query the API server'));
});

test('a node whose kubelet is down stays cordoned, even if the API server reports it ready', () => {
  write('cordon', OURS);
  fake('/bin/curl', 'exit 7');
  expect(node('ready')).toEqual(fails('kubelet on worker-1 is not running'));
  expect([node('undrain'), lines('patches')]).toEqual([fails('stays cordoned'), []]);
  expect(node('undrain')).toEqual(fails('even if you also ran kubectl cordon'));
});

describe('the test pod', () => {
  test('uses the pause image, is removed again, and is due again after a change', () => {
    expect([run('test-pod', 'passed').status, run('test-pod', 'run'), run('test-pod', 'passed')]).toEqual([
      1,
      passes,
      passes,
    ]);
    expect(lines('started').join()).toContain('image: "pause:1"');
    expect(readdirSync(inside('manifests'))).toEqual([]);
    write('/etc/containerd/config.toml', '  sandbox_image = "pause:2"\n');
    expect(run('test-pod', 'passed').status).toBe(1);
  });

  test('is not due again after a rollback to a configuration that had passed, unless the node was drained', () => {
    for (const image of ['pause:1', 'pause:2']) {
      write('/etc/containerd/config.toml', `  sandbox_image = "${image}"\n`);
      expect(run('test-pod', 'run')).toEqual(passes);
    }
    write('/etc/containerd/config.toml', '  sandbox_image = "pause:1"\n');
    expect(run('test-pod', 'passed')).toEqual(passes);
    run('test-pod', 'forget');
    expect(run('test-pod', 'passed').status).toBe(1);
  });

  test('that does not start fails the probe and keeps the node cordoned, until the configuration changes', () => {
    write('cordon', OURS);
    fake('/bin/ctr', '');
    expect(run('test-pod', 'run')).toEqual(fails('could not start a pod with the image pause:1'));
    expect(readdirSync(inside('manifests'))).toEqual([]);
    expect(node('ready')).toEqual(fails('could not start a test pod'));
    expect([node('undrain'), lines('patches')]).toEqual([fails('stays cordoned'), []]);
    write('/etc/containerd/config.toml', '  sandbox_image = "pause:2"\n');
    expect(node('ready')).toEqual(passes);
  });

  test('is due again behind a new firewall, and fails until that lets its traffic through', () => {
    expect(run('test-pod', 'run')).toEqual(passes);
    fake('/bin/iptables-save', 'echo ":FORWARD DROP [0:0]"');
    fake('/bin/nsenter', 'exit 28');
    expect(run('test-pod', 'passed').status).toBe(1);
    expect(run('test-pod', 'run')).toEqual(fails('ufw route allow from 10.244.0.0/16'));
    fake('/bin/nsenter', '[ "$3" = 7 ]');
    expect([run('test-pod', 'run'), run('test-pod', 'passed')]).toEqual([passes, passes]);
  });

  test('is postponed on a full node, where it would evict another pod', () => {
    write('pods', 'pod/a\npod/b\n');
    expect([run('test-pod', 'run'), lines('started')]).toEqual([passes, []]);
    expect(run('test-pod', 'passed').status).toBe(0);
    write('pods', 'pod/a\n');
    expect(run('test-pod', 'passed').status).toBe(1);
  });
});
