import type { RunEventOf, RunId } from '@rolecall/protocol';
import type { Database } from '../../store/core/database.ts';
import { eventsOfKind } from '../../store/runs/run-event-queries.ts';
import { createdOf } from '../../store/runs/runs.ts';
import { findDeployment } from '../../store/versions/deployments.ts';
import { cached } from '../cached.ts';
import type { SourceApply } from './site-version.ts';

/** The inputs needed to evaluate a site as a deployment applied it. */
export interface PastApply {
  readonly created: RunEventOf<'created'>;
  readonly decided: readonly RunEventOf<'decided'>[];
  readonly source: SourceApply;
}

/** Loads deployments, each only once. */
export class PastApplies {
  readonly #database: Database;
  readonly #runs = new Map<RunId, Promise<PastApply | undefined>>();

  constructor(database: Database) {
    this.#database = database;
  }

  async get(run: RunId | null | undefined): Promise<PastApply | undefined> {
    return run == null ? undefined : cached(this.#runs, run, () => readApply(this.#database, run));
  }
}

async function readApply(database: Database, run: RunId): Promise<PastApply | undefined> {
  const [created, deployment] = await Promise.all([createdOf(database, run), findDeployment(database, run)]);
  const source = deployment && (await createdOf(database, deployment.sourceRun));
  return created && source && { created, source, decided: await eventsOfKind(database, run, 'decided') };
}
