import { get, type IncomingMessage } from 'node:http';
import { ConnectionError, messageOf } from '@rolecall/roles/program';

const TIMEOUT_MS = 3_000;
/** The list of targets has about a kilobyte for each. */
const MAX_BYTES = 256 * 1024 * 1024;

export type Get = (path: string) => Promise<{ readonly status: number; readonly body: string }>;

async function bodyOf(response: IncomingMessage): Promise<string> {
  let body = '';
  for await (const chunk of response.setEncoding('utf8')) {
    body += chunk;
    if (body.length > MAX_BYTES) throw new Error('the response is too large');
  }
  return body;
}

/** Returns a client for the arguments ADDRESS PORT PREFIX. It does not use `fetch`, which refuses some ports. */
export const connect =
  ([host, port, prefix = '']: readonly string[]): Get =>
  async (path) => {
    try {
      const response = await new Promise<IncomingMessage>((resolve, reject) => {
        get({ host, port, path: prefix + path, signal: AbortSignal.timeout(TIMEOUT_MS) }, resolve).on('error', reject);
      });
      return { status: response.statusCode ?? 0, body: await bodyOf(response) };
    } catch (cause) {
      throw new ConnectionError(`GET ${prefix}${path} failed: ${messageOf(cause)}`, { wasSent: true, cause });
    }
  };
