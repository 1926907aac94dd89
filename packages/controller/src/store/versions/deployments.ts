import type { InstanceId, RunId, Sha256 } from '@rolecall/protocol';
import type { NotNull } from 'kysely';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { inChunks, isIn } from '../core/sql.ts';
import { defineStatement, pluck } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';
import { defineBulkWrite, defineWrite } from '../core/write.ts';
import { instanceKey } from '../instances/instance-rows.ts';
import type { Tables } from '../tables/tables.ts';
import type { Desired } from './site-versions.ts';

/** A run that applies or removes instances. Backups, runbooks and patches are not deployments. */
export interface Deployment {
  readonly run: RunId;
  readonly site: string;
  readonly term: number;
  /** Null if it destroys the site, or undoes a run. */
  readonly version: number | null;
  readonly bundle: Sha256;
  /** The apply whose operator, parameters and limits the bundle has. Repairs and recipes reuse an earlier one. */
  readonly sourceRun: RunId;
  readonly desiredBefore: Desired;
  readonly undoes: RunId | null;
}

const asDeployment = ({ source_run, desired_before, ...row }: Tables['deployment']): Deployment => ({
  ...row,
  sourceRun: source_run,
  desiredBefore: JSON.parse(desired_before),
});

const deploymentRows = defineLookup(
  (reader, runs) =>
    reader.query
      .selectFrom('deployment')
      .selectAll()
      .where(isIn(reader, 'run', runs)),
  ({ run }) => run,
);

export const findDeployment = async (reader: Reader, run: RunId | null | undefined): Promise<Deployment | undefined> =>
  run == null ? undefined : (await deploymentRows(reader, run)).map(asDeployment)[0];

const selectOfSite = ({ query }: Reader, site: string) =>
  query.selectFrom('deployment').selectAll().where('site', '=', site).orderBy('term', 'desc');

/** Returns a site's deployments, newest first. */
export const deploymentsOf = async (reader: Reader, site: string): Promise<readonly Deployment[]> =>
  (await selectOfSite(reader, site).execute()).map(asDeployment);

/** Returns the last rollback that has started to undo a run. */
export const rollbackOf = async (reader: Reader, site: string, run: RunId): Promise<RunId | undefined> =>
  (await selectOfSite(reader, site).where('undoes', '=', run).limit(1).executeTakeFirst())?.run;

export const addDeployment = defineStatement(
  ({ query }: Transaction, { sourceRun, desiredBefore, ...row }: Deployment) =>
    query
      .insertInto('deployment')
      .values({ ...row, source_run: sourceRun, desired_before: JSON.stringify(desiredBefore) }),
);

/** An instance's state before a deployment, which a rollback restores. The fields are null for a new instance. */
export interface InstanceBefore {
  readonly instance: InstanceId;
  readonly deployment: RunId | null;
  readonly catalog: Sha256 | null;
  /** Its previous version at that time. */
  readonly previous?: number | null;
}

type ChangeState = Tables['instance_change']['state'];

export const saveInstancesBefore = defineWrite(
  async ({ query }: Transaction, run: RunId, instances: readonly InstanceBefore[]): Promise<void> => {
    const rows = instances.map(({ instance, deployment, catalog, previous = null }) => ({
      run,
      instance,
      deployment_before: deployment,
      catalog_before: catalog,
      previous_before: previous,
      state: 'unchanged' as const,
    }));
    await inChunks(rows, (chunk) =>
      query
        .insertInto('instance_change')
        .values(chunk)
        .onConflict((conflict) => conflict.doNothing()),
    );
  },
);

export async function instancesBefore(
  { query }: Reader,
  run: RunId,
): Promise<ReadonlyMap<InstanceId, InstanceBefore & { readonly state: ChangeState }>> {
  const rows = await query
    .selectFrom('instance_change')
    .select([
      'instance',
      'deployment_before as deployment',
      'catalog_before as catalog',
      'previous_before as previous',
      'state',
    ])
    .where('run', '=', run)
    .orderBy('instance')
    .execute();
  return new Map(rows.map((row) => [row.instance, row]));
}

/** Returns the deployments to which a rollback of `run` would return. */
export const deploymentsBefore = ({ query }: Reader, run: RunId): Promise<readonly RunId[]> =>
  pluck(
    'run',
    query
      .selectFrom('instance_change')
      .select('deployment_before as run')
      .distinct()
      .where('instance_change.run', '=', run)
      .where('deployment_before', 'is not', null)
      .$narrowType<{ run: NotNull }>(),
  );

const defineTransition = (from: ChangeState, to: ChangeState) =>
  defineBulkWrite(
    { key: (_run: RunId, instance: InstanceId) => instanceKey(instance), repeats: true },
    async (transaction, calls) => {
      for (const [run, ofRun] of Map.groupBy(calls, ([id]) => id)) {
        const instances = ofRun.map(([, instance]) => instance);
        await transaction.query
          .updateTable('instance_change')
          .set({ state: to })
          .where(({ and }) => and({ run, state: from }))
          .where(isIn(transaction, 'instance', instances))
          .execute();
      }
    },
  );

/** Records that a run has changed an instance, so that it must be rolled back before any earlier run. */
export const markChanged = defineTransition('unchanged', 'changed');
export const markUndone = defineTransition('changed', 'undone');
/** Records that the rollback of a change was rolled back in turn. */
export const markRedone = defineTransition('undone', 'changed');

/** Returns the instances with a change after `term` that has not been undone, and the last such run of each. */
export async function changesAfter(
  { query }: Reader,
  { site, term }: Pick<Deployment, 'site' | 'term'>,
): Promise<ReadonlyMap<InstanceId, RunId>> {
  const rows = await query
    .selectFrom('deployment')
    .innerJoin('instance_change', 'instance_change.run', 'deployment.run')
    .select(['instance', 'deployment.run'])
    .where('site', '=', site)
    .where('term', '>', term)
    .where('state', '=', 'changed')
    .orderBy('term')
    .orderBy('instance')
    .execute();
  return new Map(rows.map(({ instance, run }) => [instance, run]));
}
