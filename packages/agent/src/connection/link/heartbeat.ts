import { MISSED_BEATS } from '@rolecall/protocol/limits';
import { jittered } from './backoff.ts';

export interface HeartbeatHooks {
  /** Called when a heartbeat should be sent. */
  beat(): void;
  /** Called when the peer has been silent long enough for the connection to be considered dead. */
  silent(): void;
}

/** Sends heartbeats and detects a silent peer, with one timer per connection. */
export class Heartbeat {
  readonly #periodMs: number;
  readonly #hooks: HeartbeatHooks;
  /** Counting heartbeats instead of time keeps a stall of this process from looking like the peer's silence. */
  #unanswered = 0;
  #timer: NodeJS.Timeout;

  constructor(periodMs: number, hooks: HeartbeatHooks) {
    this.#periodMs = periodMs;
    this.#hooks = hooks;
    this.#timer = this.#next();
  }

  heard(): void {
    this.#unanswered = 0;
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  #next(): NodeJS.Timeout {
    return setTimeout(() => this.#tick(), jittered(this.#periodMs, Math.random));
  }

  #tick(): void {
    if (++this.#unanswered > MISSED_BEATS) {
      this.#hooks.silent();
      return;
    }
    this.#hooks.beat();
    this.#timer = this.#next();
  }
}
