import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { RunId } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Client } from '../client/client.ts';
import type { Context } from '../context.ts';
import { EXIT } from '../exit.ts';
import { openClient } from '../open.ts';
import { watchRun } from '../runs/watch-run.ts';
import { HostFailure } from '../ssh/host-failure.ts';
import { lineView } from '../views/live.ts';
import { printable } from '../views/printable.ts';
import { startStandalone } from './controller.ts';
import { hostsOf, hostsOfRun, type Machine, machinesOf } from './machines.ts';
import type { StandaloneCommand, StandaloneOptions } from './request.ts';
import { openSession, type Session, type SessionOptions } from './session.ts';

/** sshd drops connections if more than ten are logging in, which happens on jump hosts. */
const PARALLEL = 10;
const RECONNECT_MS = 5_000;

/** Runs a command with a temporary controller and temporary agents, and returns its exit code. */
export async function runStandalone(
  outer: Context,
  options: StandaloneOptions,
  { subject, applies, action }: StandaloneCommand,
): Promise<number> {
  await using opened = new AsyncDisposableStack();
  const isThrowaway = options.image === true && outer.options.data === undefined;
  const throwaway = isThrowaway ? mkdtempSync(join(tmpdir(), 'rolecall-image-')) : undefined;
  if (throwaway !== undefined) opened.defer(() => rmSync(throwaway, { recursive: true, force: true }));
  const controller = opened.use(await startStandalone(outer, throwaway));
  const context = { ...outer, options: { ...outer.options, ...controller.options } };
  const client = openClient(context);
  const interrupted = await interruptedRuns(client, applies);
  const named = await hostsOf(controller, client, context, subject);
  if (named === undefined) return EXIT.refused;
  const waiting = await Promise.all(interrupted.map((run) => hostsOfRun(controller, client, run)));
  const machines = await machinesOf(context, options, [...new Set([...named, ...waiting.flat()])]);
  const mode = options.image ? 'image' : applies ? 'keep' : 'visit';
  const agents = opened.use(new Agents(context, { controller, client, mode }));
  const problems = await agents.start(machines);
  if (agents.count === 0 && problems !== EXIT.fine) return problems;
  for (const run of interrupted) {
    context.stderr.write(`finishing the interrupted run ${run} first\n`);
    const { finished } = await watchRun(client, run, lineView(context.stderr), context.stderr);
    if (finished === undefined || finished.outcome === 'cancelled') return EXIT.interrupted;
  }
  opened.defer(() => {
    if (isThrowaway) return;
    const flag = options.local ? '--local' : '--ssh';
    const others = `Add ${flag} to apply and rollback, and start other commands with: controller --standalone`;
    context.stderr.write(`The state is in ${controller.options.data}. ${others}\n`);
  });
  const code = await action(context);
  await agents.stop();
  // A host that --limit excludes may be unreachable without failing the command.
  return code | agents.cleanupCode;
}

/** The controller resumes these as soon as their hosts connect, which a plan must not cause. */
async function interruptedRuns(client: Client, applies: boolean): Promise<readonly RunId[]> {
  const runs = (await client.call('runs.list', { limit: 100, mode: 'apply', outcome: 'running' })).map(
    ({ run }) => run,
  );
  if (applies || runs.length === 0) return runs;
  throw new ControllerError('not_finished', `run ${runs[0]} was interrupted, and would continue during this plan`, {
    hint: 'finish it by running apply with the same options',
  });
}

/** The agents of one command. Each is restarted if its connection ends, for example because the host reboots. */
class Agents implements AsyncDisposable {
  /** The exit code for hosts that could not be cleaned up. */
  cleanupCode: number = EXIT.fine;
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
    let code: number = EXIT.fine;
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
        }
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
    while (!signal.aborted) {
      const failure = await this.#sessions.get(machine.name)?.ended;
      if (signal.aborted) return;
      this.#sessions.delete(machine.name);
      if (failure !== undefined) this.#report(machine.name, `${failure.message}; reconnecting`);
      try {
        await sleep(RECONNECT_MS, undefined, { signal });
        this.#sessions.set(machine.name, await openSession(this.#options, machine));
      } catch {
        // The run reports the host as unreachable if it stays away.
      }
    }
  }

  #report(host: string, message: string): void {
    this.#context.stderr.write(`${host}: ${printable(message)}\n`);
  }
}
