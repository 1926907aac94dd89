import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import type { HostName, RunEvent, RunId } from '@rolecall/protocol';
import { appliedOf } from '../store/applied/applied.ts';
import { clusterRecord } from '../store/applied/cluster-records.ts';
import type { Database } from '../store/core/database.ts';
import { openRuns } from '../store/runs/runs.ts';
import {
  all,
  makeAgents,
  makeWorld,
  onCommit,
  openController,
  outcomes,
  type TestController,
  until,
  type World,
} from '../testing/controller.ts';
import type { FakeAgent } from '../testing/fake-agent.ts';

let world: World;
/** The result of an uninterrupted run. The members are already running, so it includes drains. */
let baseline: RunTrace;
/** A store that contains a plan to apply. */
let planned: Store;

beforeAll(async () => {
  world = await makeWorld();
  baseline = await applied(await plannedStore());
  // Plan again, now that all evaluations of the site are cached.
  planned = await plannedStore();
});
afterAll(() => world?.close());

interface Store {
  readonly file: string;
  readonly plan: RunId;
}

interface RunTrace {
  readonly events: readonly RunEvent[];
  readonly executed: readonly string[];
  readonly formed: boolean | undefined;
  readonly noted: readonly string[];
}

/** Returns agents whose services are already running, so that an apply drains them. */
function runningFleet(): ReadonlyMap<HostName, FakeAgent> {
  const agents = makeAgents();
  for (const agent of agents.values()) agent.bring('service:store');
  return agents;
}

async function plannedStore(): Promise<Store> {
  const file = world.fresh();
  const controller = await openController(world, file, runningFleet());
  const plan = await controller.plan();
  await controller.close();
  return { file, plan };
}

/**
 * Applies the plan. With `last`, the controller dies as soon as that event is on disk, and a new one resumes the run.
 */
async function applied({ file, plan }: Store, last?: number): Promise<RunTrace> {
  const agents = runningFleet();
  const own = join(world.folder, `until-${last}.db`);
  copyFileSync(file, own);
  const first = await openController(world, own, agents);
  const store = join(world.folder, `after-${last}.db`);
  let gone = false;
  if (last !== undefined) {
    onCommit(first, async () => {
      const run = (await openRuns(first.database))[0]?.run;
      if (gone || run === undefined || (await eventCount(first.database, run)) < last) return;
      first.hub.die();
      await first.database.run(`VACUUM INTO '${store}'`);
      gone = true;
    });
  }
  const run = await first.apply(plan);
  if (last !== undefined) await until(() => gone, `event ${last}`);
  const second = last === undefined ? first : await openController(world, store, agents);
  // The first controller is isolated, so whatever it still writes has no effect.
  if (second !== first) await first.close();
  const collected = await collectResult(second, run, agents);
  await second.close();
  return collected;
}

async function collectResult(
  controller: TestController,
  run: RunId,
  agents: ReadonlyMap<HostName, FakeAgent>,
): Promise<RunTrace> {
  const events = await controller.finished(run);
  return {
    events,
    executed: [...agents.values()].flatMap(({ executed }) =>
      executed.map((assignment) => assignment.slice(run.length + 1)),
    ),
    formed: (await clusterRecord(controller.database, 'fleet', 'store'))?.formed,
    noted: [...(await appliedOf(controller.database, 'fleet')).keys()].sort(),
  };
}

const eventCount = async (database: Database, run: RunId): Promise<number> =>
  (await database.get<{ n: number }>('SELECT count(*) AS n FROM run_event WHERE run = ?', run))?.n ?? 0;

const resources = (events: readonly RunEvent[]): readonly string[] =>
  all(events, 'reported').map(({ report }) => JSON.stringify(report));

describe('a controller restart during a run', () => {
  test('drains, converges and forms the cluster in the uninterrupted baseline', () => {
    expect(baseline.formed).toBe(true);
    expect(baseline.executed).toEqual(
      expect.arrayContaining(['store@b/drain/1', 'store@b/converge/2', 'store@b/undrain/3', 'store@c/converge/2']),
    );
  });

  // Split into parts to keep each test short.
  test.each([1, 2, 3, 4])(
    'gives the same result after any event, with no duplicate work or reports (part %d of 4)',
    async (part) => {
      const places = baseline.events.slice(1).map((_, i) => i + 1);
      for (const index of places.filter((place) => place % 4 === part - 1)) {
        const { events, executed, formed, noted } = await applied(planned, index);
        expect([index, outcomes(events)]).toEqual([index, outcomes(baseline.events)]);
        expect([index, events.at(-1)]).toEqual([index, baseline.events.at(-1)]);
        expect([index, executed.toSorted()]).toEqual([index, baseline.executed.toSorted()]);
        expect([index, formed, noted]).toEqual([index, baseline.formed, baseline.noted]);
        const collected = resources(events);
        expect([index, new Set(collected).size]).toEqual([index, collected.length]);
        expect([index, collected.length]).toEqual([index, resources(baseline.events).length]);
      }
    },
  );
});
