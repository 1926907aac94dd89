import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { OLD_SERVERS_PROGRAM } from './old-servers.ts';

/** These tests run the script in a real shell, against fake processes and a fake mc. */
let dir: string;
const write = (path: string, text: string): void => {
  mkdirSync(dirname(join(dir, path)), { recursive: true });
  writeFileSync(join(dir, path), text, { mode: 0o755 });
};
const program = (name: string, body: string): void => write(`bin/${name}`, `#!/bin/sh\n${body}\n`);
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'old-servers-'));
});
afterEach(() => rmSync(dir, { recursive: true }));

function run(...args: readonly string[]) {
  const script = OLD_SERVERS_PROGRAM.replaceAll('/proc/', `${dir}/proc/`);
  const env = { PATH: `${dir}/bin:${process.env.PATH}`, ROOT_USER: 'minioadmin', ROOT_PASSWORD: 'minioadmin' };
  const { status, stderr } = spawnSync('sh', ['-c', script, 'old-servers', ...args], { encoding: 'utf8', env });
  return { status, stderr };
}
const PASSED = { status: 0, stderr: '' };
const refused = (text: string) => ({ status: 1, stderr: expect.stringContaining(text) });

test('refuses other processes of the account, if they would keep its home from changing', () => {
  const start = (id: number, unit: string, uid: number, root = '/'): void => {
    write(`proc/${id}/status`, `Uid:\t${uid}\t${uid}\t${uid}\t${uid}\n`);
    write(`proc/${id}/cgroup`, `0::/system.slice/${unit}\n`);
    write(`proc/${id}/comm`, 'exporter\n');
    write(`proc/${id}/environ`, '');
    symlinkSync('/bin/sh', `${dir}/proc/${id}/exe`);
    symlinkSync(root, `${dir}/proc/${id}/root`);
  };
  program('systemctl', 'echo 7');
  program('id', 'echo 999');
  program('getent', 'echo minio:x:999:999::/home/minio:');
  start(7, 'old.service', 999);
  start(8, 'other.service', 9990);
  start(9, 'docker-1.scope', 999, dir);
  expect(run('check', 'old.service')).toEqual(PASSED);
  start(10, 'exporter.service', 999);
  expect(run('check', 'old.service')).toEqual(refused('also runs: exporter (PID 10).'));
  program('getent', 'echo minio:x:999:999::/var/lib/minio:');
  expect(run('check', 'old.service')).toEqual(PASSED);
});

test("refuses another scheme, port or parity than the running server's", () => {
  const info = '{"info":{"mode":"online","backend":{"standardSCParity":2}}}';
  program('mc', `if [ $4 = alias ]; then echo $7 >$2/url; else grep -qx http://b:9000 $2/url && echo '${info}'; fi`);
  // Every reading is a minute later, so that the script does not retry.
  program('date', `seq 60 >>${dir}/clock; wc -l <${dir}/clock`);
  const check = (...args: readonly string[]) => run('check-cluster', `${dir}/bin/mc`, ...args);
  expect(check('2', 'http://a:9000', 'http://b:9000')).toEqual(PASSED);
  expect(check('3', 'http://b:9000')).toEqual(refused('Set `parity: 2`'));
  expect(check('2', 'https://b:9000')).toEqual(refused('does not answer at https://b:9000'));
});
