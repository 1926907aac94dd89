import type { Fault, HostName, MadeChange } from '@rolecall/protocol';
import type { Reader } from '../core/reader.ts';
import { isInSpan, type Span } from '../hosts/connection-events.ts';
import { selectChanges } from './changes.ts';

/** A change that an apply made on one host, with the time it finished on that host. */
export interface HostAppliedChange
  extends Pick<MadeChange, 'run' | 'site' | 'operator' | 'of' | 'change' | 'corrects' | 'outcome'> {
  readonly at: number;
  readonly durationMs: number;
  readonly fault?: Fault;
}

/** Returns the changes made on a host within a time span, newest first. */
export async function changesOn(reader: Reader, host: HostName, span: Span): Promise<readonly HostAppliedChange[]> {
  const rows = await selectChanges(reader)
    .innerJoin('changed_host', 'change', 'made.id')
    .select(['at', 'duration as durationMs', 'fault'])
    .where('host', '=', host)
    .where(isInSpan('at', span))
    .orderBy('at', 'desc')
    .orderBy('change', 'desc')
    .limit(span.most)
    .execute();
  return rows.map(({ corrects, fault, body, ...row }) => ({
    ...row,
    corrects: corrects === 1,
    change: JSON.parse(body) as HostAppliedChange['change'],
    ...(fault === null ? {} : { fault: JSON.parse(fault) as Fault }),
  }));
}
