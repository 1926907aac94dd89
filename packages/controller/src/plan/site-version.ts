import type { RunEventOf } from '@rolecall/protocol';
import { runsCode } from '@rolecall/protocol/grant-rights';
import { reachOf } from '../auth/operators/reach.ts';
import type { Reach } from '../query/reach.ts';
import { applyOfBundle } from '../store/applied-state.ts';
import type { Database } from '../store/database.ts';
import { createdOf } from '../store/runs.ts';

/** A version of a site: the first event of the apply that introduced it, with its bundle, parameters and operator. */
export type SiteVersion = RunEventOf<'created'>;

/** Returns the version that a run applies. A drift repair, or a recipe that reuses a bundle, keeps the original. */
export async function versionOf(database: Database, created: RunEventOf<'created'>): Promise<SiteVersion> {
  const { intent, site, bundle, term, repeats } = created;
  const run = intent.is === 'recipe' ? await applyOfBundle(database, site, bundle, term) : repeats;
  const original = run && (await createdOf(database, run));
  return original === undefined ? created : await versionOf(database, original);
}

/**
 * If an apply was not approved although its operator needs approval on some hosts, returns the expressions that select
 * the remaining hosts. Returns undefined for any other run.
 */
export function approvalFreeOf({ operator, needsApproval, approvedBy, scopes }: SiteVersion): string[] | undefined {
  if (needsApproval !== true || approvedBy !== undefined) return undefined;
  const free = scopes?.findLast((scope) => scope.operator === operator)?.grants.filter(runsCode);
  return free?.every(({ where }) => where !== undefined) ? free.flatMap(({ where }) => where ?? []) : undefined;
}

/**
 * Returns the expressions that limited a run. If another operator re-created the plan, they are stored in its scopes.
 */
export const withinOf = (version: SiteVersion): readonly string[] | undefined =>
  approvalFreeOf(version) ?? version.scopes?.find((scope) => scope.within !== undefined)?.within ?? version.within;

/** Returns the hosts to which the operator of a run was limited, or undefined if there was no limit. */
export function reachOfVersion(database: Database, version: SiteVersion): Reach | undefined {
  const grants = withinOf(version)?.map((where) => ({ access: 'operate' as const, where }));
  return grants && reachOf(database, version.operator, 'runs.start', grants);
}

/** Returns a predicate for the additional hosts on which the version may run, or undefined if it may run anywhere. */
export function scopeOf(database: Database, version: SiteVersion): ((host: string) => boolean) | undefined {
  const { approvedBy, needsApproval, limit } = version;
  // An approval covers only the hosts of the plan that the approver saw.
  if (approvedBy === undefined ? needsApproval === true : limit !== null) return () => false;
  return reachOfVersion(database, version)?.has;
}
