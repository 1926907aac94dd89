import { spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { RELAY_SETTINGS, RUNNING_SETTINGS } from './places.ts';
import { RELAY_PROGRAM } from './relay-program.ts';

/** In the place of the host's programs: `sockets` is what ss prints, and `refuses` is there while new clients are refused. */
const SS = `#!/bin/sh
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
const OF_ANOTHER = 'UNCONN 0 0 10.0.0.5:50001 0.0.0.0:* uid:34780 ino:8 sk:2\n';

let folder: string;
const path = (...names: readonly string[]): string => join(folder, ...names);
const env = () => ({ PATH: `${path('bin')}:${process.env.PATH}` });
const relay = (task: string) => spawnSync('bash', [path('relay'), task], { env: env(), encoding: 'utf8' });
const refuses = (): boolean => existsSync(path('refuses'));

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'rolecall-relay-'));
  mkdirSync(path('bin'));
  writeFileSync(path('bin/ss'), SS, { mode: 0o755 });
  writeFileSync(path('bin/nft'), NFT, { mode: 0o755 });
  const settings = 'address=10.0.0.5\nport=3478\ntls_port=5349\nfirst=49152\nlast=65535\nuid=3478\nengine=podman\n';
  writeFileSync(path('settings'), settings);
  const program = RELAY_PROGRAM.replaceAll(RELAY_SETTINGS, path('settings')).replace(RUNNING_SETTINGS, path('running'));
  writeFileSync(path('relay'), program.replace('/var/lib/prometheus/node-exporter', path('metrics')));
});
afterEach(() => rmSync(folder, { recursive: true }));

async function refusing(): Promise<void> {
  for (let i = 0; i < 500 && !refuses(); i++) await new Promise((resolve) => setTimeout(resolve, 10));
  expect(refuses()).toBe(true);
}

describe('a drain', () => {
  test('ends at once where nobody is relayed, and goes on refusing until it is taken back', () => {
    writeFileSync(path('sockets'), OF_ANOTHER);
    expect(relay('drain')).toMatchObject({ status: 0, stdout: 'nobody is relayed any longer\n' });
    expect(readFileSync(path('refuses'), 'utf8')).toContain('tcp dport { 3478, 5349 }');
    relay('undrain');
    expect(refuses()).toBe(false);
  });

  test('refuses clients on the ports that the relay was started with, while a restart is postponed', () => {
    const settings = readFileSync(path('settings'), 'utf8');
    writeFileSync(path('running'), settings);
    writeFileSync(path('settings'), settings.replace('port=3478', 'port=3479'));
    writeFileSync(path('sockets'), OF_ANOTHER);
    relay('drain');
    expect(readFileSync(path('refuses'), 'utf8')).toContain('tcp dport { 3478, 5349 }');
  });

  test('that is stopped while somebody is relayed takes new clients again', async () => {
    writeFileSync(path('sockets'), RELAYED + OF_ANOTHER);
    const drain = spawn('bash', [path('relay'), 'drain'], { env: env() });
    let said = '';
    drain.stderr.on('data', (text) => {
      said += text;
    });
    const ended = new Promise((resolve) => drain.once('exit', resolve));
    await refusing();
    drain.kill('SIGTERM');
    expect([await ended, refuses(), said]).toEqual([1, false, '']);
  });

  test('does not take it for the end of all calls that nobody could say which ports are in use', () => {
    const { status, stderr } = relay('drain');
    expect([status, stderr, refuses()]).toEqual([1, expect.stringContaining('ss did not say'), false]);
  });
});

test('Prometheus reads how many ports are relayed, where there is an exporter that shows it', () => {
  writeFileSync(path('sockets'), RELAYED + OF_ANOTHER);
  expect(relay('figures').status).toBe(0);
  expect(existsSync(path('metrics'))).toBe(false);
  mkdirSync(path('metrics'));
  expect(relay('figures').status).toBe(0);
  expect(readFileSync(path('metrics/restund.prom'), 'utf8')).toMatch(
    /\nrestund_relayed_ports 1\n.*\nrestund_draining 0\n/s,
  );
});

test('the port for TLS of an IPv6 address is asked with brackets', () => {
  const settings = readFileSync(path('settings'), 'utf8');
  writeFileSync(path('settings'), settings.replace('address=10.0.0.5', 'address=fd00::5'));
  writeFileSync(path('bin/openssl'), `#!/bin/sh\n[ "$1" = x509 ] || echo "$*" >${path('asked')}\n`, { mode: 0o755 });
  relay('renewed');
  expect(readFileSync(path('asked'), 'utf8')).toBe('s_client -connect [fd00::5]:5349\n');
});
