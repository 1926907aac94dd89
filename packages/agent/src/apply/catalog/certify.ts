import { createPublicKey, sign } from 'node:crypto';
import { serviceCertificateText } from '@rolecall/protocol/services-authority';
import type { Host } from '@rolecall/resources';
import { ResourceError } from '@rolecall/resources/error';
import { type ControllerAddress, type Identity, postJson } from '../../connection/client.ts';
import { fetchWithRetries } from './fetch-with-retries.ts';

/**
 * Retries for two minutes on average and four at most. Work continues while a host is offline, so the controller may be
 * unreachable.
 */
const MAX_ATTEMPTS = 8;

/**
 * Requests a signature from the controller for a certificate that an assignment declares. The private key never leaves
 * this host.
 */
export const certifyFor =
  (
    { address, identity }: { readonly address: ControllerAddress; readonly identity: Identity },
    assignment: string,
  ): NonNullable<Host['certify']> =>
  async ({ path, names, key }) => {
    const publicKey = createPublicKey(key).export({ type: 'spki', format: 'pem' }).toString();
    const text = Buffer.from(serviceCertificateText(assignment, path, publicKey));
    const proof = sign(key.asymmetricKeyType === 'ed25519' ? null : 'sha256', text, key).toString('base64');
    const request = { assignment, path, names, publicKey, proof };
    const send = () => postJson(address, identity, '/service-certificate', request);
    const { status, body } = await fetchWithRetries(send, MAX_ATTEMPTS);
    if (status === 200 && typeof body.certificate === 'string') return body.certificate;
    const reason = (body.error as { readonly message?: unknown } | undefined)?.message;
    throw new ResourceError(
      'not_certified',
      `the controller did not issue a certificate for ${path}: ${reason ?? `status ${status}`}.`,
    );
  };
