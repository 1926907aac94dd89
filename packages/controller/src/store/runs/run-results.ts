import type { RunEventOf, RunId, RunWarning } from '@rolecall/protocol';
import { foldNames } from '@rolecall/protocol/fold-names';
import { titleOf } from '@rolecall/protocol/id-parts';
import { describeRunWarning, needsAttention } from '@rolecall/protocol/run-diagnostics';
import { kindOf, type RunKind } from '@rolecall/protocol/run-kind';
import { hasFailed, succeeded, warningsOf, warningText } from '@rolecall/protocol/run-result';
import { emptyRun, follow } from '@rolecall/protocol/run-view';
import type { Reader } from '../core/reader.ts';
import type { Transaction } from '../core/transaction.ts';
import { applyWrite } from '../core/write.ts';
import { Records } from '../records.ts';
import { releaseRun } from './locks.ts';
import { recordRecipeSuccess } from './recipe-runs.ts';
import { eventsOfKinds, instanceOutcomes } from './run-event-queries.ts';
import { type RunEnd, settleFailures } from './run-failures.ts';

/** Keeps the `finished` event small. Longer lists are read from the run's other events. */
const MAX_WARNINGS_LENGTH = 256 * 1024;
const MAX_WARNINGS_IN_NOTICE = 20;
const MAX_LINE_LENGTH = 1_000;

/** Marks the warnings about side effects. A notice lists them first. */
export const UNANNOUNCED = 'which the plan did not announce';

export interface RunFailedNotice {
  readonly event: 'run-failed';
  readonly site: string;
  readonly run: string;
  readonly kind: RunKind;
  readonly outcome: string;
  readonly why?: string;
  readonly warnings?: readonly string[];
}

export interface RunWaitingNotice extends Pick<RunFailedNotice, 'site' | 'run'> {
  readonly event: 'run-waiting';
  readonly why: string;
}

/** Notices without a destination yet. The destinations are not always known, for example when a backup is restored. */
export const unaddressedNotices = new Records<{
  readonly name: string;
  readonly notice: RunFailedNotice | RunWaitingNotice;
}>('unaddressed-notice');

/** Stores a run's last event, outcome, failures and notice. Every run ends here, in the transaction that appends the event. */
export async function storeResult(transaction: Transaction, end: RunEnd, seq: number): Promise<void> {
  const { query } = transaction;
  const { created, finished, at } = end;
  const { run } = created;
  const warnings = await collectWarnings(transaction, run);
  const fits = warnings.length > 0 && JSON.stringify(warnings).length <= MAX_WARNINGS_LENGTH;
  const body = JSON.stringify({ ...finished, ...(fits && { warnings }) } satisfies RunEventOf<'finished'>);
  await query.insertInto('run_event').values({ run, seq, at, body }).execute();
  await applyWrite(transaction, releaseRun(run));
  await query.updateTable('run').set({ finished: at, outcome: finished.outcome }).where('id', '=', run).execute();
  if (created.mode === 'plan') return;
  if (succeeded(finished.outcome)) await recordRecipeSuccess(transaction, created);
  // The controller cannot tell which later playbook resolves a failed one.
  if (created.intent.is !== 'ansible') await settleFailures(transaction, end);
  await queueNotice(transaction, end, warnings);
}

/** Most runs have many events and no warnings, so the database skips the events that cannot have one. */
async function collectWarnings(reader: Reader, run: RunId): Promise<RunWarning[]> {
  const candidates = await reader.query
    .selectFrom('run_event')
    .select(['seq', 'at', 'body'])
    .where('run', '=', run)
    .where((eb) =>
      eb.or([
        eb('body', 'like', '%"warnings":[{%'),
        eb('body', 'like', '%"event":"noted"%'),
        eb('body', 'like', '%"holds":true%').and('body', 'not like', '%"why":""%'),
        eb('body', 'like', '%"event":"reported"%').and('body', 'like', '%"reason":%'),
      ]),
    )
    .orderBy('seq')
    .execute();
  if (candidates.length === 0) return [];
  const placements = await eventsOfKinds(reader, run, ['graph', 'begun']).select(['seq', 'at', 'body']).execute();
  const events = [...placements, ...candidates].map((row) => ({ ...row, body: JSON.parse(row.body) }));
  return warningsOf(events.reduce(follow, emptyRun()));
}

/** A warning may quote the URL of a private repository, whose user name, path or query can hold a token. */
const withOriginsOnly = (text: string): string => text.replace(/:\/\/(?:[^\s/]*@)?([^\s/?]*)\S*/g, '://$1');

/** Queues a notice if the run has failed. A host's error may quote its files, so only its name is sent. */
export async function queueNotice(
  transaction: Transaction,
  { created, finished: { outcome, fault } }: RunEnd,
  warnings: readonly RunWarning[] = [],
): Promise<void> {
  if (!hasFailed(outcome)) return;
  const { site, run } = created;
  const failed = [...(await instanceOutcomes(transaction, run))].filter(([, ended]) => hasFailed(ended));
  const why =
    failed.length > 0 ? `${foldNames(failed.map(([instance]) => titleOf(instance)))} did not succeed` : fault?.message;
  const lines = warnings
    .filter((warning) => needsAttention(describeRunWarning(warning, created.acceptWarnings)))
    .toSorted((a, b) => Number(b.sentence.includes(UNANNOUNCED)) - Number(a.sentence.includes(UNANNOUNCED)))
    .slice(0, MAX_WARNINGS_IN_NOTICE)
    .map((warning) => withOriginsOnly(warningText(warning)).slice(0, MAX_LINE_LENGTH));
  const details = { ...(why && { why: why.slice(0, MAX_LINE_LENGTH) }), ...(lines.length > 0 && { warnings: lines }) };
  const notice = { event: 'run-failed', site, run, kind: kindOf(created), outcome, ...details } as const;
  await applyWrite(transaction, unaddressedNotices.put({ name: run, notice }));
}
