import type { HeldWork } from '@rolecall/protocol';
import { faultOf } from '../../fault.ts';
import { commit, type StoreWrite } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { heldWork } from '../../store/records.ts';
import { WindowClosed } from './calendars.ts';

const MAX_REASON_LENGTH = 2_000;

/** Identifies a piece of unattended work. `subject` is the name of its followed site, its secret, or its site and perhaps a host. */
export interface Work extends Pick<HeldWork, 'cause'> {
  readonly subject: string;
}

export const nameOfWork = ({ cause, subject }: Work): string => `${cause}/${subject}`;

/** A retry that fails for the same reason names another run. */
export const withoutRunIds = (text: string): string => text.replace(/\d{8}-\d{6}-\w+/g, '');

/** Returns the writes that record why work is held. `notice` is among them only if the reason is new. */
export async function holdWrites(
  database: Database,
  work: Work & Pick<HeldWork, 'site'>,
  error: unknown,
  notice: (why: string) => readonly StoreWrite[] = () => [],
): Promise<readonly StoreWrite[]> {
  const name = nameOfWork(work);
  const before = await heldWork.get(database, name);
  const why = faultOf(error).message.slice(0, MAX_REASON_LENGTH);
  const wait = error instanceof WindowClosed ? error.wait : undefined;
  const record = {
    name,
    site: work.site,
    cause: work.cause,
    why,
    since: before?.since ?? Date.now(),
    needsOperator: wait === undefined,
    wait,
  };
  if (JSON.stringify(before) === JSON.stringify(record)) return [];
  return [heldWork.put(record), ...(withoutRunIds(before?.why ?? '') === withoutRunIds(why) ? [] : notice(why))];
}

/** Records that work is no longer held. */
export async function release(database: Database, work: Work): Promise<void> {
  const name = nameOfWork(work);
  if ((await heldWork.get(database, name)) !== undefined) await commit(database, heldWork.drop(name));
}
