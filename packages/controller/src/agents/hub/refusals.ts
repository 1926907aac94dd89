import type { HostName } from '@rolecall/protocol';
import type { Logger } from 'pino';
import type { Audit } from '../../store/audit-log/audit.ts';
import { isStoreClosed } from '../../store/core/engine.ts';
import { CLOSE } from './close-code.ts';
import type { Link } from './link.ts';
import { Refusal } from './refusal.ts';

/** Minimum interval between audit entries for one host's rejections, so that a reconnect loop cannot fill the disk. */
const AUDIT_INTERVAL_MS = 60_000;

/** Closes connections that sent something invalid, and logs and audits the reason. */
export class Refusals {
  readonly #audit: Audit;
  readonly #log: Logger;
  /** Time of each host's last audit entry, in monotonic milliseconds. */
  readonly #last = new Map<HostName, number>();

  constructor({ audit, log }: { readonly audit: Audit; readonly log: Logger }) {
    this.#audit = audit;
    this.#log = log;
  }

  readonly refuse = (link: Link, error: unknown): void => {
    const { host } = link;
    const { closeCode, message } =
      error instanceof Refusal ? error : new Refusal(CLOSE.notStored, 'internal controller error');
    this.#log.warn({ err: error, host, code: closeCode }, 'refused an agent connection');
    const now = performance.now();
    if (now - (this.#last.get(host) ?? Number.NEGATIVE_INFINITY) >= AUDIT_INTERVAL_MS) {
      this.#last.set(host, now);
      this.#record(host, `${closeCode} ${message}`);
    }
    link.close(closeCode, message);
  };

  /** Handles a failed write. Nothing was acknowledged, so the agent will resend after reconnecting. */
  readonly notStored = (link: Link, error: unknown): void => {
    if (!isStoreClosed(error)) this.#log.error({ err: error, host: link.host }, 'could not store agent messages');
    link.close(CLOSE.notStored, 'the controller could not store the message');
  };

  /** The refusal may be due to a full disk, and must still close the link. */
  #record(host: HostName, subject: string): void {
    this.#audit
      .record({ operator: `host ${host}`, verb: 'link.refused', subject })
      .catch((err: unknown) =>
        this.#log.error({ err, host }, 'could not record a refused connection in the audit log'),
      );
  }
}
