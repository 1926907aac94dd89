import type { InstanceId, RunId } from '@rolecall/protocol';
import type { RunView } from '@rolecall/protocol/run-view';
import { useCallback, useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { useLocation } from 'preact-iso/router';
import { type Followed, useApiQuery, useLink, useStream } from '../../link/use.ts';
import { useSearchParam } from '../../shell/search-param.ts';
import { RunHistory } from './moments.ts';
import type { Waits } from './status.ts';

export const useRunHistory = (run: RunId): Followed<RunHistory> =>
  useStream(
    'runs.events',
    run,
    () => new RunHistory(),
    ({ last }) => ({ run, after: last, follow: true }),
    (history, event) => history.add(event),
  );

/** Debounce delay, because the slider moves faster than browsers allow the URL to change. */
const SETTLED_MS = 200;

/** Returns the selected event number and its setter, synced with `?at=` in the URL. Undefined means the latest. */
export function useMoment(): readonly [number | undefined, (at: number | undefined) => void] {
  const [text, write] = useSearchParam('at');
  const [at, setAt] = useState(numberIn(text));
  const written = useRef(text);
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  useEffect(() => {
    if (text === written.current) return;
    written.current = text;
    setAt(numberIn(text));
  }, [text]);
  useEffect(() => () => clearTimeout(timer.current), []);
  const go = useCallback(
    (next: number | undefined) => {
      setAt(next);
      clearTimeout(timer.current);
      timer.current = setTimeout(() => {
        written.current = next === undefined ? '' : String(next);
        write(written.current);
      }, SETTLED_MS);
    },
    [write],
  );
  return [at, go];
}

const numberIn = (text: string): number | undefined => (/^[1-9]\d{0,8}$/.test(text) ? Number(text) : undefined);

/**
 * Returns the controller's time, updated every second, or `at` when viewing a past moment. In milliseconds since the
 * epoch.
 */
export function useNow(at: number | undefined): number {
  const { ahead } = useLink();
  const [now, setNow] = useState(Date.now());
  useEffect(() => {
    if (at !== undefined) return;
    const timer = setInterval(() => setNow(Date.now()), 1_000);
    return () => clearInterval(timer);
  }, [at === undefined]);
  return at ?? now + ahead;
}

/** Throttles the event count that triggers rendering. The more instances there are, the less often it updates. */
export function useDrawn(count: number, instances: number): number {
  const drawn = useRef({ count, at: 0 });
  const [, rerender] = useState(0);
  const everyMs = instances / 5;
  const waitMs = drawn.current.at + everyMs - performance.now();
  if (drawn.current.count !== count && waitMs <= 0) drawn.current = { count, at: performance.now() };
  const isBehind = drawn.current.count !== count;
  useEffect(() => {
    if (!isBehind) return;
    const timer = setTimeout(() => rerender((turn) => turn + 1), Math.max(0, waitMs));
    return () => clearTimeout(timer);
  }, [isBehind, drawn.current.at]);
  return drawn.current.count;
}

/** Returns the wait reasons at the selected moment. The previous result is kept until the next one arrives. */
export function useWaits(run: RunId, at: number | undefined, view: RunView): Waits {
  const settled = useDebounced(at);
  const isOver = view.finished !== undefined || settled !== undefined;
  // Poll less often for large runs, where this is expensive for the controller.
  const everyMs = isOver ? undefined : Math.max(1_000, view.instances.size / 2);
  const { data } = useApiQuery('runs.waits', settled === undefined ? { run } : { run, at: settled }, everyMs);
  const last = useRef(data);
  if (data !== undefined) last.current = data;
  return useMemo(
    () =>
      new Map(
        (last.current ?? []).flatMap(({ waits, instances }) => instances.map((instance) => [instance, waits] as const)),
      ),
    [last.current],
  );
}

/** Debounces a value. */
function useDebounced<T>(value: T): T {
  const [settled, setSettled] = useState(value);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(value), 60);
    return () => clearTimeout(timer);
  }, [value]);
  return settled;
}

/** Returns a function that builds this page's URL with an instance's panel open. */
export function useInstanceLink(): (instance: InstanceId | undefined) => string {
  const { url } = useLocation();
  return useCallback(
    (instance) => {
      const next = new URL(url, location.origin);
      if (instance === undefined) next.searchParams.delete('instance');
      else next.searchParams.set('instance', instance);
      return `${next.pathname}${next.search}`;
    },
    [url],
  );
}
