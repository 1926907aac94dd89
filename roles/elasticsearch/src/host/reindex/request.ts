import type { Method } from '../api/transport.ts';
import type { Session } from '../session.ts';
import { RawJson, stringify } from './raw-json.ts';

/** Sends a request that may take minutes. Its body may contain parts of earlier replies. */
export async function request({ client }: Session, method: Method, path: string, content?: object): Promise<RawJson> {
  const body = content === undefined || Buffer.isBuffer(content) ? content : Buffer.from(stringify(content));
  return new RawJson(await client.send(method, path, { body, timeoutMs: 300_000 }));
}
