import { setTimeout as sleep } from 'node:timers/promises';
import type { HostName } from '@rolecall/protocol';
import type { Context } from '../context.ts';
import { EXIT } from '../exit.ts';
import { HostFailure } from '../ssh/host-failure.ts';
import { printable } from '../views/printable.ts';
import { IdentityConflict } from './identity.ts';
import type { Machine } from './machines.ts';
import { openSession, type Session, type SessionOptions } from './session.ts';

/** sshd drops connections if more than ten are logging in, which happens on jump hosts. */
const PARALLEL = 10;
const RECONNECT_MS = 5_000;
/** Repeating these logins would not help, and could lock the account or get this machine banned. */
const REJECTED = /wrong sudo password|SSH login failed|SSH host key/;

/** The agents of one command. Each is restarted if its connection ends, for example because the host reboots. */
export class Agents implements AsyncDisposable {
  /** The exit code for hosts that could not be cleaned up. */
  cleanupCode: number = EXIT.success;
  readonly #context: Context;
  readonly #options: SessionOptions;
  readonly #sessions = new Map<string, Session>();
  readonly #stopped = new AbortController();
  readonly #supervisors: Promise<void>[] = [];

  constructor(context: Context, options: SessionOptions) {
    this.#context = context;
    this.#options = options;
  }

  get count(): number {
    return this.#sessions.size;
  }

  /** Prints a line for each host that fails, and returns the exit code for them. */
  async start(machines: readonly Machine[]): Promise<number> {
    let code: number = EXIT.success;
    const queue = machines.values();
    const worker = async (): Promise<void> => {
      for (const machine of queue) {
        try {
          this.#sessions.set(machine.name, await openSession(this.#options, machine));
          if (this.#options.mode === 'keep') this.#supervisors.push(this.#supervise(machine));
        } catch (error) {
          const isUnreachable = error instanceof HostFailure && error.outcome === 'unreachable';
          code |= isUnreachable ? EXIT.hostUnreachable : EXIT.hostFailed;
          this.#report(machine.name, (error as Error).message);
          this.#options.controller.abandon(machine.name as HostName);
          if (error instanceof IdentityConflict) continue;
        }
        // A host that cannot be reached is in its groups too, or a cluster would be formed without it.
        if (machine.labels !== undefined)
          await this.#options.controller.declare(machine.name as HostName, machine.labels);
      }
    };
    await Promise.all(Array.from({ length: PARALLEL }, worker));
    return code;
  }

  async stop(): Promise<void> {
    this.#stopped.abort();
    await this.#closeAll();
    // One of them may have been opening another session.
    await Promise.all(this.#supervisors);
    await this.#closeAll();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  async #closeAll(): Promise<void> {
    const closing = [...this.#sessions].map(([name, session]) =>
      session.close().catch((error: Error) => {
        this.#report(name, `could not confirm that the agent has stopped and cleaned up: ${error.message}`);
        this.cleanupCode = EXIT.hostFailed;
      }),
    );
    this.#sessions.clear();
    await Promise.all(closing);
  }

  async #supervise(machine: Machine): Promise<void> {
    const { signal } = this.#stopped;
    const reported = new Set<string>();
    while (!signal.aborted) {
      const failure = await this.#sessions.get(machine.name)?.ended;
      if (signal.aborted) return;
      this.#sessions.delete(machine.name);
      if (failure !== undefined) this.#report(machine.name, `${failure.message}; reconnecting`);
      try {
        await sleep(RECONNECT_MS, undefined, { signal });
        this.#sessions.set(machine.name, await openSession(this.#options, machine));
      } catch (error) {
        if (signal.aborted) return;
        const { message } = error as Error;
        if (!reported.has(message)) this.#report(machine.name, `cannot reconnect: ${message}`);
        reported.add(message);
        // The run reports the host as unreachable if it stays away.
        if (REJECTED.test(message)) return this.#options.controller.abandon(machine.name as HostName);
      }
    }
  }

  #report(host: string, message: string): void {
    this.#context.stderr.write(`${host}: ${printable(message)}\n`);
  }
}
