import type { ApiMethod, Fault, Input, Output } from '@rolecall/protocol';
import { useCallback, useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { type LinkState, link } from './link.ts';

/** State of a query. `data` is retained while it is refetched. `at` is the local time of the last response. */
export interface Answer<T> {
  readonly data?: T;
  readonly fault?: Fault;
  readonly at?: number;
  /** Refetches immediately. */
  readonly again: () => void;
}

/** Returns the current connection state. */
export function useLink(): LinkState {
  const [state, setState] = useState(link.state);
  useLayoutEffect(() => link.watch(() => setState(link.state)), []);
  return state;
}

/**
 * Calls a read-only API method. Refetches when the input changes, after a reconnect, and every `everyMs` while the tab
 * is visible. Without an input, it makes no call.
 */
export function useApiQuery<V extends ApiMethod>(
  method: V,
  input: Input<V> | undefined,
  everyMs?: number,
): Answer<Output<V>> {
  const load = input === undefined ? undefined : () => link.call(method, input, { repeats: true });
  return useQuery(JSON.stringify([method, input]), load, everyMs);
}

/** Like `useApiQuery`, for a result that takes several calls. `key` identifies what `load` fetches. */
export function useQuery<T>(key: string, load: (() => Promise<T>) | undefined, everyMs?: number): Answer<T> {
  const [answer, setAnswer] = useState<Omit<Answer<T>, 'again'>>({});
  const [refreshCount, setRefreshCount] = useState(0);
  const { is } = useLink();
  const currentKey = useRef(key);
  const isNew = currentKey.current !== key;
  if (isNew) {
    // Discard the result of the previous query.
    currentKey.current = key;
    setAnswer({});
  }
  useEffect(() => {
    if (is !== 'live' || load === undefined) return;
    const abort = new AbortController();
    let timer: ReturnType<typeof setTimeout> | undefined;
    const fetchData = async (): Promise<void> => {
      try {
        const data = await load();
        if (!abort.signal.aborted) setAnswer({ data, at: Date.now() });
      } catch (error) {
        const { fault } = error as { readonly fault: Fault };
        if (!abort.signal.aborted) setAnswer((before) => ({ ...before, fault }));
      }
      if (everyMs !== undefined && !abort.signal.aborted) timer = setTimeout(fetchWhenVisible, everyMs);
    };
    const fetchWhenVisible = (): void => {
      if (document.visibilityState === 'visible') fetchData();
      else document.addEventListener('visibilitychange', () => fetchData(), { once: true, signal: abort.signal });
    };
    fetchData();
    return () => {
      abort.abort();
      clearTimeout(timer);
    };
  }, [key, everyMs, is === 'live', refreshCount]);
  return { ...(isNew ? {} : answer), again: useCallback(() => setRefreshCount((before) => before + 1), []) };
}

/** State of a stream: the accumulated value, and whether it has ended. */
export interface Followed<S> {
  readonly state: S;
  readonly isOver: boolean;
  readonly fault?: Fault;
}

/**
 * Subscribes to a stream and folds its chunks into a state, which may be mutated in place. Renders at most once per
 * frame. `inputAfter` returns the input for resuming, so that a reconnect neither loses nor repeats chunks.
 */
export function useStream<V extends ApiMethod, S>(
  method: V,
  key: string,
  start: () => S,
  inputAfter: (state: S) => Input<V>,
  fold: (state: S, piece: Output<V>) => S,
): Followed<S> {
  const stream = useRef<{ key: string; followed: Followed<S> }>(undefined);
  if (stream.current?.key !== key) stream.current = { key, followed: { state: start(), isOver: false } };
  const [, rerender] = useState(0);
  useEffect(() => {
    let frame = 0;
    const update = (change: Partial<Followed<S>>): void => {
      if (stream.current?.key !== key) return;
      stream.current = { key, followed: { ...stream.current.followed, ...change } };
      frame ||= requestAnimationFrame(() => {
        frame = 0;
        rerender((count) => count + 1);
      });
    };
    const currentState = (): S => stream.current?.followed.state as S;
    const stop = link.stream(method, () => inputAfter(currentState()), {
      piece: (chunk) => update({ state: fold(currentState(), chunk) }),
      done: () => update({ isOver: true }),
      fault: (fault) => update({ fault, isOver: true }),
    });
    return () => {
      stop();
      cancelAnimationFrame(frame);
    };
  }, [method, key]);
  return stream.current.followed;
}
