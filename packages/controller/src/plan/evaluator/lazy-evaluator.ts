import type { Sha256 } from '@rolecall/protocol';
import type { Evaluator } from './evaluator.ts';

export interface LazyEvaluator extends Evaluator {
  /** Makes the next call check again that the bundle exists. */
  recheck(): void;
}

/** Returns an evaluator that is opened by its first call. If that fails, the next call tries again. */
export function lazyEvaluator(
  bundle: Sha256,
  source: { check(): Promise<void>; open(): Promise<Evaluator> },
): LazyEvaluator {
  let checked: Promise<void> | undefined;
  let opened: Promise<Evaluator> | undefined;
  return {
    bundle,
    async ask(call) {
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
    },
    recheck() {
      checked = undefined;
    },
    async close() {
      // A failure to open is reported by `ask`.
      await (await opened?.catch(() => undefined))?.close();
    },
  };
}
