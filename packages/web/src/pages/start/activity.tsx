import { useApiQuery } from '../../link/use.ts';
import { Card } from '../../parts/card.tsx';
import { Known } from '../../parts/known.tsx';
import { formatCount, pluralize, urlOf } from '../../parts/text.ts';

const DAYS = 14;

/** Returns the local midnights around the last days. Not every day has 24 hours. */
const midnights = (now: Date): number[] =>
  Array.from({ length: DAYS + 1 }, (_, day) =>
    new Date(now.getFullYear(), now.getMonth(), now.getDate() + day + 1 - DAYS).getTime(),
  );

const dayText = (at = 0): string => new Date(at).toLocaleDateString('en', { month: 'short', day: 'numeric' });
const localTime = (at = 0): string => `${new Date(at).toLocaleDateString('sv-SE')}T00:00`;

interface ChartProps {
  readonly nouns: readonly [string, string];
  readonly bars: readonly { readonly count: number; readonly failed: number }[];
  readonly times: readonly number[];
  readonly listOf: (period: { readonly since: string; readonly until: string }) => string;
}

export function Activity() {
  const times = midnights(new Date());
  const activity = useApiQuery('runs.activity', { times }, 30_000);
  return (
    <Card
      title={`Last ${DAYS} days`}
      beside={
        <span class="actions">
          <a href="/changes?since=yesterday">Changes since yesterday</a> ·{' '}
          <a href="/changes?since=week&only=corrections">Drift corrections</a>
        </span>
      }
    >
      <Known answer={activity}>
        {({ periods, truncated }) => (
          <div class="charts">
            <Chart
              nouns={['apply', 'applies']}
              times={times}
              bars={periods.map(({ applies, failed }) => ({ count: applies, failed }))}
              listOf={(period) => urlOf('/runs', { mode: 'apply', ...period })}
            />
            <Chart
              nouns={['change', 'changes']}
              times={times}
              bars={periods.map(({ changes }) => ({ count: changes, failed: 0 }))}
              listOf={(period) => urlOf('/changes', period)}
            />
            {truncated && <p class="quiet">There are too many runs, so the oldest are not counted.</p>}
          </div>
        )}
      </Known>
    </Card>
  );
}

function Chart({ nouns, bars, times, listOf }: ChartProps) {
  const highest = Math.max(1, ...bars.map(({ count }) => count));
  const between = (from: number, to: number): string =>
    listOf({ since: localTime(times[from]), until: localTime(times[to]) });
  const heightOf = (count: number) => ({ height: count === 0 ? '0' : `max(2px, ${(100 * count) / highest}%)` });
  return (
    <div>
      <div class="axis">
        <a href={between(0, DAYS)}>
          {pluralize(
            bars.reduce((sum, { count }) => sum + count, 0),
            ...nouns,
          )}
        </a>
        {bars.some(({ failed }) => failed > 0) && <small class="swatch health-failed">failed or unreachable</small>}
      </div>
      <div class="bars">
        {bars.map(({ count, failed }, day) => {
          const label = `${dayText(times[day])}: ${pluralize(count, ...nouns)}${failed ? `, ${formatCount(failed)} failed` : ''}`;
          return (
            <a key={times[day]} href={between(day, day + 1)} title={label} aria-label={label}>
              <i class="health-failed" style={heightOf(failed)} />
              <i style={heightOf(count - failed)} />
            </a>
          );
        })}
      </div>
      <div class="axis">
        <small>{dayText(times[0])}</small>
        <small>Today</small>
      </div>
    </div>
  );
}
