import type { Clock } from '@rolecall/roles/program';

/** Returns a function that runs `work` if it is due, and otherwise does nothing. */
export function throttle(
  clock: Clock,
  { everyMs, firstAfterMs = everyMs }: { readonly everyMs: number; readonly firstAfterMs?: number },
): (work: () => Promise<void>) => Promise<void> {
  let dueAt = clock.now() + firstAfterMs;
  return async (work) => {
    if (clock.now() < dueAt) return;
    await work();
    dueAt = clock.now() + everyMs;
  };
}
