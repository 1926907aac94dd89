import { get, type IncomingMessage } from 'node:http';
import { gunzipSync } from 'node:zlib';
import { isPlainExposition } from './exposition.ts';

/** All targets are read at once, within the memory limit of a probe. */
const MAX_BYTES = 2 * 1024 * 1024;

/** As Prometheus 2.42 sends them. They decide which format a target replies in. */
const HEADERS = {
  Accept:
    'application/openmetrics-text;version=1.0.0,application/openmetrics-text;version=0.0.1;q=0.75,text/plain;version=0.0.4;q=0.5,*/*;q=0.1',
  'Accept-Encoding': 'gzip',
};

async function pageOf(response: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of response) {
    size += chunk.length;
    if (size > MAX_BYTES) throw new Error('the response is too large');
    chunks.push(chunk);
  }
  const body = Buffer.concat(chunks);
  const isCompressed = response.headers['content-encoding'] === 'gzip';
  const bytes = isCompressed ? gunzipSync(body, { maxOutputLength: MAX_BYTES }) : body;
  return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
}

/** Returns true if the URL serves metrics that Prometheus accepts, and false if that is in doubt. Never throws. */
export async function servesMetrics(url: string, timeoutMs: number): Promise<boolean> {
  try {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      get(url, { headers: HEADERS, signal: AbortSignal.timeout(timeoutMs) }, resolve).on('error', reject);
    });
    const page = await pageOf(response);
    const isText = /^text\/plain(; ?(version|charset|escaping)=[\w.-]+)*$/.test(response.headers['content-type'] ?? '');
    return response.statusCode === 200 && isText && isPlainExposition(page);
  } catch {
    return false;
  }
}
