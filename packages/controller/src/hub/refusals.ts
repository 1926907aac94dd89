import type { HostName } from '@rolecall/protocol';
import type { Logger } from 'pino';
import type { Audit } from '../audit/audit.ts';
import { CLOSE } from './close-code.ts';
import type { Link } from './link.ts';
import { Refusal } from './refusal.ts';

/** Between two rows of the audit about refusals of the same host, in milliseconds: one that comes back and back fills no disk. */
const AGAIN_MS = 60_000;

/** Ends links for what came over them, and writes that down. */
export class Refusals {
  readonly #audit: Audit;
  readonly #log: Logger;
  /** When the audit last had one of each host; milliseconds of the monotonic clock. */
  readonly #last = new Map<HostName, number>();

  constructor({ audit, log }: { readonly audit: Audit; readonly log: Logger }) {
    this.#audit = audit;
    this.#log = log;
  }

  readonly refuse = (link: Link, error: unknown): void => {
    const { host } = link;
    const { closeCode, message } =
      error instanceof Refusal ? error : new Refusal(CLOSE.notStored, 'the controller failed');
    this.#log.warn({ err: error, host, code: closeCode }, 'a link was refused');
    const now = performance.now();
    if (now - (this.#last.get(host) ?? Number.NEGATIVE_INFINITY) >= AGAIN_MS) {
      this.#last.set(host, now);
      this.#record(host, `${closeCode} ${message}`);
    }
    link.close(closeCode, message);
  };

  /** Nothing of it is acknowledged, so every agent sends it again. */
  readonly notStored = (links: readonly Link[], error: unknown): void => {
    this.#log.error({ err: error }, 'what agents sent could not be stored');
    for (const link of links) link.close(CLOSE.notStored, 'the controller could not store it');
  };

  /** The refusal may be due to a full disk, and must still close the link. */
  #record(host: HostName, subject: string): void {
    try {
      this.#audit.record({ operator: `host ${host}`, verb: 'link.refused', subject });
    } catch (error) {
      this.#log.error({ err: error, host }, 'could not audit a refused link');
    }
  }
}
