import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { programText } from '@rolecall/roles';
import { parseDrivePosition, readFound } from './found.ts';

/** These tests run the script in a real shell, against fake processes and units. */
let dir: string;
const write = (path: string, text: string): void => {
  mkdirSync(dirname(join(dir, path)), { recursive: true });
  writeFileSync(join(dir, path), text);
};
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'find-'));
});
afterEach(() => rmSync(dir, { recursive: true }));

function find() {
  const text = programText(new URL('./find.sh', import.meta.url));
  const script = text.replace(/(?<=[ =])\/(proc|etc\/systemd|run|usr|lib)\//g, `${dir}/$1/`);
  const { status, stdout, stderr } = spawnSync('sh', ['-c', script, 'find'], { encoding: 'utf8' });
  expect(stderr).toBe('');
  return readFound({ exitCode: status ?? -1, stdout, stderr });
}
const runs = (id: number, cgroup: string, ...args: readonly string[]): void => {
  write(`proc/${id}/comm`, 'minio\n');
  write(`proc/${id}/cmdline`, `${['/usr/local/bin/minio', ...args].join('\0')}\0`);
  write(`proc/${id}/cgroup`, `0::/${cgroup}\n`);
};
const unit = (path: string, start: string): void => write(path, `[Service]\nExecStart=${start}\n`);

describe('unmanaged servers', () => {
  test("are not found on an empty host, or if only the role's server runs", () => {
    expect(find()).toBeUndefined();
    runs(7, 'system.slice/minio.service', 'server', '--config', '/etc/minio/pools.yaml');
    unit('etc/systemd/system/minio.service', '/opt/minio/current/minio server --config /etc/minio/pools.yaml');
    unit('lib/systemd/system/minio.service', '/usr/local/bin/minio server $MINIO_OPTS $MINIO_VOLUMES');
    runs(8, 'user.slice/session-1.scope', 'version');
    expect(find()).toBeUndefined();
  });

  test("are found by process with their drives, even under the role's unit", () => {
    unit('etc/systemd/system/minio.service', '/opt/minio/current/minio server --config /etc/minio/pools.yaml');
    runs(7, 'system.slice/minio.service', 'server', '--address', ':9000', 'http://m-{1...4}:9000/srv/{1...2}');
    runs(8, 'system.slice/docker-0a.scope', 'server', '--console-address', ':9001', '/data');
    expect(find()).toEqual({
      runs: [
        { unit: 'docker-0a.scope', drives: ['/data'] },
        { unit: 'minio.service', drives: ['http://m-{1...4}:9000/srv/{1...2}'] },
      ],
      rests: [],
    });
  });

  test.each(['--certs-dir', '-S', '--config-dir', '-C'])('do not have the value of %s as a drive', (option) => {
    runs(7, 'system.slice/old.service', 'server', option, '/etc/minio/a', '/data', `${option}=/b`, option, '/c');
    expect(find()?.runs).toEqual([{ unit: 'old.service', drives: ['/data'] }]);
  });

  test('are found by their unit if they are stopped', () => {
    unit('lib/systemd/system/minio.service', '/usr/local/bin/minio server $MINIO_OPTS $MINIO_VOLUMES');
    unit('etc/systemd/system/store.service', '/usr/bin/podman run --name s3 quay.io/minio/minio server /data');
    expect(find()).toEqual({ runs: [], rests: ['minio.service', 'store.service'] });
    write('etc/systemd/system/store.service.d/rolecall-replaced.conf', '');
    expect(find()?.rests).toEqual(['minio.service']);
  });
});

test("parses a drive's position in its pool", () => {
  const sets = [
    ['a', 'b'],
    ['c', 'd'],
  ];
  const read = (content: string) => parseDrivePosition({ content, size: 1, mode: 0o644 });
  expect(read(JSON.stringify({ id: 'x', xl: { this: 'c', sets } }))).toEqual({ position: 2, drives: 4, setSize: 2 });
  expect(read(JSON.stringify({ id: 'x', xl: { this: 'e', sets } }))).toBeUndefined();
  expect(read('{')).toBeUndefined();
});
