import { generateKeyPairSync, randomBytes, sign } from 'node:crypto';
import { Agent, request } from 'node:https';
import { fetchWithRetries } from '../../packages/agent/src/apply/catalog/fetch-with-retries.ts';
import { AgentError } from '../../packages/agent/src/error.ts';
import { type Identity, nameOf } from './identity.ts';

/** A TLS handshake for each host would be most of the set-up time. */
const connections = new Agent({ keepAlive: true });

/** The controller's port and CA certificate (PEM). */
export interface Place {
  readonly port: number;
  readonly ca: string;
  /** The URL of a relay to enroll through. */
  readonly relay?: string | undefined;
}

/** Enrolls hosts with limited concurrency, as the join script does. Each has its own keys, name and proof. */
export async function enrolHosts(
  place: Place,
  token: string,
  indexes: readonly number[],
  concurrency = 16,
): Promise<readonly Identity[]> {
  const pending = indexes.values();
  const done: Identity[] = [];
  const work = async (): Promise<void> => {
    for (const index of pending) done.push(await enrolOne(place, token, index));
  };
  await Promise.all(Array.from({ length: concurrency }, work));
  return done.sort((a, b) => a.index - b.index);
}

async function enrolOne(place: Place, token: string, index: number): Promise<Identity> {
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const pem = publicKey.export({ type: 'spki', format: 'pem' }).toString();
  // No secrets are sealed for these hosts, so any 32 bytes will do.
  const sealingKey = randomBytes(32).toString('base64');
  const signedData = Buffer.from(`rolecall-enroll-1\n${token}\n${pem}\n${sealingKey}`);
  const proof = sign('sha256', signedData, privateKey).toString('base64');
  const host = nameOf(index);
  const asked = JSON.stringify({ token, hostname: host, publicKey: pem, sealingKey, proof });
  // Enrollment is idempotent for the same keys, so retrying is safe.
  const { status, text } = await fetchWithRetries(() => post(place, asked));
  if (status !== 200) throw new Error(`${host} was not enrolled: status ${status}, ${text.trim()}`);
  const { certificate } = JSON.parse(text) as { readonly certificate: string };
  return {
    host,
    index,
    relay: place.relay,
    key: privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(),
    certificate,
  };
}

const post = ({ port, ca, relay }: Place, body: string): Promise<{ readonly status: number; readonly text: string }> =>
  new Promise((resolve, reject) => {
    const headers = { 'content-type': 'application/json', 'content-length': Buffer.byteLength(body) };
    const options = {
      ca,
      method: 'POST',
      path: '/enroll',
      headers,
      agent: connections,
      timeout: 30_000,
    };
    const asked = request(relay ?? `https://127.0.0.1:${port}`, options, (response) => {
      let text = '';
      response.setEncoding('utf8');
      response.on('data', (chunk: string) => {
        text += chunk;
      });
      response.on('end', () => resolve({ status: response.statusCode ?? 0, text }));
      response.on('error', reject);
    });
    asked.on('timeout', () => asked.destroy(new Error('enrollment timed out after 30 s')));
    asked.on('error', (cause) =>
      reject(new AgentError('unreachable', `enrollment failed: ${cause.message}`, { cause })),
    );
    asked.end(body);
  });
