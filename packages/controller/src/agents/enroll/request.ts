import { createHash, verify } from 'node:crypto';
import { HostName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { z } from 'zod';
import { readPublicKey } from '../../pki/ca/key.ts';

/** 32 bytes in base64. */
const SEALING_KEY = /^[A-Za-z0-9+/]{43}=$/;

/** An enrollment request: the host's public keys, and proof that it holds the private key. */
export const EnrolRequest = z.strictObject({
  token: z.string().max(200),
  hostname: z.string().max(255),
  /** A P-256 key, as SubjectPublicKeyInfo in PEM. */
  publicKey: z.string().max(1_000),
  sealingKey: z.string().regex(SEALING_KEY),
  /** Base64 ECDSA signature (SHA-256) over the token and both keys. */
  proof: z.base64().max(200),
});
export type EnrolRequest = z.infer<typeof EnrolRequest>;

/** @throws ControllerError `bad_enrolment` unless the sender holds the private key */
export function checkProof({ token, publicKey, sealingKey, proof }: EnrolRequest): void {
  const key = readPublicKey(publicKey);
  if (key === undefined) throw new ControllerError('bad_enrolment', 'the host did not send a P-256 public key');
  const text = `rolecall-enroll-1\n${token}\n${publicKey}\n${sealingKey}`;
  if (!verify('sha256', Buffer.from(text), key, Buffer.from(proof, 'base64'))) {
    throw new ControllerError('bad_enrolment', 'the host did not prove possession of its key');
  }
}

/** Returns a hash that identifies a host's keys. */
export const keyHash = ({ publicKey, sealingKey }: EnrolRequest): string =>
  createHash('sha256').update(`${publicKey}\n${sealingKey}`).digest('hex');

/** Derives the host's name from the first label of its hostname, in lower case. */
export function claimedName(hostname: string): HostName {
  const name = HostName.safeParse(hostname.split('.')[0]?.toLowerCase());
  if (name.success) return name.data;
  throw new ControllerError('bad_host_name', `the host reported an invalid host name: "${hostname}"`, {
    hint: 'choose a name with the --host option of `controller enroll`',
  });
}
