import type { Clock, Completed, Files, ProgramContext, RunOptions } from '../program/context.ts';
import { type Duration, toMilliseconds } from '../program/duration.ts';
import { ConnectionError, ProgramError } from '../program/errors.ts';
import { checkExit } from '../program/run.ts';
import { waitingOn } from '../program/wait.ts';
import type { VirtualClock } from './virtual-clock.ts';

/**
 * - `refusal`: the call fails and has no effect.
 * - `lost reply`: the call takes effect, but times out.
 * - `stall`: the target freezes. Calls to it time out, and take effect when it wakes up.
 * - `crash`: the call takes effect, and the program dies without running any `finally` block.
 */
export const FAULT_KINDS = ['refusal', 'lost reply', 'stall', 'crash'] as const;
export type FaultKind = (typeof FAULT_KINDS)[number];

export interface Fault {
  readonly kind: FaultKind;
  /** The position of the call in a run without faults. */
  readonly index: number;
  readonly call: string;
}

/** The simulated host. It outlives each run of the program. */
export interface Simulation {
  readonly clock: VirtualClock;
  /** File contents by path. */
  readonly files: Map<string, string>;
}

interface ContextInput<Settings> {
  readonly settings?: Settings;
  readonly args?: readonly string[];
  readonly secrets?: Readonly<Record<string, string>>;
  /** Fakes the programs that the task runs. */
  readonly commands?: (argv: readonly string[], options: RunOptions) => Partial<Completed>;
}

interface AttemptOptions {
  readonly fault: Fault | undefined;
  readonly stallMs: number;
  readonly onStall: (target: string) => void;
}

/** Stops a procedure that makes calls forever without sleeping. */
const MAX_CALLS = 200_000;

const never = (): Promise<never> => new Promise(() => undefined);

/** One run of a procedure. It records every call, and injects at most one fault. */
export class Attempt {
  readonly calls: string[] = [];
  readonly output: string[] = [];
  readonly #simulation: Simulation;
  readonly #options: AttemptOptions;
  readonly #crash = Promise.withResolvers<void>();
  #hasEnded = false;
  #stall: { readonly target: string; readonly until: number } | undefined;

  constructor(simulation: Simulation, options: AttemptOptions) {
    this.#simulation = simulation;
    this.#options = options;
  }

  get crashed(): Promise<void> {
    return this.#crash.promise;
  }

  /** Freezes whatever the procedure still has in progress, as the end of a process does. */
  end(): void {
    this.#hasEnded = true;
  }

  /**
   * Sends one request to a fake. `timeout` is that of the real client.
   * @example send: (...args) => attempt.call('server', args.join(' '), () => server.handle(args))
   */
  async call<T>(target: string, request: string, effect: () => T | Promise<T>, timeout: Duration = '5s'): Promise<T> {
    if (this.#hasEnded) return never();
    const { clock } = this.#simulation;
    const { fault, stallMs, onStall } = this.#options;
    const index = this.calls.push(`${target}: ${request}`) - 1;
    if (index >= MAX_CALLS) return never();
    const kind = fault?.index === index ? fault.kind : undefined;
    if (kind === 'refusal') throw new ConnectionError(`${target} refused ${request}`, { wasSent: false });
    if (kind === 'stall') {
      this.#stall = { target, until: clock.now() + stallMs };
      onStall(target);
    }
    const delayMs = this.#stall?.target === target ? this.#stall.until - clock.now() : 0;
    const reply = delayMs > 0 ? clock.sleep(delayMs).then(effect) : (async () => effect())();
    const isLost = kind === 'lost reply' || kind === 'crash' || delayMs >= toMilliseconds(timeout);
    if (!isLost) return reply.finally(() => this.#whileRunning());
    // The reply is discarded, even if it is an error.
    reply.catch(() => undefined);
    if (kind === 'crash') {
      this.end();
      this.#crash.resolve();
    }
    await this.#sleep(timeout);
    throw new ConnectionError(`${target} did not reply to ${request}`, { wasSent: true });
  }

  /** Returns a task's context. Its files and commands get faults too. */
  context<Settings = unknown>(input: ContextInput<Settings> = {}): ProgramContext<Settings> {
    const { settings, args = [], secrets = {}, commands } = input;
    const virtual = this.#simulation.clock;
    const clock: Clock = { now: () => virtual.now(), date: () => virtual.date(), sleep: (ms) => this.#sleep(ms) };
    return {
      args,
      settings: settings as Settings,
      clock,
      ...waitingOn(clock),
      files: this.#files(),
      secret: async (name) => secrets[name] ?? Promise.reject(new ProgramError(`the secret ${name} is not installed`)),
      redact: () => undefined,
      run: async (argv, options = {}) => {
        if (commands === undefined) throw new TypeError(`the task runs ${argv[0]}: pass \`commands\` to context()`);
        const effect = () => commands(argv, options);
        const result = await this.#callLocally(argv[0] ?? '', argv.slice(1).join(' '), effect, options.timeout);
        return checkExit(argv, { exitCode: 0, stdout: '', stderr: '', ...result }, options);
      },
      print: (line) => void this.output.push(line),
      warn: (message) => void this.output.push(`warning: ${message}`),
    };
  }

  #files(): Files {
    const { files } = this.#simulation;
    return {
      read: (path) => this.#callLocally('disk', `read ${path}`, () => files.get(path)),
      write: (path, content) => this.#callLocally('disk', `write ${path}`, () => void files.set(path, content)),
      remove: (path) => this.#callLocally('disk', `remove ${path}`, () => void files.delete(path)),
    };
  }

  /** Real files and commands never throw a `ConnectionError`. */
  #callLocally<T>(target: string, request: string, effect: () => T, timeout: Duration = '5m'): Promise<T> {
    const timeoutMs = Math.min(toMilliseconds(timeout), this.#options.stallMs + 1);
    return this.call(target, request, effect, timeoutMs).catch((error: unknown) => {
      throw error instanceof ConnectionError ? new ProgramError(error.message) : error;
    });
  }

  #sleep(duration: Duration): Promise<void> {
    return this.#simulation.clock.sleep(duration).then(() => this.#whileRunning());
  }

  #whileRunning(): Promise<never> | undefined {
    return this.#hasEnded ? never() : undefined;
  }
}
