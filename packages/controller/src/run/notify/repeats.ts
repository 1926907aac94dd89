import type { Notice } from './notify.ts';

/** How long a recurring problem, such as a crashing service, is not announced again. */
export const QUIET_MS = 900_000;
const MAX_REMEMBERED = 10_000;
/** Events that a host can trigger as often as its service crashes. */
const RECURRING: ReadonlySet<Notice['event']> = new Set(['drift-unknown', 'automatic-blocked']);

/** Recognises notices that are identical to a recent one. */
export class RepeatFilter {
  /** Oldest first. */
  readonly #sentAt = new Map<string, number>();

  isRepeat(notice: Notice): boolean {
    if (!RECURRING.has(notice.event)) return false;
    const now = performance.now();
    for (const [text, at] of this.#sentAt) {
      if (now - at < QUIET_MS && this.#sentAt.size < MAX_REMEMBERED) break;
      this.#sentAt.delete(text);
    }
    const text = JSON.stringify(notice);
    if (this.#sentAt.has(text)) return true;
    this.#sentAt.set(text, now);
    return false;
  }
}
