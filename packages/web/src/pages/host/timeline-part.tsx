import type { HostEventKind, HostName, TimelinePlace } from '@rolecall/protocol';
import type { ComponentChildren } from 'preact';
import { useApiQuery } from '../../link/use.ts';
import { Card } from '../../parts/card.tsx';
import { Known } from '../../parts/known.tsx';
import { Moment } from '../../parts/moment.tsx';
import { momentIn } from '../../parts/moments.ts';
import { useSearchParam } from '../../shell/search-param.ts';
import { byRun } from './by-run.ts';
import { EventText } from './event-text.tsx';
import { placeIn, placeText } from './timeline-place.ts';

const PAGE_SIZE = 50;

const KINDS: Readonly<Record<HostEventKind, string>> = {
  change: 'Applied changes',
  facts: 'Fact changes',
  link: 'Connection events',
  command: 'Commands',
};

/** Shows a host's events, newest first. */
export function TimelinePart({ host }: { readonly host: HostName }) {
  const [kind, setKind] = useSearchParam('kind');
  const [since, setSince] = useSearchParam('since');
  const [until, setUntil] = useSearchParam('until');
  const [from, setFrom] = useSearchParam('from');
  const last = momentIn(until);
  const place = placeIn(from) ?? (last === undefined ? null : { until: last, skip: 0 });
  const kinds = Object.hasOwn(KINDS, kind) ? [kind as HostEventKind] : [];
  const query = { host, kinds, since: momentIn(since) ?? 0, from: place, most: PAGE_SIZE };
  // Only the newest page can change, so older pages are not polled.
  const timeline = useApiQuery('hosts.timeline', query, place === null ? 5_000 : undefined);
  const filter = (set: (value: string) => void) => (value: string) => {
    set(value);
    setFrom('');
  };
  return (
    <Card title="Timeline">
      <div class="fields">
        <select aria-label="Kind" value={kind} onChange={({ currentTarget }) => filter(setKind)(currentTarget.value)}>
          <option value="">All events</option>
          {Object.entries(KINDS).map(([key, title]) => (
            <option key={key} value={key}>
              {title}
            </option>
          ))}
        </select>
        <Time label="from" value={since} set={filter(setSince)} />
        <Time label="until" value={until} set={filter(setUntil)} />
      </div>
      <Known answer={timeline}>
        {({ events, next }) => (
          <>
            {events.length === 0 && <p class="quiet">No events in this period.</p>}
            <ol class="timeline">
              {byRun(events).map((event, at) => (
                <Event key={`${event.at} ${event.is} ${at}`} event={event}>
                  <EventText event={event} />
                </Event>
              ))}
            </ol>
            <Pages from={from} next={next} />
          </>
        )}
      </Known>
    </Card>
  );
}

const Event = ({
  event,
  children,
}: {
  readonly event: { readonly is: string; readonly at: number };
  readonly children: ComponentChildren;
}) => (
  <li class={`is-${event.is}`}>
    <Moment at={event.at} />
    <div>{children}</div>
  </li>
);

const Time = ({
  label,
  value,
  set,
}: {
  readonly label: string;
  readonly value: string;
  readonly set: (value: string) => void;
}) => (
  <label>
    {label} <input type="datetime-local" value={value} onChange={({ currentTarget }) => set(currentTarget.value)} />
  </label>
);

/** Pagination links. */
function Pages({ from, next }: { readonly from: string; readonly next: TimelinePlace | null }) {
  const to = (place: string): string => {
    const url = new URL(location.href);
    if (place === '') url.searchParams.delete('from');
    else url.searchParams.set('from', place);
    return `${url.pathname}${url.search}`;
  };
  return (
    <p class="fields">
      {from !== '' && <a href={to('')}>Newest</a>}
      {next !== null && <a href={to(placeText(next))}>Older</a>}
    </p>
  );
}
