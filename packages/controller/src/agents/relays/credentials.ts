import type { X509Certificate } from 'node:crypto';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { z } from 'zod';
import type { HostCa } from '../../pki/ca/host-ca.ts';
import { relayUri } from '../../pki/ca/issue.ts';
import { pinOf, readPublicKey } from '../../pki/ca/key.ts';
import { recordAuditEntry } from '../../store/access/audit.ts';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { claimRelay, listRelays, type StoredRelay } from '../../store/hosts/relays.ts';
import { hashOfToken } from '../enroll/tokens.ts';
import { JoinRequest, type JoinResponse } from './messages.ts';

interface Parts {
  readonly database: Database;
  readonly hostCa: HostCa;
}

/** Exchanges a join token for a certificate. Repeating the request with the same key is safe. */
export async function joinRelay({ database, hostCa }: Parts, body: unknown): Promise<z.infer<typeof JoinResponse>> {
  const request = JoinRequest.safeParse(body).data;
  const key = request && readPublicKey(request.publicKey);
  if (request === undefined || key === undefined) throw new ControllerError('malformed', 'invalid join request');
  const hash = hashOfToken(request.secret);
  const relay = (await listRelays(database)).find(({ tokenHash }) => tokenHash === hash);
  if (relay === undefined) throw new ControllerError('unknown_token', 'the controller does not recognise this token');
  if (relay.tokenExpires <= Date.now()) throw new ControllerError('expired_token', 'this token has expired');
  const [isClaimed] = await commit(database, claimRelay(hash, pinOf(key)));
  if (!isClaimed) throw new ControllerError('used_token', 'this token was already used or revoked');
  const { name, url } = relay;
  await commit(
    database,
    recordAuditEntry({ operator: `relay ${name}`, verb: 'relays.join', subject: `key ${pinOf(key)}` }),
  );
  return { name, url, certificate: (await hostCa.issueForRelay(relay, key)).pem };
}

/**
 * Returns the relay that a client certificate belongs to.
 * @throws ControllerError `not_allowed`
 */
export async function identifyRelay({ database, hostCa }: Parts, certificate: X509Certificate): Promise<StoredRelay> {
  const refusal = (reason: string) => new ControllerError('not_allowed', reason);
  if (!hostCa.made(certificate)) throw refusal('the certificate was not issued by this controller');
  if (Date.now() > certificate.validToDate.getTime()) throw refusal('the certificate has expired');
  const names = certificate.subjectAltName?.split(', ') ?? [];
  const relay = (await listRelays(database)).find(({ name }) => names.includes(`URI:${relayUri(name)}`));
  if (relay === undefined) throw refusal('the certificate does not belong to a relay');
  if (relay.revoked !== null) throw refusal(`the relay ${relay.name} was revoked`);
  if (relay.pin !== pinOf(certificate.publicKey)) throw refusal(`the relay ${relay.name} was replaced`);
  return relay;
}

/** @throws ControllerError `not_found` */
export async function relayNamed(database: Database, name: string): Promise<StoredRelay> {
  const relay = (await listRelays(database)).find((candidate) => candidate.name === name);
  if (relay !== undefined) return relay;
  throw new ControllerError('not_found', `unknown relay "${name}".`, { hint: 'List them with: controller relays' });
}

/** Returns the address at which a new host enrolls, and the key that it must find there. */
export async function enrollmentEndpoint(
  parts: Parts & { readonly url: string },
  relay: string | null,
): Promise<{ readonly url: string; readonly pin: string }> {
  if (relay === null) return { url: parts.url, pin: parts.hostCa.pin };
  const { url, pin, revoked } = await relayNamed(parts.database, relay);
  if (revoked !== null) throw new ControllerError('usage', `the relay ${relay} was revoked.`);
  if (pin === null) throw new ControllerError('usage', `the relay ${relay} has not joined yet. Start it first.`);
  return { url, pin };
}
