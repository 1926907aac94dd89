import type {
  GitOrigin,
  PreflightCheck,
  RolloutOptions,
  RunEvent,
  RunId,
  RunIntent,
  Sha256,
  Tag,
  UseName,
} from '@rolecall/protocol';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import type { Diagnostic } from '@rolecall/protocol/run-diagnostics';
import type { RunView } from '@rolecall/protocol/run-view';
import type { GivenParameters } from '@rolecall/roles/evaluator';
import { type Client, RefusedError } from '../client/client.ts';
import type { Context } from '../context.ts';
import { lap } from '../stopwatch.ts';
import { type LiveView, silentView } from '../views/live.ts';
import { logOf, warn } from '../warn.ts';
import { watchRun } from './watch-run.ts';

export interface PlanRequest {
  readonly intent: RunIntent;
  readonly bundle: Sha256;
  readonly limit: string | null;
  readonly resumes: RunId | null;
  /** Whether to apply each catalog to a copy of its host and report the effects. */
  readonly simulate: boolean;
  /** Preflight checks to ignore. */
  readonly skips?: PreflightCheck[];
  /** Whether cluster members may be stopped while other members are down. */
  readonly allowDowntime?: boolean;
  /** Uses whose postponed restarts should be performed now. */
  readonly restarts?: UseName[];
  /** Selects the uses to include. `skipTags` selects those to exclude. */
  readonly tags?: Tag[];
  readonly skipTags?: Tag[];
  /** Overrides the site's rollout settings. */
  readonly rollout?: RolloutOptions;
  /** The reason for ignoring maintenance windows and freezes. */
  readonly overrideWindow?: string;
  /** Values of the site's parameters. */
  readonly parameters?: GivenParameters;
  readonly git?: GitOrigin | undefined;
  readonly review?: 'propose' | 'require';
}

/** A finished plan, with all of its events. */
export interface MadePlan {
  readonly request: PlanRequest;
  readonly run: RunId;
  readonly view: RunView;
  readonly events: readonly RunEvent[];
  /** Digest of a saved plan, or null. If set, the plan is applied only if nothing has changed since it was saved. */
  readonly expects: Sha256 | null;
  /** The compiler's warnings, which the controller does not know. */
  readonly inSource?: readonly Diagnostic[];
}

/** Starts a plan on the controller and waits for it to finish. */
export async function planRun(...args: Parameters<typeof planOnce>): Promise<MadePlan> {
  const [client, context] = args;
  // The controller names one untrusted pack at a time.
  for (;;) {
    try {
      return await planOnce(...args);
    } catch (error) {
      if ((error as RefusedError).code !== 'pack_not_admitted') throw error;
      const { trustShippedPacks } = await import('../shipped-packs.ts');
      if (!(await trustShippedPacks(client, context))) throw error;
    }
  }
}

async function planOnce(
  client: Client,
  context: Context,
  { git, ...request }: PlanRequest,
  live: LiveView = silentView(),
): Promise<MadePlan> {
  const input = { mode: 'plan', plan: null, expects: null, ...request } as const;
  const { run } = await client.call('runs.start', { ...input, ...(git && { git }) }).catch((error: unknown) => {
    if (!(error instanceof RefusedError && error.code === 'malformed' && /"git"/.test(error.message))) throw error;
    warn(
      context,
      'git',
      diagnostic('commit_not_recorded', 'the controller is too old to record the commit', 'upgrade the controller'),
    );
    return client.call('runs.start', input);
  });
  lap('preparing the plan');
  const read = await readPlan(client, context, run, live);
  lap('comparing the hosts');
  return { request, run, expects: null, ...read, inSource: logOf(context).release(read.view.created?.acceptWarnings) };
}

/** Reads a plan's events, waiting for it to finish if necessary. */
export async function readPlan(
  client: Client,
  context: Context,
  run: RunId,
  live: LiveView = silentView(),
): Promise<Pick<MadePlan, 'view' | 'events'>> {
  const events: RunEvent[] = [];
  const recorder: LiveView = {
    see: (event) => {
      events.push(event.body);
      live.see(event);
    },
    say: (line) => live.say(line),
    end: () => live.end(),
  };
  return { view: await watchRun(client, run, recorder, context.stderr), events };
}
