import { spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ANSWER_PROGRAM, DRAIN_PROGRAM } from './backends.ts';

/** A fake `ss` that reports one connection while the file `open` exists. */
const SS = `#!/bin/sh
cd "$(dirname "$0")/.." || exit 1
echo "$*" >asked-for
[ ! -e open ] || echo '0 0 10.0.0.5:8080 10.0.0.1:40000'
`;

let directory: string;
const path = (...names: readonly string[]): string => join(directory, ...names);
const env = (address = '10.0.0.1') => ({ PATH: `${path('bin')}:${process.env.PATH}`, REMOTE_ADDR: address });
const inTestDirectory = (program: string): string =>
  program
    .replace('folder=/run/rolecall-backend', `folder=${path('run')}`)
    .replace(/^health_check_seconds=.*/m, 'health_check_seconds=0');

/** Sends an agent check and returns the response. */
const ask = (question: string, address?: string): string =>
  spawnSync('sh', ['-c', inTestDirectory(ANSWER_PROGRAM)], { env: env(address), input: question, encoding: 'utf8' })
    .stdout;
const drain = (...args: readonly string[]): Promise<string> => run(inTestDirectory(DRAIN_PROGRAM), args);
const run = (program: string, args: readonly string[]): Promise<string> => {
  const child = spawn('sh', ['-c', program, 'sh', ...args], { env: env() });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', (text) => {
      output += text;
    });
  }
  return new Promise((resolve) => child.once('close', (code) => resolve(`${output}${code}`)));
};
const isDrained = () => existsSync(path('run/drained/lb.web'));
async function drained(): Promise<void> {
  for (let i = 0; i < 500 && !isDrained(); i++) await new Promise((resolve) => setTimeout(resolve, 10));
  expect(isDrained()).toBe(true);
}

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'rolecall-backend-'));
  for (const name of ['bin', 'run/heard']) mkdirSync(path(name), { recursive: true });
  writeFileSync(path('bin/ss'), SS, { mode: 0o755 });
});
afterEach(() => rmSync(directory, { recursive: true }));

describe('a back end', () => {
  test('drains once the load balancers have polled and their connections have closed', async () => {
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
  });

  test('does not wait if no load balancer polls it', async () => {
    expect([await drain('out', '30', 'lb.web'), await drain('back', 'lb.web')]).toEqual(['0', '0']);
  });

  test('stops waiting for connections at the timeout and reports them', async () => {
    ask('lb.web 8080\n');
    writeFileSync(path('open'), '');
    const leaving = run(inTestDirectory(DRAIN_PROGRAM).replace(/^poll_timeout=.*/m, 'poll_timeout=3'), [
      'out',
      '0',
      'lb.web',
    ]);
    await drained();
    // Keep polling, because the connections of a load balancer that stops are ignored.
    const poller = setInterval(() => ask('lb.web 8080\n'), 200);
    expect(await leaving.finally(() => clearInterval(poller))).toBe(
      '1 connections did not finish in time and will be closed\n0',
    );
  });

  test('accepts requests again when an abandoned drain expires', () => {
    mkdirSync(path('run/drained'));
    const until = (seconds: number) => writeFileSync(path('run/drained/lb.web'), `${seconds}\n`);
    const now = Math.floor(Date.now() / 1_000);
    until(now + 60);
    expect(ask('lb.web 8080\n')).toBe('drain\n');
    until(now - 1);
    expect(ask('lb.web 8080\n')).toBe('ready\n');
  });

  test('sends "ready" for one minute and "up" afterwards', () => {
    const since = (secondsAgo: number) =>
      writeFileSync(path('run/heard/lb.web,8080,10.0.0.1'), `ready ${Math.floor(Date.now() / 1_000) - secondsAgo}\n`);
    since(30);
    expect(ask('lb.web 8080\n')).toBe('ready\n');
    since(90);
    expect([ask('lb.web 8080\n'), ask('lb.web 8080\n', '10.0.0.2')]).toEqual(['up\n', 'ready\n']);
  });

  test('ignores malformed requests and limits its state files', () => {
    for (const malformed of ['', '../x 80\n', 'a/b 80\n', 'lb.web 80;80\n', 'lb.web\n', '.web 1\n'])
      expect(ask(malformed)).toBe('');
    expect(readdirSync(path('run/heard'))).toEqual([]);
    for (let i = 0; i < 500; i++) writeFileSync(path('run/heard', `x${i},80,::1`), 'ready\n');
    expect(ask('lb.web 8080\n')).toBe('ready\n');
    expect(readdirSync(path('run/heard'))).toHaveLength(500);
  });
});
