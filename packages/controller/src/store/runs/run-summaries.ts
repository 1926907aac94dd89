import type { InstanceId, RunId, StoredEvent } from '@rolecall/protocol';
import type { FaultCode } from '@rolecall/protocol/codes/errors';
import type { Reader } from '../core/reader.ts';
import { isIn, jsonText } from '../core/sql.ts';
import { numberFrom } from '../core/statements.ts';
import { eventsOfKinds } from './run-event-queries.ts';

export const countEvents = ({ query }: Reader, run: RunId): Promise<number> =>
  numberFrom(
    query
      .selectFrom('run_event')
      .select(({ fn }) => fn.max('seq').as('value'))
      .where('run', '=', run),
  );

/** Returns the events that concern the run as a whole. */
export async function controlEvents(reader: Reader, run: RunId): Promise<StoredEvent[]> {
  const events = eventsOfKinds(reader, run, ['created', 'paused', 'promoted', 'cancelling', 'finished']);
  return (await events.select(['seq', 'at', 'body']).execute()).map((row) => ({ ...row, body: JSON.parse(row.body) }));
}

interface InstanceResult {
  readonly instance: InstanceId;
  readonly outcome: string;
  readonly code: FaultCode | null;
  readonly message: string | null;
}

/** Returns the outcome and the error of each `planned` or `ended` event. */
export const instanceResults = (
  reader: Reader,
  run: RunId,
  kind: 'planned' | 'ended',
): Promise<readonly InstanceResult[]> =>
  eventsOfKinds(reader, run, [kind])
    .select([
      jsonText<InstanceId>(reader, 'body', 'instance').as('instance'),
      jsonText<string>(reader, 'body', 'outcome').as('outcome'),
      jsonText<FaultCode | null>(reader, 'body', 'fault', 'code').as('code'),
      jsonText(reader, 'body', 'fault', 'message').as('message'),
    ])
    .execute();

/** Counts each run's changes, grouped as in `changes.list`. */
export async function countChangesByRun(reader: Reader, runs: readonly RunId[]): Promise<ReadonlyMap<RunId, number>> {
  const groups = reader.query
    .selectFrom('made_change')
    .select(['run', 'node', 'resource', 'action', 'outcome', 'corrects'])
    .distinct()
    .where(isIn(reader, 'run', runs));
  const rows = await reader.query
    .selectFrom(groups.as('change'))
    .select(({ fn }) => ['run', fn.countAll<number>().as('count')])
    .groupBy('run')
    .execute();
  return new Map(rows.map(({ run, count }) => [run, count]));
}
