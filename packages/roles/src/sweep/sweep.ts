import { type Duration, toMilliseconds } from '../program/duration.ts';
import { messageOf, ProgramError } from '../program/errors.ts';
import { Attempt, FAULT_KINDS, type Fault, type Simulation } from './attempt.ts';
import { VirtualClock } from './virtual-clock.ts';

/** How one run of a procedure ended. */
export interface Outcome {
  readonly status: 'succeeded' | 'failed' | 'crashed';
  readonly error?: ProgramError;
  /** The fault of this run. Undefined in the first run, and in each run that follows a fault. */
  readonly fault: Fault | undefined;
  readonly calls: readonly string[];
  /** The lines that it printed, including warnings. */
  readonly output: readonly string[];
}

export interface Sweep<World> {
  /** Creates the fakes for one case. They must behave the same every time. */
  setup(simulation: Simulation): World | Promise<World>;
  /** Runs the procedure, with clients that send their requests through `attempt.call`. */
  run(world: World, attempt: Attempt): Promise<unknown>;
  /** Throws if an invariant is broken. Called after every run, however it ended. */
  check(world: World, outcome: Outcome): void | Promise<void>;
  /** Notifies a fake that it is frozen from now on, for `durationMs`. */
  onStall?(world: World, target: string, durationMs: number): void;
  /** @default '20s' */
  readonly stall?: Duration;
  /** The time between the end of a run and its check, in which delayed requests arrive. Defaults to `stall`. */
  readonly settle?: Duration;
}

type Procedure<World> = Omit<Sweep<World>, 'check'>;

/** Sets up one case, and returns a function that runs the procedure in it. */
async function startCase<World>(procedure: Procedure<World>) {
  const clock = new VirtualClock();
  const simulation: Simulation = { clock, files: new Map() };
  const world = await clock.run(Promise.resolve(procedure.setup(simulation)));
  const stallMs = toMilliseconds(procedure.stall ?? '20s');
  const onStall = (target: string) => procedure.onStall?.(world, target, stallMs);
  async function run(fault?: Fault): Promise<Outcome> {
    const attempt = new Attempt(simulation, { fault, stallMs, onStall });
    const finished = procedure.run(world, attempt).then(
      (result) => ({ status: result === false ? 'failed' : 'succeeded' }) as const,
      (error: unknown) => {
        if (error instanceof ProgramError) return { status: 'failed', error } as const;
        throw error;
      },
    );
    const crashed = attempt.crashed.then(() => ({ status: 'crashed' }) as const);
    const ending = await clock.run(Promise.race([finished, crashed]));
    attempt.end();
    if (fault !== undefined && attempt.calls[fault.index] !== fault.call)
      throw new Error('the procedure made other calls than before. It and its fakes must be deterministic');
    await clock.run(clock.sleep(procedure.settle ?? stallMs));
    return { ...ending, fault, calls: attempt.calls, output: attempt.output };
  }
  return { world, clock, run };
}

/** Runs a procedure once in simulated time, without faults. */
export async function simulate<World>(procedure: Procedure<World>): Promise<Outcome & { readonly world: World }> {
  const { world, run } = await startCase(procedure);
  return { ...(await run()), world };
}

async function runCase<World>(sweep: Sweep<World>, fault?: Fault): Promise<Outcome> {
  const { world, clock, run } = await startCase(sweep);
  const checked = async (outcome: Outcome): Promise<Outcome> => {
    await clock.run(Promise.resolve(sweep.check(world, outcome)));
    return outcome;
  };
  const first = await checked(await run(fault));
  const last = fault === undefined || first.status === 'succeeded' ? first : await checked(await run());
  if (last.status === 'succeeded') return first;
  const which = fault === undefined ? 'the run without faults' : 'the next run';
  throw new Error(`${which} failed: ${last.error?.message ?? 'the task returned false'}`);
}

/**
 * Runs a procedure once to record its calls, then once for each kind of fault at each call. A run that does not succeed
 * is repeated without a fault, and must succeed then. An error other than a `ProgramError` counts as a bug.
 * @returns the outcome of each run that had a fault
 * @throws Error for the first case that fails, with its fault and call
 */
export async function sweepFaults<World>(sweep: Sweep<World>): Promise<readonly Outcome[]> {
  const { calls } = await runCase(sweep);
  if (calls.length === 0) throw new Error('the procedure made no calls: send its requests through attempt.call()');
  const outcomes: Outcome[] = [];
  for (const fault of calls.flatMap((call, index) => FAULT_KINDS.map((kind) => ({ kind, index, call })))) {
    try {
      outcomes.push(await runCase(sweep, fault));
    } catch (cause) {
      throw new Error(`after a ${fault.kind} at call ${fault.index + 1} (${fault.call}): ${messageOf(cause)}`, {
        cause,
      });
    }
  }
  return outcomes;
}
