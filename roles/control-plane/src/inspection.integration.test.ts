import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { kubeadmConfig } from './config.ts';
import { readFound } from './decide.ts';
import { keyWarnings } from './key-warnings.ts';
import { imageWarnings, laterChangeWarnings } from './later-changes.ts';
import { PROGRAM } from './live-settings.ts';
import { params } from './params.ts';
import { FOUND_PROGRAM } from './programs.ts';

let root: string;
const sh = (script: string, ...args: readonly string[]): string =>
  execFileSync('sh', ['-ec', script.replaceAll('/etc/kubernetes', root), 'sh', ...args], {
    cwd: root,
    encoding: 'utf8',
    stdio: 'pipe',
  });

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'control-plane-'));
  sh('mkdir pki manifests; touch manifests/kube-apiserver.yaml');
});
afterEach(() => rmSync(root, { recursive: true }));

function warnings(takesBackups = true): readonly string[] {
  const value = readFound({ exitCode: 0, stdout: sh(FOUND_PROGRAM, 'external'), stderr: '' });
  return keyWarnings({ a: { is: 'value', value } }, takesBackups);
}

test('warns that backups omit the keys of an encrypted cluster', () => {
  expect(warnings()).toEqual([]);
  sh('echo "    - --encryption-provider-config=/keys.yaml" >manifests/kube-apiserver.yaml');
  expect(warnings()).toEqual([expect.stringContaining('EncryptionConfiguration')]);
  expect(warnings(false)).toEqual([]);
});

test.each([
  [400, []],
  [300, [expect.stringContaining('less than a year left')]],
])('warns about a CA only in its last year (%i days left)', (days, expected) => {
  sh('openssl req -x509 -newkey ed25519 -nodes -subj /CN=ca -keyout key -out pki/ca.crt -days "$1"', `${days}`);
  expect(warnings()).toEqual(expected);
});

test("reads back kube-proxy's lists", () => {
  const config = 'ipvs:\n  excludeCIDRs:\n  - 10.1.0.0/16\n  - fd00::/8\n  strictARP: true\nnodePortAddresses: null';
  const stubs = `timeout() { :; }; openssl() { :; }; kubectl() { echo '${config}'; }`;
  const output = sh(`${stubs}\n${PROGRAM.replace('/opt/kubernetes/current/', '')}`, 'unused');
  expect(Object.fromEntries(output.split('\n').map((line) => line.split('\t')))).toMatchObject({
    'proxy.ipvs.excludeCIDRs': '10.1.0.0/16,fd00::/8',
    'proxy.ipvs.strictARP': 'true',
    'proxy.nodePortAddresses': '',
  });
});

test('warns about removed names and proxy keys, and changed lists of objects', () => {
  const release = { version: '1.34.4', sha256: 'a'.repeat(64) };
  const logging = (verbosity: number) => ({ vmodule: [{ filePattern: 'a', verbosity }] });
  const before = params.parse({
    release,
    names: ['old', 'kept'],
    proxy: { ipvs: { strictARP: true }, logging: logging(1) },
  });
  sh('printf %s "$1" >kubeadm.yaml', kubeadmConfig({ name: 'a' } as never, before, { endpoint: 'a:6443' }));
  const planes = [readFound({ exitCode: 0, stdout: sh(FOUND_PROGRAM, 'external'), stderr: '' })];
  expect(laterChangeWarnings(planes, before)).toEqual([]);
  const changes = laterChangeWarnings(planes, { names: ['kept', 'new'], proxy: { logging: logging(2) } });
  expect(changes.map((text) => text.split(' has no effect')[0])).toEqual([
    'removing old',
    'removing proxy.ipvs.strictARP',
    'changing proxy.logging.vmodule',
  ]);
});

test('does not print a hand-made kubeadm.yaml, which may have a token', () => {
  sh('echo "token: hunter2" >kubeadm.yaml');
  expect(sh(FOUND_PROGRAM, 'external')).not.toContain('hunter2');
});

test('warns that workers need the images first, but only in an upgrade from an archive', () => {
  const images = { sha256: 'a'.repeat(64) };
  const from = (version: string, more = {}) =>
    imageWarnings([{ version }], params.parse({ release: { version: '1.34.4', ...images }, ...more }));
  expect(from('1.34.3', { images })).toEqual([expect.stringContaining('[code: workers_need_new_images]')]);
  expect([...from('1.34.4', { images }), ...from('1.34.3')]).toEqual([]);
});
