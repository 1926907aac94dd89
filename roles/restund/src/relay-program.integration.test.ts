import { spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { RELAY_SETTINGS, RUNNING_SETTINGS } from './places.ts';
import { RELAY_PROGRAM } from './relay-program.ts';

/**
 * Fakes for `ss`, which prints the relay ports in `sockets`, and `nft`, which keeps the file `refuses` while new clients are
 * refused.
 */
const SS = `#!/bin/sh
case "$*" in *"sport = "*) exit ;; esac
cat "$(dirname "$0")/../sockets"
`;
const NFT = `#!/bin/sh
cd "$(dirname "$0")/.." || exit 1
case "$1" in
  -f) cat >refuses ;;
  delete) rm refuses ;;
  list) [ -e refuses ] ;;
esac
`;
const RELAYED = 'UNCONN 0 0 10.0.0.5:50000 0.0.0.0:* uid:3478 ino:7 sk:1\n';
const OTHER_USERS_SOCKET = 'UNCONN 0 0 10.0.0.5:50001 0.0.0.0:* uid:34780 ino:8 sk:2\n';

let directory: string;
const path = (...names: readonly string[]): string => join(directory, ...names);
const env = () => ({ PATH: `${path('bin')}:${process.env.PATH}` });
const relay = (task: string) => spawnSync('bash', [path('relay'), task], { env: env(), encoding: 'utf8' });
const refuses = (): boolean => existsSync(path('refuses'));

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'rolecall-relay-'));
  mkdirSync(path('bin'));
  writeFileSync(path('bin/ss'), SS, { mode: 0o755 });
  writeFileSync(path('bin/nft'), NFT, { mode: 0o755 });
  const settings = 'address=10.0.0.5\nport=3478\ntls_port=5349\nfirst=49152\nlast=65535\nuid=3478\nengine=podman\n';
  writeFileSync(path('settings'), settings);
  const program = RELAY_PROGRAM.replaceAll(RELAY_SETTINGS, path('settings')).replace(RUNNING_SETTINGS, path('running'));
  writeFileSync(path('relay'), program.replace('/var/lib/prometheus/node-exporter', path('metrics')));
});
afterEach(() => rmSync(directory, { recursive: true }));

async function refusing(): Promise<void> {
  for (let i = 0; i < 500 && !refuses(); i++) await new Promise((resolve) => setTimeout(resolve, 10));
  expect(refuses()).toBe(true);
}

describe('a drain', () => {
  test('finishes immediately without clients, and refuses new ones until undrain', () => {
    writeFileSync(path('sockets'), OTHER_USERS_SOCKET);
    expect(relay('drain')).toMatchObject({ status: 0, stdout: 'no relay ports are in use any more\n' });
    expect(readFileSync(path('refuses'), 'utf8')).toContain('tcp dport { 3478, 5349 }');
    relay('undrain');
    expect(refuses()).toBe(false);
  });

  test('refuses clients on the ports that the relay was started with, while a restart is postponed', () => {
    const settings = readFileSync(path('settings'), 'utf8');
    writeFileSync(path('running'), settings);
    writeFileSync(path('settings'), settings.replace('port=3478', 'port=3479'));
    writeFileSync(path('sockets'), OTHER_USERS_SOCKET);
    relay('drain');
    expect(readFileSync(path('refuses'), 'utf8')).toContain('tcp dport { 3478, 5349 }');
  });

  test('accepts new clients again if it is interrupted', async () => {
    writeFileSync(path('sockets'), RELAYED + OTHER_USERS_SOCKET);
    const drain = spawn('bash', [path('relay'), 'drain'], { env: env() });
    let stderr = '';
    drain.stderr.on('data', (text) => {
      stderr += text;
    });
    const ended = new Promise((resolve) => drain.once('exit', resolve));
    await refusing();
    drain.kill('SIGTERM');
    expect([await ended, refuses(), stderr]).toEqual([1, false, '']);
  });

  test('fails instead of assuming that all calls have ended if ss fails', () => {
    const { status, stderr } = relay('drain');
    expect([status, stderr, refuses()]).toEqual([
      1,
      expect.stringContaining('could not list the ports in use with ss'),
      false,
    ]);
  });
});

test("writes Prometheus metrics only if the exporter's directory exists", () => {
  writeFileSync(path('sockets'), RELAYED + OTHER_USERS_SOCKET);
  expect(relay('figures').status).toBe(0);
  expect(existsSync(path('metrics'))).toBe(false);
  mkdirSync(path('metrics'));
  expect(relay('figures').status).toBe(0);
  expect(readFileSync(path('metrics/restund.prom'), 'utf8')).toMatch(
    /\nrestund_relayed_ports 1\n.*\nrestund_draining 0\n/s,
  );
});

test('puts an IPv6 address in brackets when it checks the TLS port', () => {
  const settings = readFileSync(path('settings'), 'utf8');
  writeFileSync(path('settings'), settings.replace('address=10.0.0.5', 'address=fd00::5'));
  writeFileSync(path('bin/openssl'), `#!/bin/sh\n[ "$1" = x509 ] || echo "$*" >${path('asked')}\n`, { mode: 0o755 });
  relay('renewed');
  expect(readFileSync(path('asked'), 'utf8')).toBe('s_client -connect [fd00::5]:5349\n');
});
