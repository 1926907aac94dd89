import type { Drift, InstanceId, Warning } from '@rolecall/protocol';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { hostOfInstance, inChunks, isIn, overwrite } from '../core/sql.ts';
import { pluck } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';
import { defineBulkWrite } from '../core/write.ts';
import { instanceKey } from '../instances/instance-rows.ts';
import { type PartialWrite, partialWrites } from '../instances/partial-writes.ts';
import type { Tables } from '../tables/tables.ts';
import { type AppliedState, appliedState } from './applied-state.ts';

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
  readonly edit?: Drift['edit'];
  readonly warnings?: readonly Warning[];
  /** The findings that were last announced, as JSON. */
  readonly notified: string | null;
}

export type DriftFinding = Omit<DriftResult, 'since' | 'notified'>;

type Row = Tables['drift_result'];

const driftRows = defineLookup(
  (reader, instances, site) =>
    reader.query
      .selectFrom('drift_result')
      .selectAll()
      .where('site', '=', site)
      .where(isIn(reader, 'instance', instances)),
  ({ instance }) => instance,
);

const fromRow = ({ site: _, edit, warnings, ...row }: Row): DriftResult => ({
  ...row,
  changes: JSON.parse(row.changes) as string[],
  offline: row.offline === 1,
  ...(warnings !== null && { warnings: JSON.parse(warnings) as Warning[] }),
  ...(edit !== null && { edit: JSON.parse(edit) as Drift['edit'] }),
});

export async function driftResult(
  reader: Reader,
  site: string,
  instance: InstanceId,
): Promise<DriftResult | undefined> {
  const [row] = await driftRows(reader, instance, site);
  return row && fromRow(row);
}

/** Returns a text that changes with each drift result of a site. The check after an edit belongs to no run. */
export async function driftCacheKey({ query }: Reader, site: string): Promise<string> {
  const row = await query
    .selectFrom('drift_result')
    .select(({ fn }) => [
      fn.max('checked').as('last'),
      fn.count('since').as('drifted'),
      fn.count('problem').as('unknown'),
    ])
    .where('site', '=', site)
    .executeTakeFirst();
  return JSON.stringify(row);
}

/** The applied state that an instance was checked against. */
export interface DriftBasis {
  readonly site: string;
  readonly applied: AppliedState | undefined;
  readonly writes: readonly PartialWrite[];
}

/** Returns true if no run has touched the instance since `basis` was taken. */
export async function isCurrent(
  reader: Reader,
  { site, applied, writes }: DriftBasis,
  instance: InstanceId,
): Promise<boolean> {
  // In this order, because a run that succeeds between the two reads replaces its partial writes with an applied state.
  const current = [await partialWrites(reader, site, instance), await appliedState(reader, site, instance)];
  return JSON.stringify(current) === JSON.stringify([writes, applied]);
}

/**
 * Replaces the result of an instance, unless a run has touched it during the check. A check that could not finish keeps
 * the drift that earlier checks found.
 */
export const recordDrift = defineBulkWrite(
  { key: (_basis: DriftBasis, { instance }: DriftFinding) => instanceKey(instance) },
  async (transaction, calls) =>
    putRows(transaction, await Promise.all(calls.map((call) => rowAfterCheck(transaction, ...call)))),
);

async function rowAfterCheck(reader: Reader, basis: DriftBasis, finding: DriftFinding): Promise<Row | undefined> {
  const { site } = basis;
  const { instance, checked, problem, offline } = finding;
  if (!(await isCurrent(reader, basis, instance))) return undefined;
  const before = await driftResult(reader, site, instance);
  if (before !== undefined && before.checked > checked) return undefined;
  const changes = problem === null ? finding.changes : [...new Set([...(before?.changes ?? []), ...finding.changes])];
  // An edit that adds no drift must not replace the edit that caused it.
  const isNew = changes.some((change) => !before?.changes.includes(change));
  const edit = isNew ? finding.edit : before?.edit;
  const warnings = (problem === null || finding.warnings?.length ? finding : before)?.warnings ?? [];
  return {
    site,
    instance,
    checked,
    since: changes.length === 0 ? null : (before?.since ?? checked),
    changes: JSON.stringify(changes),
    problem,
    offline: Number(offline),
    edit: changes.length > 0 && edit !== undefined ? JSON.stringify(edit) : null,
    warnings: warnings.length === 0 ? null : JSON.stringify(warnings),
    notified: before?.notified ?? null,
  };
}

export const recordNotified = defineBulkWrite(
  { key: (_site: string, instance: InstanceId, _text: string | null) => instanceKey(instance) },
  async (transaction, calls) => {
    const rows = calls.map(async ([site, instance, notified]) => {
      const [row] = await driftRows(transaction, instance, site);
      return row && { ...row, notified };
    });
    await putRows(transaction, await Promise.all(rows));
  },
);

async function putRows({ query }: Transaction, rows: readonly (Row | undefined)[]): Promise<void> {
  await inChunks(
    rows.filter((row) => row !== undefined),
    (chunk) =>
      query
        .insertInto('drift_result')
        .values(chunk)
        .onConflict(
          overwrite(
            ['site', 'instance'],
            ['checked', 'since', 'changes', 'problem', 'offline', 'notified', 'edit', 'warnings'],
          ),
        ),
  );
}

export const driftedHosts = (reader: Reader, site: string): Promise<readonly string[]> =>
  pluck(
    'host',
    reader.query
      .selectFrom('drift_result')
      .select(hostOfInstance(reader).as('host'))
      .distinct()
      .where('site', '=', site)
      .where('changes', '<>', '[]'),
  );
