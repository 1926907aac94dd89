import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CERTIFICATES_PROGRAM, CONTROL_PLANE_PROGRAM, ETCD_PROGRAM, HOLDS_CLUSTER_PROGRAM } from './programs.ts';

/** These tests run the control plane's scripts in a temporary directory, with stubs for etcd and kubectl. */
let dir = '';
const inside = (path: string): string => join(dir, path);
const PROGRAMS = '/opt/kubernetes/current';

beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'rolecall-control-plane-'));
  for (const path of ['/etc/kubernetes', '/bin', PROGRAMS]) mkdirSync(inside(path), { recursive: true });
  writeFileSync(
    inside('/etc/kubernetes/control-plane.conf'),
    "address='10.0.0.1'\nnode='node.a'\ncontrol_plane='control-plane.a'\n",
  );
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

const program = (path: string, text: string): void =>
  writeFileSync(inside(path), `#!/bin/sh\n${text}\n`, { mode: 0o755 });

function run(text: string, args: readonly string[], { input = '', ...more }: Readonly<Record<string, string>> = {}) {
  writeFileSync(inside('program'), text.replaceAll(/(?<![\w.}])\/(etc|var|run|opt)\//g, `${dir}/$1/`));
  const env = { PATH: `${inside('/bin')}:${process.env.PATH}`, ...more };
  const { status, stdout, stderr } = spawnSync('sh', [inside('program'), ...args], {
    encoding: 'utf8',
    env,
    input,
    timeout: 120_000,
  });
  return { status, stdout, stderr };
}

describe('removing an etcd member', () => {
  const member = (id: number, learner = false) =>
    `{"ID":"${id}","name":"m-${id}","peerURLs":["https://10.0.0.${id}:2380"],"clientURLs":["https://10.0.0.${id}:2379"]${learner ? ',"isLearner":true' : ''}}`;
  const outlives = (members: readonly string[], unreachable: readonly number[], name: string) => {
    const list = `{"header":{"cluster_id":"1"},"members":[${members.join()}]}`;
    const hosts = unreachable.map((id) => `*10.0.0.${id}:*) exit 7 ;;`).join(' ');
    program('/bin/curl', `case "$*" in ${hosts} *member/list) echo '${list}' ;; esac`);
    return run(ETCD_PROGRAM, ['outlives', name]);
  };
  const three = [1, 2, 3].map((id) => member(id));

  test('is allowed if a majority of the others respond', () => {
    expect(outlives(three, [], 'm-3').status).toBe(0);
    expect(outlives(three, [3], 'm-3').status).toBe(0);
    expect(outlives(three, [2], 'm-3')).toMatchObject({
      status: 1,
      stderr: 'only 1 of the 2 remaining etcd members are responding\n',
    });
  });

  test('does not count learners towards the quorum', () => {
    expect(outlives([...three.slice(0, 2), member(4, true)], [4], 'm-2').status).toBe(0);
    expect(outlives([member(1), member(4, true)], [], 'm-1').status).toBe(1);
  });
});

describe("etcd's replies", () => {
  const LIST =
    '{"members":[{"ID":"1","name":"m-1","clientURLs":["a"]},{"ID":"2","peerURLs":["https://10.0.0.2:2380"]}]}';
  const FOUND = '{"header":{},"count":"1"}';
  const EMPTY = '{"header":{}}';
  const replies = (list: string, range: string): void =>
    program('/bin/curl', `case "$*" in *member/list) echo '${list}' ;; *) echo '${range}' ;; esac`);
  const named = (name: string): void => {
    mkdirSync(inside('/etc/kubernetes/manifests'), { recursive: true });
    writeFileSync(inside('/etc/kubernetes/manifests/etcd.yaml'), `    - --name=${name}\n`);
  };
  const status = (...args: readonly string[]) => run(ETCD_PROGRAM, args).status;

  test.each(['exit 7', 'echo {}'])('without a member list (%s) do not prove that a member has left', (curl) => {
    program('/bin/curl', curl);
    program('/bin/date', `echo x >>${dir}/clock; echo $(($(wc -l <${dir}/clock) * 100))`);
    expect([status('has', 'm-1'), status('take-out', 'm-1')]).toEqual([2, 1]);
  });

  test('identify a member that never started by its address', () => {
    replies(LIST, FOUND);
    expect([status('has', 'm-2', '10.0.0.2'), status('has', 'm-3', '10.0.0.3')]).toEqual([0, 1]);
  });

  test('count a member as removed only if a peer with the real cluster reports it', () => {
    replies(LIST, FOUND);
    named('m-1');
    expect(status('is-counted', '10.0.0.9')).toBe(0);
    named('m-2\n    - --initial-advertise-peer-urls=https://10.0.0.2:2380');
    expect(status('is-counted', '10.0.0.9')).toBe(0);
    named('m-3');
    expect([status('is-counted', '10.0.0.9'), status('is-counted')]).toEqual([10, 2]);
    replies(LIST, EMPTY);
    expect(status('is-counted', '10.0.0.9')).toBe(2);
    program('/bin/curl', 'exit 7');
    expect(status('is-counted', '10.0.0.9')).toBe(2);
  });

  test('distinguish a real cluster from an empty one and from no response', () => {
    const statuses = () => [[], ['or-unknown']].map((args) => run(HOLDS_CLUSTER_PROGRAM, args).status);
    named('m-1');
    replies(LIST, FOUND);
    expect(statuses()).toEqual([0, 0]);
    replies(LIST, EMPTY);
    expect(statuses()).toEqual([1, 1]);
    program('/bin/curl', 'exit 7');
    expect(statuses()).toEqual([2, 0]);
  });
});

test("a member's data needs both its database and its log", () => {
  const statusWith = (directory: string, name: string) => {
    mkdirSync(inside(`/var/lib/etcd/member/${directory}`), { recursive: true });
    writeFileSync(inside(`/var/lib/etcd/member/${directory}/${name}`), 'x');
    return run(ETCD_PROGRAM, ['has-data']).status;
  };
  expect([statusWith('snap', 'db'), statusWith('wal', '0.tmp'), statusWith('wal', '0-0.wal')]).toEqual([1, 1, 0]);
});

test('an upgrade that reached only the API server is not finished', () => {
  mkdirSync(inside('/etc/kubernetes/manifests'));
  const at = (part: string, version: string) =>
    writeFileSync(inside(`/etc/kubernetes/manifests/${part}.yaml`), `image: registry.k8s.io/${part}:v${version}\n`);
  at('kube-apiserver', '1.34.4');
  at('kube-controller-manager', '1.34.4');
  at('kube-scheduler', '1.33.4');
  expect(run(CONTROL_PLANE_PROGRAM, ['runs', '1.34.4']).status).toBe(1);
  at('kube-scheduler', '1.34.4');
  expect(run(CONTROL_PLANE_PROGRAM, ['runs', '1.34.4']).status).toBe(0);
});

test.each([
  ['Mem', 'Mem,CreateJob'],
  ['all', 'all'],
])('an upgrade with the ignored checks %s passes %s to kubeadm', (ignored, passed) => {
  writeFileSync(inside('/etc/kubernetes/control-plane.conf'), `ignore='${ignored}'\n`);
  program(`${PROGRAMS}/kubectl`, 'echo kubernetesVersion: v1.34.3');
  program(`${PROGRAMS}/kubeadm`, 'echo "$*"');
  expect(run(CONTROL_PLANE_PROGRAM, ['upgrade', '1.35.4']).stdout).toBe(
    `upgrade apply --yes --ignore-preflight-errors=${passed} v1.35.4\n`,
  );
});

test('an apply does not turn an interrupted restore into an empty cluster', () => {
  writeFileSync(inside('/etc/kubernetes/founding'), '/var/backups/backup.tar');
  expect(run(CONTROL_PLANE_PROGRAM, ['found'])).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('Run the restore again'),
  });
});

describe('a node that requests taints', () => {
  const ask = (requested: string, previous: string, commonName = 'node.a') => {
    program(
      `${PROGRAMS}/kubectl`,
      `case "$*" in *annotations.rolecall/taints*) echo '${requested}' ;; *annotations.rolecall/tainted*) echo '${previous}' ;; *) echo "$*" >>${dir}/told ;; esac`,
    );
    const { stdout } = run(CONTROL_PLANE_PROGRAM, ['tell'], {
      input: 'GET /taints/worker-1 HTTP/1.1\r\n\r\n',
      SOCAT_OPENSSL_X509_COMMONNAME: commonName,
    });
    return stdout.split('\r\n')[0];
  };
  const commands = (): readonly string[] =>
    readFileSync(inside('told'), 'utf8')
      .trim()
      .split('\n')
      .map((line) => line.replace(/^.*--request-timeout=10s /, ''));

  test('gets them, and loses those it requested earlier', () => {
    expect(ask('only=x:NoSchedule', 'only=y:NoSchedule alone:NoExecute')).toBe('HTTP/1.0 200 OK');
    expect(commands()).toEqual([
      'taint node worker-1 only:NoSchedule-',
      'taint node worker-1 alone:NoExecute-',
      'taint --overwrite node worker-1 only=x:NoSchedule',
      'annotate --overwrite node worker-1 rolecall/tainted=only=x:NoSchedule',
    ]);
  });

  test('cannot pass other arguments to kubectl', () => {
    for (const args of ['--all a=b:NoExecute', 'worker-2 a=b:NoExecute', 'a=b:NoExecute-', '*']) {
      expect(ask(args, '')).toBe('HTTP/1.0 403 Forbidden');
    }
    expect(ask('a=b:NoExecute', '', 'node.b')).toBe('HTTP/1.0 403 Forbidden');
    expect(() => commands()).toThrow('ENOENT');
  });
});

test('fails without restarting anything if kubeadm cannot renew an expiring certificate', () => {
  writeFileSync(inside('/etc/kubernetes/node.conf'), "name='a'\naddress='10.0.0.1'\n");
  mkdirSync(inside('/etc/kubernetes/pki'));
  const certificate = inside('/etc/kubernetes/pki/apiserver.crt');
  const args = [
    'req',
    '-x509',
    '-newkey',
    'ec',
    '-pkeyopt',
    'ec_paramgen_curve:prime256v1',
    '-nodes',
    '-subj',
    '/CN=a',
    '-keyout',
    inside('key'),
  ];
  const issueCertificate = (days: number) => spawnSync('openssl', [...args, '-days', `${days}`, '-out', certificate]);
  for (const name of ['kubectl', 'kubeadm']) program(`${PROGRAMS}/${name}`, `echo "${name} $*" >>${dir}/told`);
  program('/bin/ctr', `echo "ctr $*" >>${dir}/told`);
  issueCertificate(100);
  expect(run(CERTIFICATES_PROGRAM, []).status).toBe(0);
  issueCertificate(80);
  expect(run(CERTIFICATES_PROGRAM, [])).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('still expire soon'),
  });
  const commands = readFileSync(inside('told'), 'utf8');
  expect(commands).toMatch(/^kubectl .* create .*\nkubeadm certs renew all .*\nkubectl .* delete lease .*\n$/);
});

describe('etcd data on a host without a control plane', () => {
  beforeEach(() => {
    mkdirSync(inside('/var/lib/etcd/member/snap'), { recursive: true });
    writeFileSync(inside('/var/lib/etcd/member/snap/db'), 'no objects');
    writeFileSync(inside('/etc/kubernetes/kubeadm.yaml'), '{}');
  });

  test.each([
    ['found', 'has the data of an earlier cluster'],
    ['reuse', 'does not hold a Kubernetes cluster'],
  ])('fails "%s" before kubeadm runs if it %s', (task, message) => {
    expect(run(CONTROL_PLANE_PROGRAM, [task])).toMatchObject({ status: 1, stderr: expect.stringContaining(message) });
  });
});
