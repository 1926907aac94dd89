import type { HostName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Audit } from '../../store/audit-log/audit.ts';

/** Minimum interval between audit entries for one host, so that retries cannot fill the disk. */
const AUDIT_INTERVAL_MS = 60_000;

/** Creates the errors for rejected signing requests and records them in the audit log. */
export class Refusals {
  readonly #audit: Audit;
  /** Time of each host's last audit entry, in monotonic milliseconds. */
  readonly #lastAudited = new Map<HostName, number>();

  constructor(audit: Audit) {
    this.#audit = audit;
  }

  /** Returns the error to throw. `path` is the certificate file, and `names` are the requested names, if any. */
  async of(
    host: HostName,
    { path, names }: { readonly path: string; readonly names?: readonly string[] },
    why: string,
  ) {
    const now = performance.now();
    if (now - (this.#lastAudited.get(host) ?? Number.NEGATIVE_INFINITY) >= AUDIT_INTERVAL_MS) {
      this.#lastAudited.set(host, now);
      const what = names === undefined ? path : `${path} for ${names.join(', ')}`;
      await this.#audit.record({ operator: `host ${host}`, verb: 'certificate.refused', subject: `${what}: ${why}` });
    }
    return new ControllerError('not_allowed', `cannot issue a certificate for ${path}: ${why}`);
  }
}
