import { type ChildProcess, spawn } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { closeSync, openSync, readdirSync, readFileSync, statSync, writeFileSync, writeSync } from 'node:fs';
import { createServer, request, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { ControllerProcess } from '../../../controller/src/testing/controller-process.ts';
import { LiveController } from '../../../controller/src/testing/live-controller.ts';

const MIB = 1024 ** 2;
const SIZE = 300 * MIB;
/** Generous timeout, because the large file is hashed and written several times. */
const SLOW = 180_000;

let live: LiveController;
let controller: ControllerProcess;
let big: { readonly path: string; readonly sha256: string };
beforeAll(async () => {
  live = await LiveController.open();
  await live.stop();
  controller = await ControllerProcess.start(live);
  big = bigFile(join(live.folder, 'big'));
}, SLOW);
afterAll(async () => {
  await controller.kill();
  await live.close();
});

function bigFile(path: string): typeof big {
  const hash = createHash('sha256');
  const file = openSync(path, 'w');
  const chunk = randomBytes(MIB);
  for (let i = 0; i < SIZE / MIB; i++) {
    chunk.writeUInt32LE(i);
    hash.update(chunk);
    writeSync(file, chunk);
  }
  closeSync(file);
  return { path, sha256: hash.digest('hex') };
}

interface RunningCommand {
  readonly child: ChildProcess;
  readonly ended: Promise<{ readonly code: number | null; readonly stdout: string; readonly stderr: string }>;
}

function call(...argv: readonly string[]): RunningCommand {
  const bin = join(import.meta.dirname, '../../../controller/bin/controller.js');
  const env = { PATH: process.env.PATH, XDG_CACHE_HOME: join(live.folder, 'cache') };
  const child = spawn(process.execPath, [bin, '--data', live.data, 'artifacts', ...argv], { env });
  let [stdout, stderr] = ['', ''];
  child.stdout.on('data', (text) => (stdout += text));
  child.stderr.on('data', (text) => (stderr += text));
  return { child, ended: new Promise((done) => child.on('close', (code) => done({ code, stdout, stderr }))) };
}

const uploaded = (): number => {
  const path = join(live.data, 'uploads', big.sha256);
  return statSync(path, { throwIfNoEntry: false })?.size ?? 0;
};

async function until(condition: () => boolean): Promise<void> {
  for (const end = performance.now() + 120_000; !condition(); await pause(2)) {
    if (performance.now() > end) throw new Error('not in time');
  }
}

/** Returns a process's peak resident memory in MiB, or 0 if it has exited. */
function peakMemoryMiB(pid: number | undefined): number {
  try {
    return Number(/VmHWM:\s+(\d+) kB/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? 0) / 1024;
  } catch {
    return 0;
  }
}

test(
  'resumes an upload after the CLI and then the controller are killed',
  async () => {
    const first = call('add', big.path);
    await until(() => uploaded() > 20 * MIB);
    first.child.kill('SIGKILL');
    await first.ended;
    const before = uploaded();
    expect(before).toBeLessThan(SIZE);
    expect(readdirSync(join(live.data, 'blobs'))).not.toContain(big.sha256);

    const second = call('add', big.path, '--name', 'big', '--artifact-version', '1');
    let peak = 0;
    const watch = setInterval(() => (peak = Math.max(peak, peakMemoryMiB(second.child.pid))), 20);
    await until(() => uploaded() > before + 20 * MIB);
    expect(uploaded()).toBeLessThan(SIZE);
    await controller.kill();
    controller = await ControllerProcess.start(live);
    const { code, stdout, stderr } = await second.ended;
    clearInterval(watch);
    expect([code, stderr]).toEqual([0, '']);
    expect(stdout).toContain(big.sha256);
    expect(statSync(join(live.data, 'blobs', big.sha256)).size).toBe(SIZE);
    // Node alone uses about 60 to 90 MiB.
    expect(peak).toBeLessThan(200);
    expect(peakMemoryMiB(controller.pid)).toBeLessThan(SIZE / MIB);
  },
  SLOW,
);

test(
  'streams downloads from any offset with bounded memory',
  async () => {
    const token = readFileSync(join(live.data, 'operator.token'), 'utf8').trim();
    const fetched = (from: number) =>
      new Promise<{ size: number; sha256: string }>((resolve, reject) => {
        const headers = { authorization: `Bearer ${token}`, range: `bytes=${from}-` };
        const options = { socketPath: join(live.data, 'control.sock'), path: `/blobs/${big.sha256}`, headers };
        const asked = request(options, (response) => {
          let size = 0;
          const hash = createHash('sha256');
          response.on('data', (chunk: Buffer) => {
            size += chunk.length;
            hash.update(chunk);
          });
          response.on('end', () => resolve({ size, sha256: hash.digest('hex') }));
        });
        asked.on('error', reject).end();
      });
    expect(await fetched(0)).toEqual({ size: SIZE, sha256: big.sha256 });
    expect((await fetched(SIZE - 1_000)).size).toBe(1_000);
    expect(peakMemoryMiB(controller.pid)).toBeLessThan(SIZE / MIB);
  },
  SLOW,
);

test('lists name, version, size and uploader, and does not re-upload a stored file', async () => {
  expect((await call('add', big.path, '--name', 'big', '--version', '1').ended).code).toBe(0);
  const { stdout } = await call('list', '--json').ended;
  expect(JSON.parse(stdout)).toMatchObject({
    artifacts: [{ name: 'big', version: '1', size: SIZE, operator: 'admin', sha256: big.sha256, uses: 0 }],
    uploads: [],
  });
  expect((await call('list').ended).stdout).toMatch(/NAME +VERSION +SIZE.*\nbig +1 +300 MiB +- /);
});

test('does not upload a file with the wrong checksum', async () => {
  const { code, stderr } = await call('add', big.path, '--sha256', '0'.repeat(64)).ended;
  expect([code, stderr]).toEqual([1, expect.stringContaining(`expected ${'0'.repeat(64)}, got ${big.sha256}`)]);
});

test('resumes an interrupted URL download and verifies its checksum', async () => {
  const content = randomBytes(3 * MIB);
  const asked: (string | undefined)[] = [];
  const server = createServer((request, response) => {
    asked.push(request.headers.range);
    const from = Number(/bytes=(\d+)-/.exec(request.headers.range ?? '')?.[1] ?? 0);
    response.writeHead(from === 0 ? 200 : 206, { etag: '"a"', 'content-length': content.length - from });
    if (asked.length > 1) return void response.end(content.subarray(from));
    response.write(content.subarray(0, MIB), () => setTimeout(() => response.destroy(), 50));
  });
  const url = `http://127.0.0.1:${await listening(server)}/tool-2.tar.gz?x=1`;
  const sha256 = createHash('sha256').update(content).digest('hex');
  try {
    const insecure = await call('add', url).ended;
    expect([insecure.code, insecure.stderr]).toEqual([1, expect.stringContaining('--sha256 is required for')]);
    const added = await call('add', url, '--sha256', sha256).ended;
    expect([added.code, added.stderr]).toEqual([0, '']);
    expect(added.stdout).toContain('tool-2.tar.gz');
    // The resume offset depends on how much arrived before the connection dropped.
    expect(asked).toEqual([undefined, expect.stringMatching(/^bytes=[1-9]\d+-$/)]);
    const wrong = await call('add', url, '--sha256', '1'.repeat(64)).ended;
    expect(wrong.stderr).toContain(`checksum mismatch for ${url}: expected ${'1'.repeat(64)}, got ${sha256}`);
    expect(readdirSync(join(live.folder, 'cache/rolecall/downloads'))).toEqual([]);
  } finally {
    server.close();
  }
});

const listening = (server: Server): Promise<number> =>
  new Promise((done) => server.listen(0, '127.0.0.1', () => done((server.address() as AddressInfo).port)));

test('prune lists unused artifacts and requires -y without a terminal', async () => {
  expect((await call('prune').ended).stdout).toBe('no unused artifacts\n');
  const shown = await call('prune', '--older-than', '0s').ended;
  expect([shown.code, shown.stdout]).toEqual([1, expect.stringContaining(big.sha256)]);
  const pruned = await call('prune', '--older-than', '0s', '-y').ended;
  expect([pruned.code, pruned.stdout]).toEqual([0, expect.stringContaining('removed 2')]);
  expect(readdirSync(join(live.data, 'blobs'))).not.toContain(big.sha256);
  writeFileSync(join(live.folder, 'small'), 'x');
  expect((await call('add', join(live.folder, 'small')).ended).code).toBe(0);
});
