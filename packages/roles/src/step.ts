import { JobName, type Sha256, type Source } from '@rolecall/protocol';
import { outputMarker } from '@rolecall/protocol/step-output';
import type { Asked } from './ask.ts';
import type { Host } from './context.ts';
import type { Declared } from './declared.ts';
import { RoleError } from './error.ts';
import { onceOnly } from './job.ts';
import { placeOf } from './place.ts';
import { plainObject } from './plain.ts';
import { toMilliseconds } from './program/duration.ts';
import type { Duration } from './size.ts';

/** The host that runs a step. Given a list, the first connected host is used. */
type On = Host | readonly Host[];

interface Asking {
  readonly on: On;
  /** The query to check. If its `until` returns a reason, that is shown to the operator. */
  readonly ask: Asked<unknown>;
  /** Time allowed for the condition to be met. Defaults to 1 minute for `require` and 10 minutes for `wait`. */
  readonly deadline?: Duration;
}

interface Running {
  readonly on: On;
  /** Commands created by `act`. They run in order and stop at the first failure. */
  readonly run: readonly Declared<'command'>[];
  /**
   * Completion check. The step is skipped if it passes beforehand, and fails if it does not pass afterwards. Without
   * it, the step runs once.
   */
  readonly done?: Asked<unknown>;
  /**
   * Time allowed for `done` to pass afterwards. Commands have their own deadlines.
   * @default '2m'
   */
  readonly deadline?: Duration;
  /** A sentence describing what becomes irreversible once the step starts. */
  readonly noReturn?: string;
  /** Artifact name that `act.keep` uploads to, or that `act.take` downloads in a later step. */
  readonly keeps?: string;
  /** Checksums of the artifacts that `act.fetch` downloads. */
  readonly fetches?: readonly string[];
}

interface RunningOnEach<H extends Host> {
  readonly on: readonly H[];
  /** Returns the commands for one host. */
  readonly run: (host: H) => readonly Declared<'command'>[];
  /**
   * How many hosts run at the same time. A batch starts once the previous one has succeeded.
   * @default 1
   */
  readonly batch?: number;
}

interface Applying {
  /** Parameter overrides for this step only, in the form that `resources` receives. */
  readonly params?: object;
  /**
   * The member that the host replaces. Its backed-up `identity` files are copied to the host before anything starts.
   * The step is rejected if there is no backup.
   */
  readonly becomes?: Host;
  readonly noReturn?: string;
}

interface Made {
  readonly title: string;
  readonly source: Source;
}
interface Named extends Made {
  readonly name: string;
  readonly on: readonly Host[];
  readonly limitMs: number;
}

/** A recipe step, created by one of the `step` functions. */
export type Step =
  | (Named & { readonly does: 'require' | 'wait'; readonly ask: Asked<unknown> })
  | (Named & {
      readonly does: 'run';
      readonly run: readonly Declared<'command'>[];
      readonly done: Asked<unknown> | null;
      readonly noReturn: string | null;
      readonly keeps: string | null;
      readonly fetches: readonly Sha256[];
      readonly concurrent?: boolean;
    })
  | (Made & { readonly does: 'confirm'; readonly name: string })
  | (Made & {
      readonly does: 'apply';
      readonly hosts: readonly Host[];
      readonly params: ReturnType<typeof plainObject>;
      readonly becomes: Host | null;
      readonly noReturn: string | null;
    })
  | (Made & { readonly does: 'remove'; readonly host: Host; readonly noReturn: string | null });

const steps = new WeakSet<object>();

/** Returns true if the value was created by one of the `step` functions. */
export const isStep = (value: unknown): value is Step =>
  typeof value === 'object' && value !== null && steps.has(value);

const register = (step: Step): Step => {
  const frozen = Object.freeze(step);
  steps.add(frozen);
  return frozen;
};

const REQUIRE_MS = 60_000;
const WAIT_MS = 600_000;
const DONE_MS = 120_000;

const deadlineMs = (deadline: Duration | undefined, defaultMs: number): number =>
  deadline === undefined ? defaultMs : toMilliseconds(deadline);

function checkedName(name: string, source: Source): string {
  const parsed = JobName.safeParse(name);
  if (parsed.success) return name;
  throw new RoleError('bad_role', `invalid step name "${name}": ${parsed.error.issues[0]?.message}`, { at: source });
}

function requireHosts(on: On, title: string, source: Source): readonly Host[] {
  const hosts = [on].flat() as readonly Host[];
  if (hosts.length > 0) return hosts;
  throw new RoleError('bad_role', `no member is available for step "${title}"`, { at: source });
}

function queryStep(does: 'require' | 'wait', defaultMs: number) {
  const make = (name: string, title: string, { on, ask, deadline }: Asking): Step => {
    const source = placeOf(make);
    const hosts = requireHosts(on, title, source);
    return register({
      does,
      name: checkedName(name, source),
      title,
      source,
      on: hosts,
      ask,
      limitMs: deadlineMs(deadline, defaultMs),
    });
  };
  return make;
}

/** Makes a `step.run` run at the same time as the previous step. */
export const alongside = (next: Step): Step => register({ ...next, concurrent: true } as Step);

/** Builders for recipe steps. Names are scoped to the recipe. A title is a sentence without a full stop. */
export const step = {
  /** A precondition. It is checked for the preview, and again once the locks are held. */
  require: queryStep('require', REQUIRE_MS),
  /**
   * Waits for a condition. Time during which it reports progress (see `inProgress`) does not count towards the deadline.
   */
  wait: queryStep('wait', WAIT_MS),
  /** Runs commands on one member. As in a job, an interrupted command is never rerun automatically. */
  run(name: string, title: string, { on, run, done, deadline, noReturn, keeps, fetches }: Running): Step {
    const source = placeOf(step.run);
    return register({
      does: 'run',
      name: checkedName(name, source),
      title,
      source,
      on: requireHosts(on, title, source),
      run: onceOnly(run, source),
      done: done ?? null,
      limitMs: deadlineMs(deadline, DONE_MS),
      noReturn: noReturn ?? null,
      keeps: keeps ?? null,
      fetches: (fetches ?? []) as readonly Sha256[],
    });
  },
  /**
   * Applies the role to hosts like a normal apply, including draining and health checks, in cluster order. Each host
   * may be applied only once per recipe.
   */
  apply(title: string, hosts: Host | readonly Host[], { params, becomes, noReturn }: Applying = {}): Step {
    const source = placeOf(step.apply);
    if (becomes !== undefined && [hosts].flat().length !== 1)
      throw new RoleError('bad_role', `${becomes.name} must be replaced by exactly one host`, { at: source });
    return register({
      does: 'apply',
      title,
      source,
      hosts: requireHosts(hosts, title, source),
      params: plainObject(params ?? {}),
      becomes: becomes ?? null,
      noReturn: noReturn ?? null,
    });
  },
  /** Runs commands on every host of a group, in batches. The steps are named `NAME-1`, `NAME-2` and so on. */
  each<H extends Host>(name: string, title: string, { on, run, batch = 1 }: RunningOnEach<H>): readonly Step[] {
    const source = placeOf(step.each);
    requireHosts(on, title, source);
    if (!Number.isInteger(batch) || batch < 1)
      throw new RoleError('bad_role', `\`batch\` must be a positive whole number, got ${batch}`, { at: source });
    return on.map((host, index) => {
      const single = step.run(`${name}-${index + 1}`, title, { on: host, run: run(host) });
      return register({ ...single, source, concurrent: index % batch !== 0 } as Step);
    });
  },

  /** In a runbook, waits until an operator confirms. */
  confirm(name: string, title: string): Step {
    const source = placeOf(step.confirm);
    return register({ does: 'confirm', name: checkedName(name, source), title, source });
  },

  /**
   * In a runbook, stands for what the last command of an earlier `step.run` printed, without surrounding whitespace. Pass
   * it to a command as a whole argument, or in `environment`. It is limited to the same characters as a parameter, unless
   * you set `freeText`. Never pass free text to something that executes it, such as `ssh` or an SQL client.
   */
  output: (name: string, { freeText = false }: { readonly freeText?: boolean } = {}): string =>
    outputMarker(name, freeText),

  /** Removes the role's resources from a former member. Skipped if that host is offline. */
  remove(title: string, host: Host, { noReturn }: Pick<Applying, 'noReturn'> = {}): Step {
    return register({ does: 'remove', title, source: placeOf(step.remove), host, noReturn: noReturn ?? null });
  },
} as const;

/** Like `step.run`, but writes resources first. Nothing records them, so the recipe must remove them itself. */
export function installStep(name: string, title: string, options: Running & { resources: readonly Declared[] }): Step {
  const commands = step.run(name, title, options) as Extract<Step, { does: 'run' }>;
  return register({ ...commands, run: [...options.resources, ...commands.run] } as Step);
}
