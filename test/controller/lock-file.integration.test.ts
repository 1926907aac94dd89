import { execFile } from 'node:child_process';
import { hash } from 'node:crypto';
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { enrol } from '../../packages/controller/src/testing/controller.ts';
import { LiveController } from '../../packages/controller/src/testing/live-controller.ts';
import { PUBLISHED, startUpstream, type Upstream } from '../fleet/harness/upstream.ts';
import { ROOT } from '../runner/files.ts';

const ETCD = 'https://github.com/etcd-io/etcd/releases/download/v3.6.16/etcd-v3.6.16-linux-amd64.tar.gz';
const TOOL = 'https://files.example.net/tool-1.tar.gz';
const [RELEASE, OTHER] = [Buffer.from('a release'), Buffer.from('another release')];

let home: string;
let folder: string;
let upstream: Upstream;

beforeAll(() => {
  home = mkdtempSync(join(tmpdir(), 'lock-'));
});
afterAll(() => rmSync(home, { recursive: true }));
beforeEach(async () => {
  folder = mkdtempSync(join(home, 'site-'));
  upstream = await startUpstream('127.0.0.1', { ...PUBLISHED.etcd('3.6.16', RELEASE), [TOOL]: RELEASE });
});
afterEach(() => upstream[Symbol.dispose]());

/** Runs the CLI in the site's directory. Unless `--data` names one, there is no controller. */
const controller = (...args: string[]) =>
  new Promise<{ code: unknown; output: string }>((resolve) => {
    const bin = join(ROOT, 'packages/controller/bin/controller.js');
    const env = { PATH: process.env.PATH, HOME: home, XDG_STATE_HOME: home };
    execFile(process.execPath, [bin, ...args], { cwd: folder, env }, (error, stdout, stderr) =>
      resolve({ code: error?.code ?? 0, output: `${stdout}${stderr}` }),
    );
  });

const lock = (...args: string[]) => controller('artifacts', 'lock', ...upstream.mirrors(), ...args);
const lockText = () => readFileSync(join(folder, 'rolecall.lock'), 'utf8');
const failure = (text: string) => ({ code: 1, output: expect.stringContaining(text) });

function writeSite(options: object, use = '{}'): void {
  writeFileSync(
    join(folder, 'site.ts'),
    `import { artifact, defineRole, defineSite, z } from '@rolecall/roles';
const tool = artifact('/opt/tool', { version: '1', ...${JSON.stringify(options)} });
const role = defineRole({ name: 'tool', params: z.object({}), resources: () => [tool] });
export default defineSite({ name: 'shop', hosts: { web: {} }, use: () => void role.on(['web'], {}, ${use}) });`,
  );
}

function copyExample(name: string, from = '', to = ''): void {
  cpSync(join(ROOT, 'examples', name), folder, { recursive: true, filter: (path) => !path.includes('changed-') });
  const site = join(folder, 'site.ts');
  if (from !== '') writeFileSync(site, readFileSync(site, 'utf8').replace(from, to));
}

test.each([
  ['cassandra', PUBLISHED.cassandra('5.0.9', RELEASE)],
  ['elasticsearch', PUBLISHED.elasticsearch('8.19.21', RELEASE)],
  ['etcd', PUBLISHED.etcd('3.6.16', RELEASE)],
  ['kubernetes', PUBLISHED.kubernetes('1.34.3', RELEASE)],
  [
    'minio',
    {
      ...PUBLISHED.minio('minio', 'RELEASE.2025-09-07T16-13-09Z', RELEASE),
      ...PUBLISHED.minio('mc', 'RELEASE.2025-08-13T08-35-41Z', OTHER),
    },
  ],
])('locks the %s example without a controller or hosts', async (name, files) => {
  copyExample(name);
  Object.assign(upstream.files, files);
  expect(await lock()).toEqual({
    code: 0,
    output: expect.stringMatching(/published checksum on the mirror\)\nwrote rolecall.lock\n$/),
  });
  const releases = Object.entries(files).filter(([, content]) => typeof content !== 'string');
  expect(JSON.parse(lockText()).files).toEqual(
    Object.fromEntries(
      releases.map(([url, content]) => [url, { sha256: hash('sha256', content), checksums: expect.any(String) }]),
    ),
  );
});

test("locks everything that Wire's production site downloads", async () => {
  copyExample('wire');
  // Every file and manifest has the same content.
  const content = '{"schemaVersion":2}';
  await using server = createServer(({ url = '' }, response) => {
    const algorithm = /sha512$/.test(url) ? 'sha512' : /sha256|SHA256/.test(url) ? 'sha256' : undefined;
    response.end(algorithm === undefined ? content : hash(algorithm, content));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const hosts = 'github.com artifacts.elastic.co archive.apache.org dl.k8s.io get.helm.sh files.example.com'.split(' ');
  const mirrors = [`quay.io=${address}`, ...hosts.map((host) => `https://${host}=http://${address}`)];
  const { output } = await controller('artifacts', 'lock', 'production.ts', ...mirrors.map((it) => `--mirror=${it}`));
  expect(output).toMatch(/^(mirror .*\n){7}(\+ .*\n){13}wrote rolecall.lock\n$/);
});

test('a wrong checksum and an unknown version are errors, and write nothing', async () => {
  copyExample('etcd');
  upstream.files[ETCD] = OTHER;
  expect(await lock()).toEqual(failure('does not match its published checksum'));
  copyExample('etcd', '3.6.16', '3.6.99');
  expect(await lock()).toEqual(
    failure('v3.6.99/SHA256SUMS: the server returned 404 [not_fetched]\n  check the version'),
  );
  expect(existsSync(join(folder, 'rolecall.lock'))).toBe(false);
});

test('names the alternatives to a MinIO release without binaries', async () => {
  copyExample('minio', '2025-09-07T16-13-09Z', '2025-10-15T17-29-55Z');
  expect(await lock()).toEqual(failure('Use RELEASE.2025-09-07T16-13-09Z, which is the last one, or build it'));
});

test('an entry moves only with --update, and an unreachable server leaves it alone', async () => {
  writeSite({ url: TOOL });
  expect(await controller('validate')).toEqual(failure(`${TOOL} is not in rolecall.lock`));
  expect((await lock()).output).toContain('+ tool-1.tar.gz  (no published checksum to compare)');
  expect((await controller('validate')).code).toBe(0);
  upstream.files[TOOL] = OTHER;
  expect(await controller('artifacts', 'lock')).toEqual({ code: 0, output: 'rolecall.lock is up to date\n' });
  const [old, now] = [hash('sha256', RELEASE), hash('sha256', OTHER)];
  expect((await lock('--update')).output).toContain(`~ tool-1.tar.gz  ${old.slice(0, 12)} → ${now.slice(0, 12)}`);
  const updated = lockText();
  expect(JSON.parse(updated).files[TOOL]).toEqual({ sha256: now, previous: [old] });
  upstream[Symbol.dispose]();
  expect(await controller('artifacts', 'lock', '--update')).toEqual(failure('ECONNREFUSED'));
  expect(lockText()).toBe(updated);
});

test('another mirror must have the locked file', async () => {
  writeSite({ url: TOOL });
  await lock();
  const before = lockText();
  using other = await startUpstream('127.0.0.1', { [TOOL]: OTHER });
  expect(await controller('artifacts', 'lock', ...other.mirrors())).toEqual(failure('differs from rolecall.lock'));
  expect(lockText()).toBe(before);
  other.files[TOOL] = RELEASE;
  expect((await controller('artifacts', 'lock', ...other.mirrors())).output).toMatch(/^mirror for https:.*\nwrote/);
});

test('needs none of the files that the site expects on the controller', async () => {
  copyExample('minio', "08-35-41Z'", `08-35-41Z', sha256: '${hash('sha256', OTHER)}'`);
  Object.assign(upstream.files, PUBLISHED.minio('minio', 'RELEASE.2025-09-07T16-13-09Z', RELEASE));
  expect(await lock()).toEqual({ code: 0, output: expect.stringContaining('+ minio.linux-amd64') });
});

test('locks the downloads of a use that is planned late', async () => {
  writeSite({ url: TOOL }, '{ plansLate: true }');
  expect((await lock()).output).toContain('+ tool-1.tar.gz');
});

test('an export takes its files from the mirror, and refuses one that differs from the lock', async () => {
  const live = await LiveController.open();
  try {
    await live.inStore((database) => enrol(database, 'web' as never, 1));
    writeSite({ url: TOOL });
    expect((await controller('--data', live.data, 'artifacts', 'lock', ...upstream.mirrors())).output).toContain(
      'wrote rolecall.lock',
    );
    const exportSite = () => controller('--data', live.data, 'artifacts', 'export', '--out', 'site.tar');
    expect((await exportSite()).output).toContain('1 artifacts');
    expect(readFileSync(join(folder, 'site.tar')).includes(RELEASE)).toBe(true);
    upstream.files[TOOL] = OTHER;
    expect(await exportSite()).toEqual(failure('checksum mismatch'));
  } finally {
    await live.close();
  }
});

test.each([
  ['is cut off', '{"schema": "rolecall/lock/1", "fi', 'Unterminated string'],
  ['has a conflict', '{\n<<<<<<< HEAD\n', 'it has an unresolved merge conflict'],
  [
    'has an unknown key',
    '{"schema":"rolecall/lock/1","mirrors":{},"files":{},"images":{},"more":1}',
    'Unrecognized key',
  ],
])('a lock that %s is refused and kept', async (_, text, reason) => {
  writeSite({ url: TOOL });
  writeFileSync(join(folder, 'rolecall.lock'), text);
  expect(await controller('validate')).toEqual(failure(`rolecall.lock is damaged: ${reason}`));
  expect(await lock()).toEqual(failure(`rolecall.lock is damaged: ${reason}`));
  expect(lockText()).toBe(text);
});

test('an explicit checksum needs no lock, and plain HTTP needs one', async () => {
  writeSite({ url: 'http://files.example.net/tool.tgz', sha256: hash('sha256', RELEASE) });
  expect(await controller('artifacts', 'lock')).toEqual({ code: 0, output: 'shop has no downloads to lock\n' });
  writeSite({ url: 'http://files.example.net/tool.tgz' });
  expect(await lock('--mirror', 'http://files.example.net=http://127.0.0.1:1')).toEqual(
    failure('not an https address'),
  );
});
