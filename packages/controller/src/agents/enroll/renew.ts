import { verify, type X509Certificate } from 'node:crypto';
import { type FromAgentOf, type HostId, renewalText } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { HostCa } from '../../pki/ca/host-ca.ts';
import { readPublicKey } from '../../pki/ca/key.ts';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { addCertificate, findIdentity } from '../../store/hosts/certificates.ts';

/** Renewal is refused until this fraction of the certificate's lifetime has passed. Agents renew in the last third. */
const NOT_BEFORE = 1 / 2;

/**
 * Issues a renewed certificate, in PEM, for a host's new key. It is recorded before it is returned, and the current
 * certificate stays valid until the new one is first used.
 * @throws ControllerError `bad_renewal`
 */
export async function renew(
  { database, hostCa }: { readonly database: Database; readonly hostCa: HostCa },
  hostId: HostId,
  inUse: X509Certificate,
  { publicKey, proof }: FromAgentOf<'renew'>,
): Promise<string> {
  const [from, to] = [inUse.validFromDate.getTime(), inUse.validToDate.getTime()];
  if (Date.now() < from + (to - from) * NOT_BEFORE) throw refused('the certificate is not due for renewal yet');
  const key = readPublicKey(publicKey);
  const text = Buffer.from(renewalText(inUse.serialNumber.toLowerCase(), publicKey));
  if (key === undefined || key.equals(inUse.publicKey)) throw refused('the host did not send a new P-256 public key');
  if (!verify('sha256', text, key, Buffer.from(proof, 'base64')))
    throw refused('the host did not prove possession of its new key');
  const issued = await hostCa.issueFor(hostId, publicKey);
  if (issued === undefined) throw refused('the host did not send a new P-256 public key');
  // The host may have been re-enrolled or revoked while the certificate was being signed.
  const identity = await findIdentity(database, hostId);
  if (identity === undefined || identity.superseded !== null || identity.revoked !== null)
    throw refused('the host is no longer enrolled');
  await commit(database, addCertificate(hostId, issued));
  return issued.pem;
}

const refused = (reason: string): ControllerError => new ControllerError('bad_renewal', reason);
