import { diagnostic } from '@rolecall/roles/program';
import { optional, succeeds } from '../errors.ts';
import type { Member } from '../member.ts';
import type { Survey } from '../survey.ts';

const LONG_ENOUGH_MS = 5_000;
/** The odd value marks a raised one. */
const RAISED_MS = 30_001;
const RESTORE_TIMEOUT_MS = 60_000;

/**
 * With a short down-after time, the sentinels take paused writes for a failure. Their reports of it outlive the
 * failover by some seconds, so a single slow sentinel could then replace the new primary too.
 */
export class DownAfter {
  readonly #member: Member;
  /** The values to restore, by sentinel. */
  readonly #originals = new Map<string, number>();

  constructor(member: Member) {
    this.#member = member;
  }

  /** Takes responsibility for the values that an interrupted hand-over has raised. */
  adopt({ reports }: Survey): void {
    for (const { sentinel, downAfterMs } of reports)
      if (downAfterMs === RAISED_MS && !this.#originals.has(sentinel))
        this.#originals.set(sentinel, this.#member.settings.downAfterMs);
  }

  async raise(survey: Survey): Promise<void> {
    this.adopt(survey);
    for (const { sentinel, downAfterMs } of survey.reports) {
      if (downAfterMs >= LONG_ENOUGH_MS) continue;
      this.#originals.set(sentinel, downAfterMs);
      await optional(this.#set(sentinel, RAISED_MS));
    }
  }

  async restore(): Promise<void> {
    if (this.#originals.size === 0) return;
    const { clock, warn } = this.#member.context;
    // Lets the sentinels reconnect to the servers first.
    await clock.sleep('3s');
    const restoring = [...this.#originals].map(async ([sentinel, original]) => {
      if (await succeeds(this.#member.waitFor(() => this.#set(sentinel, original), { timeout: RESTORE_TIMEOUT_MS })))
        return;
      warn(
        diagnostic(
          'redis_sentinel_down',
          `the sentinel on ${sentinel} is not responding, and takes 30 s to detect a failure until the next apply`,
        ),
      );
    });
    await Promise.all(restoring);
  }

  #set(sentinel: string, milliseconds: number): Promise<void> {
    return this.#member.sentinel(sentinel).set('down-after-milliseconds', milliseconds);
  }
}
