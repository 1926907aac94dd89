import { once } from 'node:events';
import type { Readable, Writable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { connectionFailure, HostFailure, scriptFailure } from './host-failure.ts';
import { asRootInput, type SshLogin, spawnShell } from './run-as-root.ts';

const LOGIN_TIMEOUT_MS = 120_000;
const CLOSE_TIMEOUT_MS = 120_000;
const MAX_TEXT_LENGTH = 65_536;

/** A script that runs as root, and whose stdin and stdout stay open. */
export interface RootShell {
  readonly stdin: Writable;
  readonly stdout: Readable;
  /** Resolves with the reason when the script has ended, even if it succeeded. */
  readonly ended: Promise<HostFailure>;
  /** Reads one line, and nothing beyond it. @throws HostFailure if the script ends first */
  readLine(): Promise<string>;
  /** Closes stdin, and waits for the script to end. @throws HostFailure unless it succeeds */
  close(): Promise<void>;
  kill(reason: string): void;
}

/**
 * Starts a script as root. The caller must not write to it before it has printed something, because the shell may read
 * ahead.
 * @throws HostFailure
 */
export async function startAsRoot(login: SshLogin, script: string): Promise<RootShell> {
  const child = spawnShell(login);
  let [stderr, isConnected] = ['', false];
  let override: HostFailure | undefined;
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    stderr = (stderr + text).slice(-MAX_TEXT_LENGTH);
  });
  child.stdin.on('error', () => {});
  // A jump host's ControlPersist process can keep stderr open after ssh has exited.
  const stderrClosed = new Promise((resolve) => child.stderr.once('close', resolve));
  const ended = once(child, 'exit').then(
    async () => {
      await Promise.race([stderrClosed, sleep(1_000, undefined, { ref: false })]);
      for (const stream of [child.stdin, child.stdout, child.stderr]) stream.destroy();
      const hasStarted = isConnected || stderr.includes('rolecall: ');
      return override ?? (hasStarted ? scriptFailure(stderr, child.exitCode) : connectionFailure(stderr));
    },
    (error: Error) => new HostFailure(`cannot run ssh: ${error.message}; install the OpenSSH client`),
  );
  const kill = (reason: string): void => {
    override = new HostFailure(`${reason}: ${stderr.trim().split('\n').at(-1) || 'no output'}`, 'unreachable');
    child.kill();
  };
  const readLine = () => lineOf(child.stdout, ended);
  const timer = setTimeout(() => kill('the login timed out'), LOGIN_TIMEOUT_MS);
  try {
    child.stdin.write(asRootInput(login));
    while (!isConnected) isConnected = (await readLine()).endsWith('rolecall-connected');
    // Wait for "rolecall-ready".
    await readLine();
  } finally {
    clearTimeout(timer);
  }
  child.stdin.write(`${login.sudoPassword ?? ''}\nrolecall-script\n${script.trimEnd()}\n`);
  const close = async (): Promise<void> => {
    const deadline = setTimeout(() => kill('the session did not end in time'), CLOSE_TIMEOUT_MS);
    child.stdin.end();
    const failure = await ended;
    clearTimeout(deadline);
    if (child.exitCode !== 0) throw failure;
  };
  return { stdin: child.stdin, stdout: child.stdout, ended, readLine, close, kill };
}

async function lineOf(stream: Readable, ended: Promise<HostFailure>): Promise<string> {
  const bytes: number[] = [];
  while (bytes.length < MAX_TEXT_LENGTH) {
    const byte: number | undefined = stream.read(1)?.[0];
    if (byte === 0x0a) break;
    if (byte !== undefined) bytes.push(byte);
    else {
      const readable = new Promise<undefined>((resolve) => stream.once('readable', () => resolve(undefined)));
      const failure = await (stream.readableEnded || stream.destroyed ? ended : Promise.race([readable, ended]));
      if (failure !== undefined) throw failure;
    }
  }
  return Buffer.from(bytes).toString('utf8');
}
