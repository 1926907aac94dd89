import type { RunEventOf } from '@rolecall/protocol';
import { runsCode } from '@rolecall/protocol/grant-rights';
import { reachOf } from '../../auth/operators/reach.ts';
import type { Reach } from '../../query/reach.ts';
import type { Database } from '../../store/core/database.ts';

/** The first event of the apply that brought a version to a host, with its bundle, parameters, operator and limits. */
export type SourceApply = RunEventOf<'created'>;

/**
 * If an apply was not approved although its operator needs approval on some hosts, returns the expressions that select
 * the remaining hosts. Returns undefined for any other run.
 */
export function approvalFreeOf({ operator, needsApproval, approvedBy, scopes }: SourceApply): string[] | undefined {
  if (needsApproval !== true || approvedBy !== undefined) return undefined;
  const free = scopes?.findLast((scope) => scope.operator === operator)?.grants.filter(runsCode);
  return free?.every(({ where }) => where !== undefined) ? free.flatMap(({ where }) => where ?? []) : undefined;
}

/**
 * Returns the expressions that limited a run. If another operator re-created the plan, they are stored in its scopes.
 */
export const withinOf = (version: SourceApply): readonly string[] | undefined =>
  approvalFreeOf(version) ?? version.scopes?.find((scope) => scope.within !== undefined)?.within ?? version.within;

/** Returns the hosts to which the operator of a run was limited, or undefined if there was no limit. */
export function reachOfVersion(database: Database, version: SourceApply): Reach | undefined {
  const grants = withinOf(version)?.map((where) => ({ access: 'operate' as const, where }));
  return grants && reachOf(database, version.operator, 'runs.start', grants);
}

/** Returns a predicate for the additional hosts on which the version may run, or undefined if it may run anywhere. */
export function scopeOf(database: Database, version: SourceApply): ((host: string) => boolean) | undefined {
  const { approvedBy, needsApproval, limit } = version;
  // An approval covers only the hosts of the plan that the approver saw.
  if (approvedBy === undefined ? needsApproval === true : limit !== null) return () => false;
  return reachOfVersion(database, version)?.has;
}
