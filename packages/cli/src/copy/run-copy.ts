import type { CommandEvent, Input } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Client } from '../client/client.ts';
import type { Context } from '../context.ts';
import { EXIT } from '../exit.ts';
import { printable } from '../views/printable.ts';

/** The remote side of a copy. */
export interface Transfer {
  readonly context: Context;
  readonly where: string;
  readonly path: string;
  readonly timeoutMs: number;
}

interface Receiver {
  write(host: string, bytes: Buffer): void;
  /** Called if the host's command succeeded. An error fails only that host. */
  finish(host: string, stderr: string): void;
}

const MAX_STDERR_LENGTH = 2_000;

/** Runs the hosts' side of a copy, prints a line for each host, and returns the exit code. */
export async function runCopy(
  client: Client,
  { context, where, timeoutMs }: Transfer,
  command: Pick<Input<'command.run'>, 'argv' | 'artifact'>,
  receiver: Receiver,
): Promise<number> {
  const errors = new Map<string, string>();
  const started = new Set<string>();
  let code: number = EXIT.success;
  for await (const event of client.stream('command.run', { where, tty: false, timeoutMs, ...command })) {
    const { host } = event;
    const stderr = errors.get(host) ?? '';
    errors.set(host, stderr);
    if (event.is === 'output') {
      const bytes = Buffer.from(event.bytes, 'base64');
      if (event.stream === 'stdout') receiver.write(host, bytes);
      else errors.set(host, `${stderr}${bytes}`.slice(0, MAX_STDERR_LENGTH));
    } else if (event.is === 'started') started.add(host);
    else {
      try {
        checkResult(event, stderr);
        receiver.finish(host, stderr);
        context.stdout.write(`${host}: copied\n`);
      } catch (error) {
        const result = event.is === 'unreachable' && started.has(host) ? 'result unknown' : 'not copied';
        context.stderr.write(`${host}: ${result}: ${printable((error as Error).message)}\n`);
        code |= event.is === 'unreachable' ? EXIT.hostUnreachable : EXIT.hostFailed;
      }
    }
  }
  if (errors.size > 0) return code;
  throw new ControllerError('no_host', `no hosts match "${where}"`, { hint: 'to list hosts, run: controller hosts' });
}

function checkResult(event: Exclude<CommandEvent, { is: 'started' | 'output' }>, stderr: string): void {
  if ('reason' in event) throw new Error(event.reason);
  if (event.fault !== null) throw new Error(event.fault.message);
  if (event.is !== 'ended') return;
  if (event.exitCode !== 0) throw new Error(stderr.trim() || `the copy ended with ${event.signal ?? event.exitCode}`);
  if (event.redacted) throw new Error('the file contains the value of a secret');
}
