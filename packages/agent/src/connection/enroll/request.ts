import { createHash, createPrivateKey, createPublicKey, sign, X509Certificate } from 'node:crypto';
import { request } from 'node:https';
import { setTimeout as pause } from 'node:timers/promises';
import { checkServerIdentity, type PeerCertificate } from 'node:tls';
import { backoffMs } from '@rolecall/protocol/backoff';
import { sealingPublicKey } from '@rolecall/protocol/sealed-box';
import { AgentError, codeOf, messageOf } from '../../error.ts';
import { routeTo } from '../proxy/route.ts';
import type { ProxySettings } from '../proxy/settings.ts';

/** The private keys that a host generated, in PEM. */
export interface HostKeys {
  readonly key: string;
  readonly sealingKey: string;
}

/** The controller's response to an enrollment request. */
export interface Enrolled {
  readonly hostId: string;
  readonly host: string;
  readonly certificate: string;
  readonly ca: string;
}

/** Returns the text that the new key signs as proof of possession: the purpose, the token and both public keys. */
export const proofText = (token: string, publicKey: string, sealingKey: string): string =>
  `rolecall-enroll-1\n${token}\n${publicKey}\n${sealingKey}`;

/** Builds the request body. The same token and keys always get the same response, so a lost response is harmless. */
export function enrolmentBody(token: string, hostname: string, keys: HostKeys): string {
  const privateKey = createPrivateKey(keys.key);
  const publicKey = createPublicKey(privateKey).export({ type: 'spki', format: 'pem' }).toString();
  const sealingKey = sealingPublicKey(keys.sealingKey);
  const proof = sign('sha256', Buffer.from(proofText(token, publicKey, sealingKey)), privateKey).toString('base64');
  return JSON.stringify({ token, hostname, publicKey, sealingKey, proof });
}

export interface Controller {
  readonly url: string;
  /** The site's CA certificates in PEM. No other CA is trusted. */
  readonly ca: string;
  /** Optional pin for the controller's public key, in curl's `sha256//BASE64` format. Checked in addition to the CA. */
  readonly pin?: string | undefined;
  readonly serverName?: string | undefined;
  /** The proxy to enroll through. It is saved for the agent. */
  readonly proxy?: ProxySettings | undefined;
}

const RESPONSE_TIMEOUT_MS = 30_000;
/** Maximum attempts after a connection reset. Many hosts behind one address may enroll concurrently. */
const MAX_ATTEMPTS = 8;
const MAX_RESPONSE_BYTES = 256 * 1024;

/** Sends the enrollment request. If it is refused, throws an `AgentError` with the controller's message. */
export async function requestEnrolment(controller: Controller, body: string): Promise<Enrolled> {
  const { status, text } = await retryOnReset(() => post(controller, body));
  if (status !== 200) {
    throw new AgentError(
      'enrolment_refused',
      `the controller refused the enrollment: ${errorField(text, 'message') ?? `status ${status}`}`,
      {
        hint: errorField(text, 'hint') ?? 'run `controller enroll` to get a new command for this host',
      },
    );
  }
  return parseResponse(text);
}

/** Retries after a connection reset. This is safe because the request is idempotent. */
async function retryOnReset<T>(send: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await send();
    } catch (error) {
      const isReset = error instanceof AgentError && codeOf(error.cause) === 'ECONNRESET';
      if (!isReset || attempt === MAX_ATTEMPTS) throw error;
      await pause(Math.random() * backoffMs(attempt, 1_000, 8_000));
    }
  }
}

function post(controller: Controller, body: string): Promise<{ readonly status: number; readonly text: string }> {
  return new Promise((resolve, reject) => {
    const url = new URL('/enroll', controller.url);
    const fail = (cause: unknown) =>
      reject(
        new AgentError('unreachable', `cannot reach the controller at ${controller.url}: ${messageOf(cause)}`, {
          hint: 'check that this host can reach that address, and that the enrollment command came from this controller',
          cause,
        }),
      );
    const options = {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'content-length': Buffer.byteLength(body) },
      ca: controller.ca,
      minVersion: 'TLSv1.3' as const,
      timeout: RESPONSE_TIMEOUT_MS,
      agent: routeTo(url, controller.proxy ?? {}),
      ...(controller.serverName === undefined ? {} : { servername: controller.serverName }),
      checkServerIdentity: (name: string, certificate: PeerCertificate) =>
        checkServerIdentity(name, certificate) ?? checkPin(controller.pin, certificate),
    };
    const outgoing = request(url, options, (response) => {
      collect(response).then((text) => resolve({ status: response.statusCode ?? 0, text }), fail);
    });
    outgoing.on('timeout', () => outgoing.destroy(new Error(`timed out after ${RESPONSE_TIMEOUT_MS} ms`)));
    outgoing.on('error', fail);
    outgoing.end(body);
  });
}

function checkPin(pin: string | undefined, certificate: PeerCertificate): Error | undefined {
  if (pin === undefined) return undefined;
  const found = pinOf(certificate.raw);
  return found === pin ? undefined : new Error(`its key ${found} does not match the pinned key ${pin}`);
}

async function collect(response: AsyncIterable<Buffer>): Promise<string> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of response) {
    bytes += chunk.length;
    if (bytes > MAX_RESPONSE_BYTES) throw new Error('the response is too large');
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString('utf8');
}

/** Extracts the message from an error response: `{ error: { message } }` or `{ message }`. */
function errorField(text: string, field: 'message' | 'hint'): string | undefined {
  const body = parseObject(text);
  const error: unknown = Reflect.get(body, 'error');
  const value: unknown = Reflect.get(typeof error === 'object' && error !== null ? error : body, field);
  return typeof value === 'string' ? value.slice(0, 1000) : undefined;
}

function parseResponse(text: string): Enrolled {
  const body = parseObject(text);
  const [hostId, host, certificate, ca] = ['hostId', 'host', 'certificate', 'ca'].map((name): unknown =>
    Reflect.get(body, name),
  );
  if (
    typeof hostId === 'string' &&
    typeof host === 'string' &&
    typeof certificate === 'string' &&
    typeof ca === 'string'
  ) {
    return { hostId, host, certificate, ca };
  }
  throw new AgentError('enrolment_refused', "the controller's enrollment response does not contain a certificate");
}

function parseObject(text: string): object {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' && value !== null ? value : {};
  } catch {
    return {};
  }
}

/** Returns a certificate's public key pin in the format of curl's `--pinnedpubkey`. */
function pinOf(certificate: Buffer): string {
  const key = new X509Certificate(certificate).publicKey.export({ type: 'spki', format: 'der' });
  return `sha256//${createHash('sha256').update(key).digest('base64')}`;
}
