import { spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ANSWER_PROGRAM, DRAIN_PROGRAM } from './backends.ts';

/** In the place of the host's own: a connection is open while `open` is there. */
const SS = `#!/bin/sh
cd "$(dirname "$0")/.." || exit 1
echo "$*" >asked-for
[ ! -e open ] || echo '0 0 10.0.0.5:8080 10.0.0.1:40000'
`;

let folder: string;
const path = (...names: readonly string[]): string => join(folder, ...names);
const env = (address = '10.0.0.1') => ({ PATH: `${path('bin')}:${process.env.PATH}`, REMOTE_ADDR: address });
const here = (program: string): string =>
  program.replace('folder=/run/rolecall-backend', `folder=${path('run')}`).replace(/^well=.*/m, 'well=0');

/** What a load balancer hears that asks. */
const ask = (question: string, address?: string): string =>
  spawnSync('sh', ['-c', here(ANSWER_PROGRAM)], { env: env(address), input: question, encoding: 'utf8' }).stdout;
const drain = (...words: readonly string[]): Promise<string> => run(here(DRAIN_PROGRAM), words);
const run = (program: string, words: readonly string[]): Promise<string> => {
  const child = spawn('sh', ['-c', program, 'sh', ...words], { env: env() });
  let said = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', (text) => {
      said += text;
    });
  }
  return new Promise((resolve) => child.once('close', (code) => resolve(`${said}${code}`)));
};
const isDrained = () => existsSync(path('run/drained/lb.web'));
async function drained(): Promise<void> {
  for (let i = 0; i < 500 && !isDrained(); i++) await new Promise((resolve) => setTimeout(resolve, 10));
  expect(isDrained()).toBe(true);
}

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'rolecall-backend-'));
  for (const name of ['bin', 'run/heard']) mkdirSync(path(name), { recursive: true });
  writeFileSync(path('bin/ss'), SS, { mode: 0o755 });
});
afterEach(() => rmSync(folder, { recursive: true }));

describe('a back end', () => {
  test('leaves once those who ask have heard it and their connections have ended', async () => {
    expect(ask('lb.web 8080\n')).toBe('ready\n');
    writeFileSync(path('open'), '');
    let ended = false;
    const leaving = drain('out', '30', 'lb.web').finally(() => {
      ended = true;
    });
    await drained();
    expect([ask('lb.other 8080\n'), ask('lb.web 8080\n')]).toEqual(['ready\n', 'drain\n']);
    await new Promise((resolve) => setTimeout(resolve, 1_000));
    expect(ended).toBe(false);
    rmSync(path('open'));
    expect(await leaving).toBe('0');
    const returning = drain('back', 'lb.web');
    while (isDrained()) await new Promise((resolve) => setTimeout(resolve, 10));
    expect(ask('lb.web 8080\n')).toBe('ready\n');
    expect(await returning).toBe('0');
  }, 30_000);

  test('that nobody asks does not wait', async () => {
    expect([await drain('out', '30', 'lb.web'), await drain('back', 'lb.web')]).toEqual(['0', '0']);
  });

  test('waits for connections no longer than it was told, and says so', async () => {
    ask('lb.web 8080\n');
    writeFileSync(path('open'), '');
    const leaving = run(here(DRAIN_PROGRAM).replace(/^gone=.*/m, 'gone=3'), ['out', '0', 'lb.web']);
    await drained();
    // A load balancer keeps asking. One that stops counts as gone, and its connections no longer count.
    const asking = setInterval(() => ask('lb.web 8080\n'), 200);
    expect(await leaving.finally(() => clearInterval(asking))).toBe(
      '1 connections did not end in time, and will be cut\n0',
    );
  }, 30_000);

  test('that nobody took back takes requests again by itself', () => {
    mkdirSync(path('run/drained'));
    const until = (seconds: number) => writeFileSync(path('run/drained/lb.web'), `${seconds}\n`);
    const now = Math.floor(Date.now() / 1_000);
    until(now + 60);
    expect(ask('lb.web 8080\n')).toBe('drain\n');
    until(now - 1);
    expect(ask('lb.web 8080\n')).toBe('ready\n');
  });

  test('says for a minute only what ends the settings of people on the load balancer', () => {
    const since = (secondsAgo: number) =>
      writeFileSync(path('run/heard/lb.web,8080,10.0.0.1'), `ready ${Math.floor(Date.now() / 1_000) - secondsAgo}\n`);
    since(30);
    expect(ask('lb.web 8080\n')).toBe('ready\n');
    since(90);
    expect([ask('lb.web 8080\n'), ask('lb.web 8080\n', '10.0.0.2')]).toEqual(['up\n', 'ready\n']);
  });

  test('writes nothing for a question that is none, and not without end', () => {
    for (const odd of ['', '../x 80\n', 'a/b 80\n', 'lb.web 80;80\n', 'lb.web\n', '.web 1\n'])
      expect(ask(odd)).toBe('');
    expect(readdirSync(path('run/heard'))).toEqual([]);
    for (let i = 0; i < 500; i++) writeFileSync(path('run/heard', `x${i},80,::1`), 'ready\n');
    expect(ask('lb.web 8080\n')).toBe('ready\n');
    expect(readdirSync(path('run/heard'))).toHaveLength(500);
  });
});
