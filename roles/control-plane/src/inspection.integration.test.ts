import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readFound } from './decide.ts';
import { keyWarnings } from './key-warnings.ts';
import { PROGRAM } from './live-settings.ts';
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
