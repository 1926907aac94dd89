import type { Report } from '@rolecall/protocol';
import { type Segment, scanSegment } from './segment.ts';

/** A place among the reports: the next one to read is the first with a higher number. */
export interface ReportCursor {
  readonly seq: number;
  readonly segment: number;
  readonly offset: number;
}

/** Reports in their order, and the place after them. */
export interface ReportsRead {
  readonly reports: readonly { readonly seq: number; readonly body: Report }[];
  readonly cursor: ReportCursor;
}

/** Reads the reports after `from`, up to the number `lastSeq`. It stops after `maxBytes`, but reads at least one. */
export function readReports(
  segments: readonly Segment[],
  from: ReportCursor,
  lastSeq: number,
  maxBytes: number,
): ReportsRead {
  const reports: { seq: number; body: Report }[] = [];
  let place = from;
  let left = maxBytes;
  for (const segment of segments) {
    if (segment.number < place.segment) continue;
    if (segment.number > place.segment) place = { seq: place.seq, segment: segment.number, offset: 0 };
    scanSegment(segment.path, place.offset, segment.size, (record, end) => {
      if (record.is === 'report' && record.seq > place.seq) {
        if (record.seq > lastSeq || left <= 0) return false;
        left -= end - place.offset;
        reports.push({ seq: record.seq, body: record.body });
      }
      place = { ...place, offset: end, seq: record.is === 'report' ? Math.max(place.seq, record.seq) : place.seq };
      return undefined;
    });
    if (left <= 0) break;
  }
  return { reports, cursor: place };
}
