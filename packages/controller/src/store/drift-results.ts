import type { InstanceId } from '@rolecall/protocol';
import { type AppliedState, appliedState } from './applied-state.ts';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';
import { type PartialWrite, partialWrites } from './partial-writes.ts';

/** The result of an instance's last drift check. Times are in epoch milliseconds. */
export interface DriftResult {
  readonly instance: InstanceId;
  readonly checked: number;
  /** The first of the consecutive checks that found drift. Null if there is none. */
  readonly since: number | null;
  /** `ACTION KIND KEY` of each resource that differs. */
  readonly changes: readonly string[];
  /** The error that kept the instance from being checked completely. */
  readonly problem: string | null;
  readonly offline: boolean;
  /** The findings that were last announced, as JSON. */
  readonly notified: string | null;
}

export type DriftFinding = Omit<DriftResult, 'since' | 'notified'>;

type Row = Omit<DriftResult, 'changes' | 'offline'> & { readonly changes: string; readonly offline: number };

const SELECT = 'SELECT instance, checked, since, changes, problem, offline, notified FROM drift_result WHERE site = ?';

const fromRow = (row: Row): DriftResult => ({
  ...row,
  changes: JSON.parse(row.changes) as string[],
  offline: row.offline === 1,
});

export function driftResult(database: Database, site: string, instance: InstanceId): DriftResult | undefined {
  const row = database.get<Row>(`${SELECT} AND instance = ?`, site, instance);
  return row && fromRow(row);
}

/** The applied state that an instance was checked against. */
export interface DriftBasis {
  readonly site: string;
  readonly applied: AppliedState | undefined;
  readonly writes: readonly PartialWrite[];
}

/** Returns true if no run has touched the instance since `basis` was taken. */
export const isCurrent = (database: Database, { site, applied, writes }: DriftBasis, instance: InstanceId): boolean =>
  JSON.stringify([appliedState(database, site, instance), partialWrites(database, site, instance)]) ===
  JSON.stringify([applied, writes]);

/**
 * Replaces the result of an instance, unless a run has touched it during the check. A check that could not finish keeps
 * the drift that earlier checks found.
 */
export const recordDrift = defineWrite((database: Database, basis: DriftBasis, finding: DriftFinding): void => {
  const { site } = basis;
  const { instance, checked, problem, offline } = finding;
  if (!isCurrent(database, basis, instance)) return;
  const before = driftResult(database, site, instance);
  if (before !== undefined && before.checked > checked) return;
  const changes = problem === null ? finding.changes : [...new Set([...(before?.changes ?? []), ...finding.changes])];
  database.run(
    `INSERT OR REPLACE INTO drift_result (site, instance, checked, since, changes, problem, offline, notified)
     VALUES (?, ?, ?, ?, ?, ?, ?, ?)`,
    ...[site, instance, checked, changes.length === 0 ? null : (before?.since ?? checked), JSON.stringify(changes)],
    ...[problem, Number(offline), before?.notified ?? null],
  );
});

export const recordNotified = defineWrite(
  (database: Database, site: string, instance: InstanceId, text: string | null): number =>
    database.run('UPDATE drift_result SET notified = ? WHERE site = ? AND instance = ?', text, site, instance),
);

export const clearDrift = (database: Database, site: string, instance: InstanceId): number =>
  database.run('DELETE FROM drift_result WHERE site = ? AND instance = ?', site, instance);
