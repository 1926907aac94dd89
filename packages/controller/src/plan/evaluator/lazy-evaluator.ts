import type { Sha256 } from '@rolecall/protocol';
import type { Evaluator } from './evaluator.ts';

export interface LazyEvaluator extends Evaluator {
  /** Makes the next call check again that the bundle exists. */
  recheck(): void;
  /** Like `close`, but lets the calls in progress finish. */
  closeWhenIdle(): Promise<void>;
}

/** Returns an evaluator that is opened by its first call. If that fails, the next call tries again. */
export function lazyEvaluator(
  bundle: Sha256,
  source: { check(): Promise<void>; open(): Promise<Evaluator> },
): LazyEvaluator {
  let checked: Promise<void> | undefined;
  let opened: Promise<Evaluator> | undefined;
  const running = new Set<Promise<unknown>>();
  const ask: Evaluator['ask'] = async (call) => {
    checked ??= source.check().catch((error: unknown) => {
      checked = undefined;
      throw error;
    });
    await checked;
    opened ??= source.open().catch((error: unknown) => {
      opened = undefined;
      throw error;
    });
    return (await opened).ask(call);
  };
  // A failure to open is reported by `ask`.
  const close = async (): Promise<void> => (await opened?.catch(() => undefined))?.close();
  return {
    bundle,
    ask(call) {
      const answer = ask(call).finally(() => running.delete(answer));
      running.add(answer);
      return answer;
    },
    recheck() {
      checked = undefined;
    },
    close,
    async closeWhenIdle() {
      while (running.size > 0) await Promise.allSettled(running);
      await close();
    },
  };
}
