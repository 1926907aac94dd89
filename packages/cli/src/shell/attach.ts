import { spawnSync } from 'node:child_process';
import { constants } from 'node:os';
import type { ShellHeld, TerminalSize } from '@rolecall/protocol';
import { ShellInputSender } from '@rolecall/protocol/shell-input';
import { isReport } from '@rolecall/protocol/terminal-reports';
import type { Client } from '../client/client.ts';
import { RefusedError } from '../client/client.ts';
import type { Context } from '../context.ts';
import { EXIT } from '../exit.ts';
import { pasteable } from '../hints/pasteable.ts';
import { describeFault } from '../print-error.ts';
import { Escapes } from './escapes.ts';
import { follow } from './follow.ts';
import { retryWhileDisconnected } from './retry.ts';

/** Returns the size of the local terminal, or undefined if stdin or stdout is not a terminal. */
export const localTerminalSize = ({ stdout }: Context): TerminalSize | undefined =>
  process.stdin.isTTY && stdout.isTTY ? { columns: stdout.columns || 80, rows: stdout.rows || 24 } : undefined;

/**
 * After reattaching, the terminal responds again to queries in the replayed output. Such responses are dropped for this
 * many milliseconds.
 */
const REPLAY_GRACE_MS = 500;

/** Attaches the local terminal or pipes to a remote shell. Returns the exit code. */
export async function attach(client: Client, context: Context, id: string, held: ShellHeld): Promise<number> {
  const { stderr } = context;
  const isTerminal = localTerminalSize(context) !== undefined;
  const note = (message: string) => stderr.write(isTerminal ? `\r\n[${message}]\r\n` : `${message}\n`);
  const detach = new AbortController();
  const typist = new ShellInputSender({
    send: (chunk) => retryWhileDisconnected(() => client.call('shell.type', { id, ...chunk }), detach.signal),
    atOnce: 1,
    onRefused: (error) => {
      // Typing into a shell that has ended needs no message, because the user sees it exit anyway.
      if (error instanceof RefusedError && error.code !== 'shell_ended')
        note(describeFault(error.fault).replaceAll('\n', '; '));
    },
  });
  const stop = isTerminal
    ? listenToTerminal(client, context, id, typist, detach, held.terminal > 0)
    : listenToPipe(client, id, typist, detach);
  try {
    const ended = await follow(client, context, { id, held, note, signal: detach.signal });
    if (ended === undefined) {
      if (isTerminal)
        note(
          pasteable(`detached; the shell keeps running for 15 minutes. To reattach: controller shell --attach ${id}`),
        );
      return EXIT.interrupted;
    }
    if (ended.fault !== null) note(describeFault(ended.fault));
    return ended.exitCode ?? 128 + (constants.signals[ended.signal as NodeJS.Signals] ?? 0);
  } finally {
    detach.abort();
    stop();
  }
}

/** Forwards all keystrokes to the host except the `~.` escape. Returns a cleanup function. */
function listenToTerminal(
  client: Client,
  context: Context,
  id: string,
  typist: ShellInputSender,
  detach: AbortController,
  isReattaching: boolean,
): () => void {
  const { stdin } = process;
  const escapes = new Escapes();
  const reattachedAt = isReattaching ? performance.now() : Number.NEGATIVE_INFINITY;
  const onData = (typed: Uint8Array) => {
    if (performance.now() - reattachedAt < REPLAY_GRACE_MS && isReport(Buffer.from(typed).toString('latin1'))) return;
    const { bytes, leaves } = escapes.take(typed);
    if (bytes.length > 0) typist.type(bytes);
    if (leaves) detach.abort();
  };
  const resize = () => {
    const size = localTerminalSize(context);
    // A lost resize is harmless. The next one corrects it.
    if (size !== undefined) client.call('shell.resize', { id, size }).catch(() => {});
  };
  const leave = () => detach.abort();
  stdin.setRawMode(true);
  // Node's raw mode leaves output processing on, which turns LF into CRLF. Disable it, because the remote terminal
  // already does this.
  spawnSync('stty', ['-opost'], { stdio: ['inherit', 'ignore', 'ignore'] });
  stdin.on('data', onData);
  context.stdout.on('resize', resize);
  for (const signal of ['SIGHUP', 'SIGTERM'] as const) process.once(signal, leave);
  return () => {
    stdin.setRawMode(false);
    stdin.off('data', onData).pause();
    context.stdout.off('resize', resize);
  };
}

/** Forwards piped input, including EOF. Ctrl-C also terminates the remote program. */
function listenToPipe(client: Client, id: string, typist: ShellInputSender, detach: AbortController): () => void {
  const { stdin } = process;
  const onData = (typed: Uint8Array) => {
    typist.type(typed);
    stdin.pause();
    void typist.room().then(() => stdin.resume());
  };
  const end = () => typist.end();
  const interrupt = () => {
    const leave = () => detach.abort();
    client.call('shell.end', { id }).then(leave, leave);
  };
  stdin.on('data', onData).on('end', end);
  for (const signal of ['SIGINT', 'SIGHUP', 'SIGTERM'] as const) process.once(signal, interrupt);
  return () => stdin.off('data', onData).off('end', end).destroy();
}
