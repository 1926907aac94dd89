import type { X509Certificate } from 'node:crypto';
import type { HostId, HostName } from '@rolecall/protocol';
import { recordAuditEntry } from '../../store/access/audit.ts';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { findIdentity, generationOf, recordCertificateUse } from '../../store/hosts/certificates.ts';
import type { HostCa } from './host-ca.ts';
import { hostUri } from './issue.ts';

/** Result of authenticating a peer by its certificate. */
export type Identified =
  | {
      readonly ok: true;
      readonly host: HostName;
      readonly hostId: HostId;
      /** Position of this certificate among those issued to the host, or undefined if the store has no record of it. */
      readonly generation: number | undefined;
      /** Whether the certificate is newer than the last one used. Call `recordFirstUse` to record that. */
      readonly firstUse: boolean;
    }
  | { readonly ok: false; readonly reason: string };

/** Extended key usage "TLS client" (RFC 5280 section 4.2.1.12). */
const CLIENT_AUTH_OID = '1.3.6.1.5.5.7.3.2';

/**
 * Identifies the host that a certificate belongs to. All checks are repeated on every connection, because TLS accepts a
 * resumed session even after its certificate has expired, and is unaware of revoked hosts.
 */
export async function identify(
  database: Database,
  hostCa: HostCa,
  certificate: X509Certificate | undefined,
  now: number,
  relay: string | null = null,
): Promise<Identified> {
  if (certificate === undefined) return refused('no certificate was presented');
  if (!hostCa.made(certificate)) return refused('the certificate was not issued by this controller');
  if (!certificate.keyUsage?.includes(CLIENT_AUTH_OID)) return refused('the certificate is not a host certificate');
  if (now < certificate.validFromDate.getTime()) return refused('the certificate is not valid yet');
  if (now > certificate.validToDate.getTime()) return refused('the certificate has expired');
  const identity = await findIdentity(database, certificate.subjectAltName?.replace(`URI:${hostUri('')}`, '') ?? '');
  if (identity === undefined) return refused('unknown certificate');
  const { host } = identity;
  if (identity.revoked !== null) return refused(`${host} was revoked`);
  if (identity.superseded !== null) return refused(`${host} has since been re-enrolled`);
  // A relay could have requested a certificate for one of its hosts, so those are not valid anywhere else.
  if (identity.relay !== relay) return refused(`${host} was enrolled to connect ${describeRoute(identity.relay)}`);
  const generation = await generationOf(database, identity.id, certificate.serialNumber.toLowerCase());
  if (generation !== undefined && generation < identity.generation)
    return refused(`the certificate for ${host} was superseded by a renewed one that is already in use`);
  return { ok: true, host, hostId: identity.id, generation, firstUse: generation !== identity.generation };
}

/**
 * Records the first use of a certificate, which invalidates all earlier ones. A certificate that is missing from the
 * store counts as the newest: this controller is the only issuer, so it must postdate the backup that the store was
 * restored from.
 */
export async function recordFirstUse(
  database: Database,
  { host, hostId, generation }: Extract<Identified, { ok: true }>,
  certificate: X509Certificate,
): Promise<void> {
  const used = { serial: certificate.serialNumber.toLowerCase(), notAfter: certificate.validToDate.getTime() };
  const auditEntry = { operator: `host ${host}`, verb: 'certificate.renewed', subject: `serial ${used.serial}` };
  await commit(database, recordCertificateUse(hostId, generation, used), recordAuditEntry(auditEntry));
}

const refused = (reason: string): Identified => ({ ok: false, reason });

export const describeRoute = (relay: string | null): string =>
  relay === null ? 'directly' : `through the relay ${relay}`;
