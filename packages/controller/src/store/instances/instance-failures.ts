import type { HostName, InstanceId, RunId } from '@rolecall/protocol';
import { DEPLOYING_KINDS, type RunKind } from '@rolecall/protocol/run-kind';
import type { Reader } from '../core/reader.ts';
import { hostOfInstance, isIn, matchesGiven } from '../core/sql.ts';
import type { Tables } from '../tables/tables.ts';

export type FailureRow = Tables['instance_failure'];

/** Runs with the same work resolve each other's failures. */
export const workOf = (kind: RunKind): FailureRow['work'] => (DEPLOYING_KINDS.includes(kind) ? 'deploy' : kind);

/** A failure that no later run has resolved. */
export interface InstanceFailure {
  readonly site: string;
  readonly work: FailureRow['work'];
  /** An instance, a job (`USE.JOB@-`) or a whole recipe (`USE.RECIPE@HOST`). */
  readonly instance: InstanceId;
  /** `incomplete` if the run failed as a whole. The instance may still be healthy. */
  readonly outcome: FailureRow['outcome'];
  readonly run: RunId;
}

/** A revoked host can never be resolved, so its failures do not count. */
export const selectFailures = (reader: Reader) =>
  reader.query
    .selectFrom('instance_failure')
    .where(
      hostOfInstance(reader),
      'not in',
      reader.query.selectFrom('host').select('name').where('revoked', 'is not', null),
    );

export function instanceFailures(
  reader: Reader,
  { site, hosts }: { readonly site?: string; readonly hosts?: readonly HostName[] } = {},
): Promise<readonly InstanceFailure[]> {
  return selectFailures(reader)
    .select(['site', 'work', 'instance', 'outcome', 'run'])
    .where(matchesGiven({ site }))
    .$if(hosts !== undefined, (select) => select.where(isIn(reader, hostOfInstance(reader), hosts ?? [])))
    .orderBy('last_at')
    .orderBy('instance')
    .execute();
}

/** Whether the instance itself failed, rather than being offline or part of a failed run. */
export const isBroken = ({ outcome }: Pick<InstanceFailure, 'outcome'>): boolean =>
  outcome === 'failed' || outcome === 'unknown';

/** The failures that one run left. Times are in epoch milliseconds. */
export interface UnresolvedRun extends Pick<InstanceFailure, 'site' | 'work' | 'run'> {
  readonly instances: number;
  /** The ends of the first and the last run in which these instances have failed since they last succeeded. */
  readonly firstAt: number;
  readonly lastAt: number;
}

/** Returns the runs whose failures have not been resolved, newest first. */
export const unresolvedRuns = (reader: Reader): Promise<readonly UnresolvedRun[]> =>
  selectFailures(reader)
    .select(({ fn }) => [
      ...(['site', 'work', 'run'] as const),
      fn.countAll<number>().as('instances'),
      fn.min('first_at').as('firstAt'),
      fn.max('last_at').as('lastAt'),
    ])
    .groupBy(['site', 'work', 'run'])
    .orderBy('lastAt', 'desc')
    .orderBy('run', 'desc')
    .execute();
