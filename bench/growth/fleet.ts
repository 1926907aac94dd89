import { join } from 'node:path';
import { hashOf } from '@rolecall/compiler/hash';
import type { Catalog, Change, Facts, HostId, HostName, RunId } from '@rolecall/protocol';
import { makeSealingKeys } from '@rolecall/protocol/sealed-box';
import type { Blobs } from '../../packages/controller/src/content/blobs/blobs.ts';
import { createDriftCheck } from '../../packages/controller/src/run/applied/drift-check.ts';
import { commit } from '../../packages/controller/src/store/core/commit.ts';
import { putFacts } from '../../packages/controller/src/store/facts/facts.ts';
import { enrolHost, recordHostAddress } from '../../packages/controller/src/store/hosts/hosts.ts';
import { setRetention } from '../../packages/controller/src/store/retention/retention.ts';
import { findRun } from '../../packages/controller/src/store/runs/runs.ts';
import { openSqlite } from '../../packages/controller/src/store/sqlite/engine.ts';
import { openController, type TestController, type World } from '../../packages/controller/src/testing/controller.ts';
import { FakeAgent } from '../../packages/controller/src/testing/fake-agent.ts';
import type { Prunable } from '../../packages/controller/src/testing/pruning.ts';
import { SITE } from './site.ts';

const DIFF_CHARACTERS = 250;

/** Reports each change with a diff about the size of a one-line edit. */
class DiffingAgent extends FakeAgent {
  override compare(catalog: Catalog): readonly Change[] {
    return super.compare(catalog).map((change) => {
      const diff = String(catalog.resources[change.index]?.params.content).slice(0, DIFF_CHARACTERS);
      return { ...change, differences: [{ how: 'text', property: 'content', diff, cut: false }] };
    });
  }
}

/** The controller's real planner, runs and store, with simulated hosts. */
export class SimulatedFleet {
  readonly #controller: TestController;
  readonly prunable: Prunable;

  private constructor(controller: TestController) {
    const { data, database, blobs } = controller.services;
    this.#controller = controller;
    this.prunable = { data, database, blobs: blobs as Blobs };
    // Simulated hosts change only through an apply, so a clean result for a catalog stays valid until the next one.
    const plan = controller.hub.plan.bind(controller.hub);
    const clean = new Map<string, { readonly catalog: string; readonly result: Awaited<ReturnType<typeof plan>> }>();
    controller.hub.plan = async (host, request) => {
      const known = clean.get(request.instance);
      const result = known?.catalog === request.catalog ? known.result : await plan(host, request);
      if (result.changes.length === 0) clean.set(request.instance, { catalog: request.catalog, result });
      return result;
    };
  }

  static async open(data: string, hosts: readonly HostName[], keepMs: number): Promise<SimulatedFleet> {
    const file = join(data, 'store.db');
    const database = await openSqlite(file);
    await commit(database, setRetention(keepMs), ...hosts.flatMap(enrolment));
    await database.close();
    const agents = new Map(hosts.map((host) => [host, new DiffingAgent(host)]));
    const world = { folder: data, keepAnswers: () => {} } as unknown as World;
    return new SimulatedFleet(await openController(world, file, agents, { linked: hosts }));
  }

  async apply(content: Uint8Array): Promise<void> {
    const { runs, services, apply } = this.#controller;
    const request = { intent: { is: 'converge' }, limit: null, plan: null, resumes: null, expects: null } as const;
    const plan = await runs.start(
      { ...request, mode: 'plan', bundle: await services.blobs.put(content), simulate: false },
      'ann',
    );
    await this.#expect(plan, 'changed');
    await this.#expect(await apply(plan), 'changed');
  }

  async checkDrift(): Promise<void> {
    const { runs, services } = this.#controller;
    const caller = { operator: 'schedule', access: 'operate', signal: new AbortController().signal } as const;
    await this.#expect(await runs.launch(await createDriftCheck(services, SITE, caller)), 'ok');
  }

  close(): Promise<void> {
    return this.#controller.close();
  }

  async #expect(run: RunId, outcome: string): Promise<void> {
    const { runs, database } = this.#controller;
    let last: unknown;
    for await (last of (await runs.logOf(run)).events(0, true, new AbortController().signal));
    if ((await findRun(database, run))?.outcome !== outcome)
      throw new Error(`Run ${run} ended with ${JSON.stringify(last)}`);
  }
}

function enrolment(host: HostName, index: number) {
  const identity = { id: host as string as HostId, serial: host, notAfter: 0, sealingKey: makeSealingKeys().publicKey };
  const facts = { hostname: host, cpu: { unknown: 'x' }, mem: { unknown: 'x' }, net: { unknown: 'x' }, mounts: [] };
  return [
    enrolHost(host, {}, identity),
    recordHostAddress(host, `10.0.${index >> 8}.${index & 255}`),
    putFacts(host, hashOf(host), facts as unknown as Facts),
  ] as const;
}
