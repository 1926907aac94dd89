import type { ChangedHost, ChangeFilter, MadeChange } from '@rolecall/protocol';
import { link } from '../../link/link.ts';
import type { Whole } from './export-text.ts';

/** About a tenth of a spreadsheet's row limit. */
const MAX_LINES = 100_000;
/** Limit in characters. A diff can be long, and is repeated on each host's line. */
const MAX_CHARS = 50_000_000;

/** All changes that match a filter, newest first. `cut` is a notice if the result was truncated. */
export interface Collected {
  readonly all: readonly Whole[];
  readonly cut?: string;
}

/**
 * Fetches all pages, reporting the number of lines so far to `onProgress`.
 * @throws CallError
 */
export async function collect(filter: ChangeFilter, onProgress: (lines: number) => void): Promise<Collected> {
  const all: Whole[] = [];
  let [lines, text] = [0, 0];
  for (let before: number | null | undefined; before !== null;) {
    const page = await link.call(
      'changes.list',
      { ...filter, ...(before && { before }), each: true, most: 200 },
      { repeats: true },
    );
    for (const made of page.changes) {
      const remaining = Math.min(MAX_LINES - lines, Math.floor((MAX_CHARS - text) / sizeOf(made)));
      const hosts = await hostsOf(made, filter, remaining);
      if (hosts.length > 0) all.push({ made, hosts });
      lines += hosts.length;
      text += hosts.length * sizeOf(made);
      onProgress(lines);
      if (hosts.length < made.count && hosts.length >= remaining) return { all, cut: truncationNotice(lines) };
    }
    before = page.next;
  }
  return { all };
}

const sizeOf = ({ change }: MadeChange): number => 300 + JSON.stringify(change).length;

const truncationNotice = (lines: number): string =>
  `This export contains only the latest ${lines.toLocaleString('en')} changes. To export the rest, narrow the filter, for example to a shorter time range.`;

async function hostsOf(made: MadeChange, filter: ChangeFilter, remaining: number): Promise<readonly ChangedHost[]> {
  const { since, until, where } = filter;
  const hosts = [...made.hosts];
  while (hosts.length < made.count && hosts.length < remaining) {
    const after = hosts.at(-1)?.host;
    const times = { ...(since === undefined ? {} : { since }), ...(until === undefined ? {} : { until }) };
    const criteria = { ...times, ...(where === undefined ? {} : { where }), ...(after && { after }) };
    const more = await link.call('changes.hosts', { id: made.id, most: 5_000, ...criteria }, { repeats: true });
    hosts.push(...more.hosts);
    if (more.next === null) break;
  }
  return hosts.slice(0, Math.max(0, remaining));
}
