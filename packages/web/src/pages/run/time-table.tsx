import { type CriticalPath, stepText } from '@rolecall/protocol/critical-path';
import { titleOf } from '@rolecall/protocol/id-parts';
import { useRef } from 'preact/hooks';
import { useLink } from '../../link/use.ts';
import { durationOf } from '../../parts/time.ts';
import type { RunHistory } from './moments.ts';
import { type Span, type Spent, spentText, timeSpent } from './time-spent.ts';

const LABELS: Readonly<Record<Span['what'], string>> = {
  wait: 'waited',
  drain: 'drained',
  probe: 'probed',
  resource: 'changed',
  away: 'was offline',
};
/** Minimum interval between recomputations during a live run. It grows with the number of events. */
const EVERY_MS = 5_000;
const MAX_PATH_ROWS = 200;

/** Returns the time breakdown of a run, recomputed periodically while it is live and once when it ends. */
export function useSpent(moments: RunHistory): Spent {
  const { ahead } = useLink();
  const cache = useRef<{ readonly spent: Spent; readonly isOver: boolean; readonly at: number }>(undefined);
  const isOver = moments.now.finished !== undefined;
  const everyMs = Math.max(EVERY_MS, moments.last / 5);
  const isStale = cache.current === undefined || (!isOver && performance.now() - cache.current.at >= everyMs);
  if (isStale || cache.current?.isOver !== isOver) {
    const spent = timeSpent(moments.events, isOver ? undefined : Date.now() + ahead);
    cache.current = { spent, isOver, at: performance.now() };
  }
  return cache.current?.spent as Spent;
}

/** Shows the time summary, the longest spans and the critical path. */
export function TimeSpent({ spent }: { readonly spent: Spent }) {
  const { longest, totalMs } = spent;
  return (
    <section aria-labelledby="time">
      <h2 id="time">Time breakdown</h2>
      <p>{spentText(spent) ?? `The run took ${durationOf(totalMs)}, with no significant delays.`}</p>
      {longest.length > 0 && (
        <table class="stacks">
          <thead>
            <tr>
              <th>Duration</th>
              <th>Instance or host</th>
              <th>Activity</th>
              <th>Details</th>
            </tr>
          </thead>
          <tbody>
            {longest.map(({ what, who, about, ms }) => (
              <tr key={`${what} ${about}`}>
                <td>{durationOf(ms)}</td>
                <td>{who}</td>
                <td>{LABELS[what]}</td>
                <td>{about}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      <PathTable path={spent} />
    </section>
  );
}

function PathTable({ path: { steps, totalMs, unaccountedMs } }: { readonly path: CriticalPath }) {
  const isLong = ({ ms }: { readonly ms: number }) => ms >= Math.max(1_000, totalMs / MAX_PATH_ROWS);
  const shown = steps.filter(isLong);
  if (shown.length === 0) return null;
  return (
    <details>
      <summary>Critical path</summary>
      <table class="stacks">
        <thead>
          <tr>
            <th>Duration</th>
            <th>Instance</th>
            <th>Step</th>
            <th>Slow resources</th>
          </tr>
        </thead>
        <tbody>
          {shown.map((step) => (
            <tr key={step.startMs}>
              <td>{durationOf(step.ms)}</td>
              <td>{step.instance && titleOf(step.instance)}</td>
              <td>{stepText(step)}</td>
              <td>
                {step.resources
                  ?.filter(isLong)
                  .map(({ kind, key, ms }) => `${kind} ${key} (${durationOf(ms)})`)
                  .join(', ')}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <p>Short steps are not listed. Not accounted for: {durationOf(unaccountedMs)}.</p>
    </details>
  );
}
