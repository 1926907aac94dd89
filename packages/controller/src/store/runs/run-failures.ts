import { type InstanceId, type Outcome, type RunEventOf, recipeHolder } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { kindOf } from '@rolecall/protocol/run-kind';
import { hasFailed, succeeded } from '@rolecall/protocol/run-result';
import type { Reader } from '../core/reader.ts';
import { inChunks, isIn, overwrite } from '../core/sql.ts';
import type { Transaction } from '../core/transaction.ts';
import { type FailureRow, isBroken, workOf } from '../instances/instance-failures.ts';
import { graphNodes, instanceOutcomes } from './run-event-queries.ts';

/** A finished run that was not a plan. `at` is its end, in epoch milliseconds. */
export interface RunEnd {
  readonly created: RunEventOf<'created'>;
  readonly finished: RunEventOf<'finished'>;
  readonly at: number;
}

type Outcomes = ReadonlyMap<InstanceId, Outcome>;
type Failure = Pick<FailureRow, 'instance' | 'outcome'>;

/** Stands for the instances of a run that failed before it had any. */
const WHOLE_SITE = '*@-' as InstanceId;
/** A recipe may never run again. After this long, an operator's apply of its whole site dismisses its failure. */
const RECIPE_FAILURE_MS = 86_400_000;

/** Deletes the failures that a run has resolved, and records its own. */
export async function settleFailures(transaction: Transaction, end: RunEnd): Promise<void> {
  const { query } = transaction;
  const { site, run } = end.created;
  const before = await query.selectFrom('instance_failure').selectAll().where('site', '=', site).execute();
  if (before.length === 0 && !hasFailed(end.finished.outcome)) return;
  const outcomes = await outcomesIn(transaction, end);
  const resolved = before.filter((failure) => isResolved(failure, end, outcomes));
  for (const [work, rows] of Map.groupBy(resolved, (failure) => failure.work)) {
    const instances = rows.map(({ instance }) => instance);
    const ofWork = query.deleteFrom('instance_failure').where(({ and }) => and({ site, work }));
    await ofWork.where(isIn(transaction, 'instance', instances)).execute();
  }
  const work = workOf(kindOf(end.created));
  const remaining = before.filter((failure) => failure.work === work && !isResolved(failure, end, outcomes));
  const broken = new Map(remaining.filter(isBroken).map((failure) => [failure.instance, failure]));
  const rows = (await failuresIn(transaction, end, outcomes)).map((failure) => ({
    ...{ site, work, run, first_at: end.at, ...failure },
    // An instance stays broken if a later run does not get to it.
    ...(!isBroken(failure) && broken.get(failure.instance)),
    last_at: end.at,
  }));
  await inChunks(rows, (chunk) =>
    query
      .insertInto('instance_failure')
      .values(chunk)
      .onConflict(overwrite(['site', 'work', 'instance'], ['outcome', 'run', 'last_at'])),
  );
}

/** Once a renamed instance has succeeded, its previous names count as removed. */
async function outcomesIn(reader: Reader, { created: { run } }: RunEnd): Promise<Outcomes> {
  const outcomes = await instanceOutcomes(reader, run);
  const renamed = (await graphNodes(reader, run)).flatMap(({ instance, formerly = [] }) =>
    succeeded(outcomes.get(instance)) ? formerly : [],
  );
  return new Map([...renamed.map((name) => [name, 'removed'] as const), ...outcomes]);
}

function isResolved(failure: FailureRow, { created, finished, at }: RunEnd, outcomes: Outcomes): boolean {
  const { intent } = created;
  const [work, outcome] = [workOf(kindOf(created)), outcomes.get(failure.instance)];
  if (outcome === 'removed') return true;
  if (intent.is === 'recipe')
    return failure.instance === recipeHolder(intent) && failure.work === work && succeeded(finished.outcome);
  const coversSite = succeeded(finished.outcome) && isUnlimited(created);
  if (work !== 'deploy') return failure.work === work && succeeded(outcome);
  if (!['deploy', 'repair', 'rotation'].includes(failure.work))
    return coversSite && created.cause === undefined && at - failure.last_at > RECIPE_FAILURE_MS;
  return succeeded(outcome) || coversSite || (succeeded(finished.outcome) && isUndone(failure, created));
}

const isUnlimited = ({ intent, limit, tags, skipTags }: RunEnd['created']): boolean =>
  intent.is !== 'undo' && limit == null && !tags?.length && !skipTags?.length;

/** A rollback omits the instances that its run did not change. They are as they were, unless they had failed before. */
function isUndone({ run, instance, first_at, last_at }: FailureRow, { intent }: RunEnd['created']): boolean {
  if (intent.is !== 'undo' || intent.run !== run || first_at !== last_at) return false;
  return intent.uses?.includes(partsOfInstance(instance).use) ?? true;
}

async function failuresIn(reader: Reader, { created, finished }: RunEnd, outcomes: Outcomes): Promise<Failure[]> {
  const { intent, plan, run } = created;
  if (!hasFailed(finished.outcome)) return [];
  if (intent.is === 'recipe') return [{ instance: recipeHolder(intent), outcome: 'incomplete' }];
  const failures = [...outcomes].flatMap(([instance, outcome]) => (hasFailed(outcome) ? [{ instance, outcome }] : []));
  if (failures.length > 0) return failures;
  // No instance is to blame, so all the work that is not known to be done has to succeed.
  const all = [...new Set((await graphNodes(reader, plan ?? run)).map(({ instance }) => instance))];
  const unfinished = all.filter((instance) => !succeeded(outcomes.get(instance)));
  const instances = [unfinished, all].find(({ length }) => length > 0) ?? [WHOLE_SITE];
  return instances.map((instance) => ({ instance, outcome: 'incomplete' }));
}
