import type { HostName, Report } from '@rolecall/protocol';
import type { HubListener } from '../../contract/hub.ts';
import { commit } from '../../store/commit.ts';
import type { Database } from '../../store/database.ts';
import { markOf, setMark } from '../../store/report-marks.ts';
import { CLOSE } from './close-code.ts';
import type { Link } from './link.ts';
import { ownerOfReport } from './owner.ts';
import { Refusal } from './refusal.ts';

/**
 * Stores a report and its effects, ignoring duplicates. Runs inside the intake's transaction, so it is atomic.
 * @throws Refusal on a sequence gap, or if the work belongs to another host
 */
export function storeReport(
  database: Database,
  listeners: ReadonlySet<HubListener>,
  link: Link,
  { seq, body }: { readonly seq: number; readonly body: Report },
): void {
  const mark = markOf(database, link.host);
  if (mark === undefined || link.epoch === undefined || mark.epoch !== link.epoch)
    throw new Refusal(CLOSE.gap, 'the report belongs to an abandoned journal');
  if (seq <= mark.seq) return;
  if (seq > mark.seq + 1) throw new Refusal(CLOSE.gap, `expected report ${mark.seq + 1}, got ${seq}`);
  refuseForeign(link.host, ownerOfReport(database, body));
  commit(database, setMark(link.host, { epoch: link.epoch, seq }));
  for (const listener of listeners) listener.report(link.host, body);
}

export function refuseForeign(host: HostName, owner: HostName | undefined): void {
  if (owner === undefined || owner === host) return;
  throw new Refusal(CLOSE.notAllowed, `this work was not assigned to ${host}`);
}
