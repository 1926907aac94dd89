import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { InputAck, Keystrokes } from './keyboard.ts';
import type { StepResult } from './request.ts';

const RUN_STEP = join(import.meta.dirname, 'run-step.ts');

let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'keyboard-'));
  mkdirSync(join(dir, 'spool'));
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

const printed = (stream: string): string => {
  const path = join(dir, 'spool', stream);
  return existsSync(path) ? readFileSync(path, 'utf8') : '';
};

async function until(condition: () => boolean): Promise<void> {
  for (let round = 0; round < 400 && !condition(); round++) await new Promise((resolve) => setTimeout(resolve, 25));
  expect(condition()).toBe(true);
}

/** Starts the runner for an interactive command in a separate process, as the agent does. */
function start(script: string, tty: boolean, overrides: object = {}): Promise<unknown> {
  const request = {
    ...{ argv: ['sh', '-c', script], directory: '/', environment: { PATH: process.env.PATH }, hide: [], tty },
    ...{ timeoutMs: 60_000, uninterruptible: false, spool: join(dir, 'spool') },
    ...{ interactive: { columns: 90, rows: 30 }, ...overrides },
  };
  writeFileSync(join(dir, 'request.json'), JSON.stringify(request));
  const code = `import(${JSON.stringify(RUN_STEP)}).then((m) => m.runStep(${JSON.stringify(dir)})).then(() => process.exit())`;
  return once(spawn(process.execPath, ['-e', code], { stdio: ['ignore', 'inherit', 'inherit'], env: {} }), 'exit');
}
const result = (): StepResult => JSON.parse(readFileSync(join(dir, 'spool', 'result.json'), 'utf8'));

/** Connects to the keyboard socket as an agent. */
async function agent(): Promise<{ say(said: Keystrokes): void; heard: InputAck[]; socket: Socket }> {
  const path = join(dir, 'keyboard');
  // The file appears before the socket listens. The runner sets its mode afterwards.
  await until(() => existsSync(path) && (statSync(path).mode & 0o777) === 0o600);
  const socket = connect(path);
  const heard: InputAck[] = [];
  createInterface({ input: socket }).on('line', (line) => heard.push(JSON.parse(line)));
  await once(socket, 'connect');
  return { say: (message) => socket.write(`${JSON.stringify(message)}\n`), heard, socket };
}
const typed = (at: number, text: string, last?: true): Keystrokes => ({
  type: 'type',
  at,
  bytes: Buffer.from(text).toString('base64'),
  ...(last ? { last } : {}),
});

test('forwards input and resizes to the terminal', async () => {
  const ended = start('stty size; read word; stty size; echo "got $word"; exit 3', true);
  const { say, heard } = await agent();
  await until(() => printed('terminal').includes('30 90'));
  say({ type: 'resize', size: { columns: 100, rows: 40 } });
  say(typed(0, 'hel'));
  say(typed(3, 'lo\r'));
  await ended;
  expect(printed('terminal')).toBe('30 90\r\nhello\r\n40 100\r\ngot hello\r\n');
  expect(heard.at(-1)).toEqual({ bytes: 6 });
  expect(result()).toMatchObject({ exitCode: 3 });
});

test('ignores input that a new agent resends, and requests a resend after a gap', async () => {
  const ended = start('cat', false);
  const first = await agent();
  expect(statSync(join(dir, 'keyboard')).mode & 0o777).toBe(0o600);
  first.say(typed(0, 'one '));
  await until(() => first.heard.length === 1);
  first.socket.destroy();
  const second = await agent();
  second.say(typed(9, 'later'));
  second.say(typed(0, 'one two '));
  second.say(typed(8, 'three', true));
  await ended;
  expect(second.heard).toEqual([{ bytes: 4, again: true }, { bytes: 8 }, { bytes: 13 }]);
  expect(printed('stdout')).toBe('one two three');
  expect(result()).toMatchObject({ exitCode: 0 });
});

test('echoes a key immediately, even if it could be the start of a secret', async () => {
  const ended = start('read word; echo; cat /dev/null; echo swordfish', true, { hide: ['swordfish'] });
  const { say } = await agent();
  say(typed(0, 's'));
  await until(() => printed('terminal') === 's');
  say(typed(1, '\r'));
  await ended;
  expect(printed('terminal')).toBe('s\r\n\r\n***\r\n');
});

test('sends SIGHUP at the timeout to a shell that ignores SIGTERM', async () => {
  const ended = start('trap "" TERM; read word', true, { timeoutMs: 4_000 });
  await ended;
  expect(result()).toEqual({ exitCode: null, signal: 'SIGHUP', timedOut: true });
});
