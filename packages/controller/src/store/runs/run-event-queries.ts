import { type InstanceId, Outcome, type RunEvent, type RunEventOf, type RunId } from '@rolecall/protocol';
import { type RawBuilder, sql } from 'kysely';
import type { Reader } from '../core/reader.ts';
import { isIn, jsonText } from '../core/sql.ts';
import { pluck } from '../core/statements.ts';

/** Selects from runs, each with its `created` event as `body`. The cross join makes SQLite start with the runs. */
export const runsWithCreated = ({ query }: Reader) =>
  query.selectFrom('run').crossJoin('run_event').whereRef('run_event.run', '=', 'run.id').where('seq', '=', 1);

const EVENT_PREFIX = '{"event":"';

const bodyStart = (length: number): RawBuilder<string> => sql`substr(body, 1, ${sql.lit(length)})`;

/** Selects from a run's events of some kinds, in order. Most bodies start with their kind, and can be skipped without parsing. */
export const eventsOfKinds = (reader: Reader, run: RunId, kinds: readonly RunEvent['event'][]) =>
  reader.query
    .selectFrom('run_event')
    .where('run', '=', run)
    .where((eb) =>
      eb.or([
        eb(bodyStart(EVENT_PREFIX.length), '!=', EVENT_PREFIX),
        ...kinds.map((kind) => eb(bodyStart(EVENT_PREFIX.length + kind.length), '=', EVENT_PREFIX + kind)),
      ]),
    )
    .where(isIn(reader, jsonText(reader, 'body', 'event'), kinds))
    .orderBy('seq');

export const eventsOfKind = async <Kind extends RunEvent['event']>(
  reader: Reader,
  run: RunId,
  kind: Kind,
): Promise<readonly RunEventOf<Kind>[]> =>
  (await pluck('body', eventsOfKinds(reader, run, [kind]).select('body'))).map((body) => JSON.parse(body));

export const graphNodes = async (reader: Reader, run: RunId): Promise<RunEventOf<'graph'>['instances']> =>
  (await eventsOfKind(reader, run, 'graph')).flatMap(({ instances }) => instances);

type InstanceOutcome = Pick<RunEventOf<'ended'>, 'instance' | 'outcome'>;

export function instancesEndedAs(
  reader: Reader,
  run: RunId,
  outcomes: readonly InstanceOutcome['outcome'][],
): Promise<readonly InstanceOutcome[]> {
  const outcome = jsonText<InstanceOutcome['outcome']>(reader, 'body', 'outcome');
  return eventsOfKinds(reader, run, ['ended'])
    .select([jsonText<InstanceId>(reader, 'body', 'instance').as('instance'), outcome.as('outcome')])
    .where(isIn(reader, outcome, outcomes))
    .execute();
}

/** Returns the last outcome of each instance that has ended. */
export const instanceOutcomes = async (reader: Reader, run: RunId): Promise<ReadonlyMap<InstanceId, Outcome>> =>
  new Map((await instancesEndedAs(reader, run, Outcome.options)).map(({ instance, outcome }) => [instance, outcome]));
