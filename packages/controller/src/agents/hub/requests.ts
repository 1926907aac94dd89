import type { FromAgentOf, HostName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { CLOSE } from './close-code.ts';
import type { Link } from './link.ts';

/** Maximum number of concurrent requests per host. Exceeding it indicates a bug in the controller. */
const MAX_PENDING = 256;

type Answer = FromAgentOf<'answers'> | FromAgentOf<'planned'> | FromAgentOf<'exchanged'>;

interface Pending {
  readonly link: Link;
  readonly deadlineMs: number;
  readonly take: (answer: Answer) => 'more' | 'done' | 'unfit';
  readonly reject: (error: ControllerError) => void;
  timer: NodeJS.Timeout;
}

/** Tracks outstanding requests. Each ends with its response, a timeout, or the loss of its connection. */
export class Requests {
  readonly #pending = new Map<string, Pending>();
  /** Request ids by connection. */
  readonly #idsByLink = new Map<Link, Set<string>>();
  #lastId = 0;

  /**
   * Sends a request and collects its response. The `deadlineMs` timer restarts with each part that arrives.
   * @throws ControllerError `no_answer`, `unreachable`, or any error from `send`
   */
  ask<T>(
    link: Link,
    deadlineMs: number,
    send: (id: string) => void,
    collect: (answer: Answer) => 'more' | 'unfit' | { readonly done: T },
  ): Promise<T> {
    return new Promise((resolve, reject) => {
      if ((this.#idsByLink.get(link)?.size ?? 0) >= MAX_PENDING) {
        return reject(new ControllerError('busy', `${link.host} already has ${MAX_PENDING} pending requests`));
      }
      const id = (++this.#lastId).toString(36);
      const take = (answer: Answer) => {
        const collected = collect(answer);
        if (typeof collected === 'string') return collected;
        resolve(collected.done);
        return 'done';
      };
      this.#idsByLink.set(link, (this.#idsByLink.get(link) ?? new Set()).add(id));
      this.#pending.set(id, { link, deadlineMs, take, reject, timer: this.#startTimer(id, link.host, deadlineMs) });
      try {
        send(id);
      } catch (error) {
        this.#forget(id);
        reject(error);
      }
    });
  }

  /** Handles a response. A late response is dropped, and one that does not match its request closes the connection. */
  answered(link: Link, answer: Answer): void {
    const pending = this.#pending.get(answer.id);
    if (pending === undefined || pending.link !== link) return;
    const taken = pending.take(answer);
    if (taken === 'more') {
      clearTimeout(pending.timer);
      pending.timer = this.#startTimer(answer.id, link.host, pending.deadlineMs);
      return;
    }
    this.#forget(answer.id);
    if (taken === 'done') return;
    pending.reject(new ControllerError('no_answer', `the response from ${link.host} does not match the request`));
    link.close(CLOSE.notUnderstood, 'the response does not match the request');
  }

  /** Rejects all pending requests of a closed connection. */
  ended(link: Link): void {
    for (const id of [...(this.#idsByLink.get(link) ?? [])]) {
      const pending = this.#pending.get(id);
      this.#forget(id);
      pending?.reject(new ControllerError('unreachable', `${link.host} disconnected before responding`));
    }
  }

  #startTimer(id: string, host: HostName, deadlineMs: number): NodeJS.Timeout {
    const onTimeout = (): void => {
      this.#pending
        .get(id)
        ?.reject(new ControllerError('no_answer', `${host} did not respond within ${deadlineMs} ms`));
      this.#forget(id);
    };
    // Let a response that arrived during an event-loop stall be read first.
    const timer = setTimeout(
      () => setImmediate(() => this.#pending.get(id)?.timer === timer && onTimeout()),
      deadlineMs,
    );
    return timer;
  }

  #forget(id: string): void {
    const pending = this.#pending.get(id);
    if (pending === undefined) return;
    clearTimeout(pending.timer);
    this.#pending.delete(id);
    const others = this.#idsByLink.get(pending.link);
    others?.delete(id);
    if (others?.size === 0) this.#idsByLink.delete(pending.link);
  }
}
