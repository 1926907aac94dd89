import type { InstanceId, LogChunk, RunId } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { filterAsync } from '../../async-arrays.ts';
import { allScopes } from '../../auth/operators/rights.ts';
import type { Handler, Handlers, RunMethod } from '../../contract/handler.ts';
import type { Services } from '../../contract/services.ts';
import { scopesOfRecipe } from '../../plan/scope/version-scopes.ts';
import { existing } from '../../run/prepare/start.ts';
import type { Runs } from '../../run/runs.ts';
import { waitReasons } from '../../run/schedule/gates/gates.ts';
import { RoundIndex } from '../../run/schedule/round-index.ts';
import type { InstanceState } from '../../run/state/instance-state.ts';
import { storedEvents } from '../../run/state/run-log.ts';
import { RunSnapshots } from '../../run/state/snapshots.ts';
import { recordAuditEntry } from '../../store/access/audit.ts';
import { readOutput, type StoredChunk } from '../../store/commands/output.ts';
import type { Database } from '../../store/core/database.ts';
import { locksHeldByOthers } from '../../store/runs/locks.ts';
import { findRun, listRuns, openRuns } from '../../store/runs/runs.ts';
import { deployHandlers } from './deploy-handlers.ts';
import { identityHandlers } from './identity-handlers.ts';
import { jobHandlers } from './job-handlers.ts';
import { RecipeUses } from './recipe-uses.ts';
import { rolloutHandlers } from './rollout-handlers.ts';
import { runbookHandlers } from './runbook-handlers.ts';
import { siteHandlers } from './site-handlers.ts';
import { summaryHandlers } from './summary-handlers.ts';
import { waitsIn } from './waits.ts';

/** API handlers for sites and runs. */
export function runHandlers(services: Services, runs: Runs): Handlers<RunMethod> {
  const { database } = services;
  const former = new RunSnapshots(database);
  const recipeUses = new RecipeUses(runs.planning);
  const start: Handler<'runs.start'> = async (request, caller) => {
    const scopes = allScopes(await scopesOfRecipe(database, request), caller.scopes);
    return { run: await runs.start(request, caller.operator, { ...caller, scopes }) };
  };
  return {
    ...siteHandlers(runs.planning),
    ...jobHandlers(services),
    ...identityHandlers(services),
    ...rolloutHandlers(services, runs),
    ...runbookHandlers(services, runs, start),
    ...deployHandlers(runs.planning, start),
    ...summaryHandlers(database, recipeUses),
    'runbooks.list': (_, { reach }) => recipeUses.runbooks(reach),
    'runs.start': start,
    'runs.events': async function* ({ run, after, follow }, { signal }) {
      // A finished run can be streamed straight from the store, without rebuilding its state.
      yield* (await isFinished(database, run))
        ? storedEvents(database, run, after, signal)
        : (await runs.logOf(run)).events(after, follow, signal);
    },
    'runs.logs': async function* ({ run, instance, follow }, { signal }) {
      await existing(database, run);
      yield* logs(services, runs, { run, instance, follow }, signal);
    },
    'runs.list': async ({ limit, ...filter }) => [...(await listRuns(database, limit, filter))],
    'runs.waits': async (request) => {
      const isAtEnd = (await isFinished(database, request.run)) && request.at === undefined;
      return isAtEnd ? [] : waitsIn(services, { runs, former }, request);
    },
    'runs.cancel': async ({ run }, { operator }) => {
      await existing(database, run);
      const log = await runs.logOf(run);
      if (log.expectedState.finished !== null) return { cancelling: false };
      await log.appendAll(
        [{ event: 'cancelling', operator }],
        recordAuditEntry({ operator, verb: 'runs.cancel', subject: run }),
      );
      return { cancelling: true };
    },
    why: async ({ instance, run }) => why(services, runs, instance, run),
  };
}

/**
 * Whether a run has finished.
 * @throws ControllerError `no_run`
 */
async function isFinished(database: Database, run: RunId): Promise<boolean> {
  await existing(database, run);
  return (await findRun(database, run))?.finished !== null;
}

/** How far before the previous poll the output is read again. */
const OVERLAP_MS = 60_000;

/** Yields a run's stored output and, with `follow`, new output as it arrives. */
async function* logs(
  { database }: Services,
  runs: Runs,
  { run, instance, follow }: { readonly run: RunId; readonly instance: InstanceId | null; readonly follow: boolean },
  abort: AbortSignal,
): AsyncIterable<LogChunk> {
  const sent = new Map<string, number>();
  let lastPoll = 0;
  const prefix = instance === null ? `${run}/` : `${run}/${instance}/`;
  for (;;) {
    const seen = runs.wrote.count;
    const finished = await isFinished(database, run);
    // There may be a lot of output, so read only what is new. If the clock is set back, the next poll catches up.
    const from = lastPoll - OVERLAP_MS;
    lastPoll = Date.now();
    for await (const chunk of readOutput(database, prefix, from)) {
      const key = `${chunk.of} ${chunk.stream}`;
      if (chunk.offset < (sent.get(key) ?? 0)) continue;
      sent.set(key, chunk.offset + chunk.bytes.length);
      yield asLog(chunk);
    }
    if (!follow || finished || abort.aborted) return;
    await runs.wrote.after(seen, 1_000, abort);
  }
}

const asLog = ({ of, stream, offset, bytes }: StoredChunk): LogChunk => ({
  instance: of.split('/')[1] as InstanceId,
  of,
  stream,
  offset,
  bytes: Buffer.from(bytes).toString('base64'),
});

async function why({ database, hub }: Services, runs: Runs, instance: InstanceId, requested: RunId | null) {
  const hasInstance = async ({ mode, run }: { readonly mode: string; readonly run: RunId }): Promise<boolean> =>
    mode === 'apply' && (await runs.logOf(run)).state.instances.has(instance);
  const run =
    requested ??
    (await filterAsync(await openRuns(database), hasInstance)).at(-1)?.run ??
    (await listRuns(database, 1_000)).find(({ mode, kind }) => mode === 'apply' && kind !== 'ansible')?.run;
  if (run === undefined) throw new ControllerError('no_run', 'nothing has been applied yet');
  await existing(database, run);
  const { state } = await runs.logOf(run);
  const found = state.instances.get(instance);
  if (found === undefined) {
    throw new ControllerError('no_instance', `run ${run} has no instance ${instance}`, {
      hint: `its instances are: ${[...state.instances.keys()].slice(0, 20).join(', ')}`,
    });
  }
  const index = new RoundIndex(state, {
    isAway: (host) => !hub.isLinked(host),
    isGivenUp: () => false,
    now: runs.environmentOf(run)?.now ?? Date.now(),
    calendars: runs.environmentOf(run)?.calendars ?? [],
    held: await locksHeldByOthers(database, run),
  });
  const placed = index.placed(found);
  const { host } = placed;
  return {
    run,
    host,
    reasons: reasonsOf(found, hub.isLinked(host), waitReasons(placed, index)),
    fault: found.fault,
  };
}

function reasonsOf(found: InstanceState, linked: boolean, holds: ReturnType<typeof waitReasons>): string[] {
  if (found.phase === 'ended') return [`it finished with outcome ${found.outcome}`];
  const offline = linked ? [] : ['its host is offline'];
  if (found.phase === 'waiting') return [...offline, ...holds.map(({ gate, reason }) => `${reason} (gate ${gate})`)];
  return [...offline, `it is ${found.phase}${found.assignment === null ? '' : ` (${found.assignment})`}`];
}
