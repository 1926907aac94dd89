import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { EvaluatorCallOf, HostName, Json, UseName } from '@rolecall/protocol';
import { encodeArchive } from '../../../../compiler/src/bundle/encode-archive.ts';
import { type Evaluator, openEvaluator } from './evaluator.ts';

/** Returns a module that implements the evaluator protocol. `answer` is the body of its request handler. */
const moduleWith = (answer: string): string => `
import { createInterface } from 'node:readline';
const answer = async (q) => {
${answer}
};
for await (const line of createInterface({ input: process.stdin })) {
  const q = JSON.parse(line);
  try {
    console.log(JSON.stringify({ id: q.id, is: 'value', value: await answer(q) }));
  } catch (e) {
    console.log(JSON.stringify({ id: q.id, is: 'error', code: e.code ?? 'bad', message: e.message, at: null }));
  }
}
`;

const emptyMap = JSON.stringify({ version: 3, sources: [], names: [], mappings: '' });

const call: EvaluatorCallOf<'outputs'> = {
  call: 'outputs',
  use: 'redis' as UseName,
  host: 'a' as HostName,
  params: {},
  peers: [],
  record: null,
  decided: {},
};

const processes = () =>
  execFileSync('ps', ['-A', '-ww', '-o', 'pid=', '-o', 'state=', '-o', 'args='], {
    encoding: 'utf8',
    maxBuffer: 2 ** 26,
  })
    .split('\n')
    .map((line) => line.trim().split(/\s+/))
    .map(([pid, state = '', ...args]) => ({ pid: Number(pid), state, command: args.join(' ') }));

const evaluatorsIn = (root: string) => processes().filter(({ command }) => command.includes(`/${basename(root)}/`));

describe('an evaluator', () => {
  let root: string;
  let open: Evaluator | undefined;
  const cache = new Map<string, Json>();

  const start = (answer: string, more: { readonly keeps?: true } = {}, callMs = 10_000): Evaluator => {
    const files = { 'site.mjs': Buffer.from(moduleWith(answer)).toString('base64'), 'files/x/note': btoa('hello') };
    const content = encodeArchive({
      schema: 'rolecall/bundle/1',
      entry: 'site.mjs',
      files,
      map: emptyMap,
      site: 'site.ts',
      ...more,
    });
    const evaluations = {
      find: async (key: string) => cache.get(key),
      keep: (key: string, _: string, value: Json) => void cache.set(key, value),
    };
    open = openEvaluator(content, {
      root,
      evaluations,
      limits: { callMs, startMs: 1000, heapMiB: 64, residentMiB: 300, lineBytes: 65_536 },
    });
    return open;
  };

  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'rolecall-evaluator-'));
    cache.clear();
  });
  afterEach(async () => {
    await open?.close();
    rmSync(root, { recursive: true, force: true });
  });

  test('replaces processes that were killed while they were idle', async () => {
    const evaluator = start('return { host: q.host };');
    await evaluator.ask(call);
    const pids = evaluatorsIn(root).map(({ pid }) => pid);
    expect(pids).toHaveLength(2);
    for (const pid of pids) process.kill(pid, 'SIGKILL');
    while (processes().some(({ pid }) => pids.includes(pid))) await sleep(10);
    expect(await evaluator.ask({ ...call, host: 'b' as HostName })).toEqual({ host: 'b' });
  });

  test('returns a result and caches it', async () => {
    expect(await start('return { port: 1 };').ask(call)).toEqual({ port: 1 });
    await open?.close();
    expect(await start('return { port: 1 };').ask(call)).toEqual({ port: 1 });
    expect(cache.size).toBe(1);
  });

  test("sends a use's shared input only once if the bundle caches it", async () => {
    const evaluator = start(
      'return { host: q.host, keep: Object.keys(q.keep).length, whole: q.peers !== undefined };',
      {
        keeps: true,
      },
    );
    const ask = (host: string, more: object = {}) => evaluator.ask({ ...call, ...more, host: host as HostName });
    expect(await ask('a')).toEqual({ host: 'a', keep: 2, whole: false });
    expect(await ask('b')).toEqual({ host: 'b', keep: 0, whole: false });
    expect(await ask('a', { params: { port: 1 } })).toEqual({ host: 'a', keep: 1, whole: false });
  });

  test('matches concurrent calls to their results', async () => {
    const evaluator = start('return q.host;');
    const hosts = Array.from({ length: 40 }, (_, i) => `host-${i}` as HostName);
    expect(await Promise.all(hosts.map((host) => evaluator.ask({ ...call, host })))).toEqual(hosts);
  });

  test('rejects a site that loops forever', async () => {
    await expect(start('for (;;);', {}, 700).ask(call)).rejects.toThrow(/took longer than 0.7 s .*loop/);
  });

  test('rejects a site that waits forever', async () => {
    const waits = 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);';
    await expect(start(waits, {}, 200).ask(call)).rejects.toThrow(/took longer than 0.2 s .*never settles/);
  });

  test('does not count time spent waiting for a CPU', async () => {
    // A stopped process gets no CPU time, just like one on an overloaded machine.
    const evaluator = start("if (q.host === 'stop') process.kill(process.pid, 'SIGSTOP'); return 1;", {}, 300);
    await evaluator.ask(call);
    const answer = evaluator.ask({ ...call, host: 'stop' as HostName });
    const stopped = () => evaluatorsIn(root).filter(({ state }) => state.startsWith('T'));
    const resume = async () => {
      while (stopped().length < 2) await sleep(50);
      await sleep(1000);
      for (const { pid } of stopped()) process.kill(pid, 'SIGCONT');
    };
    expect((await Promise.all([answer, resume()]))[0]).toBe(1);
  });

  test.each([
    ['grows without end', 'const a = []; for (;;) a.push(new Array(1000).fill({}));', /64 MiB of memory|took longer/],
    [
      'fills buffers',
      'const a = []; for (;;) { a.push(Buffer.alloc(2e7, 1)); await new Promise((r) => setTimeout(r, 5)); }',
      /300 MiB of memory/,
    ],
    [
      'reads elsewhere',
      "return (await import('node:fs')).readFileSync('/etc/passwd', 'utf8');",
      /reads a file that is not part of the site/,
    ],
    ['writes', "(await import('node:fs')).writeFileSync('x', 'y');", /writes a file/],
    [
      'connects',
      "(await import('node:net')).connect(80, '127.0.0.1'); await new Promise((r) => setTimeout(r, 300));",
      /opens a network connection/,
    ],
    ['starts a program', "(await import('node:child_process')).spawnSync('ls');", /starts a program/],
    [
      'starts a worker',
      "new (await import('node:worker_threads')).Worker('1', { eval: true });",
      /uses a worker, addon or other native feature/,
    ],
    [
      'floods its output',
      "process.stdout.write('x'.repeat(200000)); await new Promise((r) => setTimeout(r, 300)); return 1;",
      /more than 0.0625 MiB/,
    ],
    ['prints', "console.log('hello'); return 1;", /wrote to standard output/],
    ['leaves', 'process.exit(3);', /the process exited with 3/],
    [
      'gives two results',
      'return { a: { b: Math.random() } };',
      /is not deterministic: two evaluations differ at a\.b/,
    ],
  ])('rejects a site that %s', async (_, body, message) => {
    await expect(start(body).ask(call)).rejects.toThrow(message);
    await expect(open?.ask(call)).rejects.toMatchObject({ at: { file: 'site.ts', line: 1, column: 1 } });
  });

  test('lets a site read its bundled files, but not the environment', async () => {
    const body = "return [(await import('node:fs')).readFileSync('files/x/note', 'utf8'), Object.keys(process.env)];";
    expect(await start(body).ask(call)).toEqual(['hello', []]);
  });

  test('starts new processes for the next call after a failure', async () => {
    const evaluator = start("if (q.host === 'bad') for (;;); return q.host;", {}, 700);
    await expect(evaluator.ask({ ...call, host: 'bad' as HostName })).rejects.toThrow(/loop/);
    expect(await evaluator.ask(call)).toBe('a');
  });

  test('rejects a result with the wrong shape', async () => {
    await expect(start('return 3;').ask({ call: 'site' })).rejects.toThrow(
      /reading the site returned an invalid result/,
    );
  });
});
