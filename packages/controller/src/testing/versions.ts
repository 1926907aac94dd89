import { join } from 'node:path';
import { bundleSite } from '@rolecall/compiler/bundle-site';
import type { Input, RunEventOf, RunId, SiteDrift } from '@rolecall/protocol';
import { reachOf } from '../auth/operators/reach.ts';
import { createDriftCheck } from '../run/applied/drift-check.ts';
import { driftOf } from '../run/drift/drift.ts';
import type { Limits } from '../run/prepare/within.ts';
import { appliedStates } from '../store/applied/applied-state.ts';
import { createdOf, finishOf } from '../store/runs/runs.ts';
import type { Bed } from './bed.ts';

type Request = Partial<Input<'runs.start'>>;

export interface Actor extends Limits {
  readonly operator: string;
}

export interface Finished extends RunEventOf<'finished'> {
  readonly run: RunId;
}

const ADMIN: Actor = { operator: 'ann' };

const DEFAULTS = {
  intent: { is: 'converge' },
  limit: null,
  plan: null,
  resumes: null,
  expects: null,
  simulate: false,
} as const;

/** Applies versions of the site `sites/versions.ts` on a test bed, and checks them for drift. */
export class Versions {
  readonly #bed: Bed;

  constructor(bed: Bed) {
    this.#bed = bed;
  }

  /** Stores the bundle of a version, and returns the request fields that name it. */
  async of(version: number, extra = 'none'): Promise<Pick<Input<'runs.start'>, 'bundle' | 'parameters'>> {
    const parameters = { version: `${version}`, extra };
    const bundled = await bundleSite(join(import.meta.dirname, 'sites/versions.ts'), parameters);
    if (!bundled.ok) throw new Error(JSON.stringify(bundled.findings));
    return { bundle: await this.#bed.controller.services.blobs.put(await bundled.content()), parameters };
  }

  /** Returns an operator who may only work on the hosts that the expression selects. */
  limitedTo(where: string): Actor {
    const reach = reachOf(this.#bed.controller.database, 'staging', 'runs.start', [{ access: 'operate', where }]);
    return { operator: 'staging', reach };
  }

  async plan(request: Request, actor = ADMIN): Promise<RunId> {
    const { runs, finished } = this.#bed.controller;
    const fullRequest = { mode: 'plan' as const, bundle: this.#bed.world.bundle, ...DEFAULTS, ...request };
    const plan = await runs.start(fullRequest, actor.operator, actor);
    await finished(plan);
    return plan;
  }

  async start(plan: RunId, actor = ADMIN): Promise<RunId> {
    const { database, runs } = this.#bed.controller;
    const { bundle } = (await createdOf(database, plan)) ?? this.#bed.world;
    return runs.start({ ...DEFAULTS, mode: 'apply', bundle, plan }, actor.operator, actor);
  }

  async finished(run: RunId): Promise<Finished> {
    await this.#bed.controller.finished(run);
    const finished = await finishOf(this.#bed.controller.database, run);
    if (finished === undefined) throw new Error(`run ${run} has no last event`);
    return { ...finished, run };
  }

  async apply(request: Request, actor = ADMIN): Promise<Finished> {
    return this.finished(await this.start(await this.plan(request, actor), actor));
  }

  rollback(run: RunId): Promise<Finished> {
    return this.apply({ intent: { is: 'undo', run } });
  }

  /** Runs a drift check, and returns the run. */
  async check(actor = ADMIN): Promise<RunId> {
    const { runs, services } = this.#bed.controller;
    const { run, fault } = await this.finished(await runs.launch(await createDriftCheck(services, 'shop', actor)));
    if (fault !== null) throw new Error(fault.message);
    return run;
  }

  /** Checks for drift if anything is applied, and returns the result. */
  async drift(): Promise<SiteDrift | undefined> {
    const { database } = this.#bed.controller;
    if ((await driftOf(database)).length > 0) await this.check();
    return (await driftOf(database))[0];
  }

  /** Returns `VERSION by OPERATOR` for each instance, as the controller has recorded it. */
  async recorded(): Promise<Readonly<Record<string, string>>> {
    const { database } = this.#bed.controller;
    const entries = await Promise.all(
      (await appliedStates(database, 'shop')).map(async ({ instance, sourceRun }) => {
        const version = sourceRun === null ? undefined : await createdOf(database, sourceRun);
        return [instance, `${version?.parameters?.version} by ${version?.operator}`];
      }),
    );
    return Object.fromEntries(entries);
  }
}

/** Returns `USE@HOST ACTION KIND KEY` for each resource that has drifted, sorted. */
export const driftLines = (drift: SiteDrift | undefined): readonly string[] =>
  (drift?.drifted ?? [])
    .flatMap(({ use, host, changes }) => changes.map((change) => `${use}@${host} ${change}`))
    .sort();
