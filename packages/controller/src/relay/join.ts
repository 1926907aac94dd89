import { rmSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { join } from 'node:path';
import { ApiError } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { hashOfToken } from '../agents/enroll/tokens.ts';
import { JOIN_PREFIX, JoinResponse, JoinToken } from '../agents/relays/messages.ts';
import { loadOrCreateKey } from '../pki/ca/key.ts';
import { ANONYMOUS_BODY, readJson } from '../server/http/respond.ts';
import { type RelaySettings, readSettings, writeSettings } from './settings.ts';

const TIMEOUT_MS = 20_000;
const NEW_TOKEN = "To get a token, pass the relay's name and URL to `controller relays add` on the controller";

/** Returns the relay's settings. Joins the controller first if `token` is a new one. */
export async function loadOrJoin(directory: string, token: string | undefined): Promise<RelaySettings> {
  const saved = readSettings(directory);
  if (saved !== undefined && (token === undefined || saved.tokenHash === hashOfToken(token))) return saved;
  if (token === undefined)
    throw new ControllerError('usage', `there is no relay in ${directory} yet, so --join is required.`, {
      hint: NEW_TOKEN,
    });
  const { controllers, ca, secret } = parseToken(token);
  // Only the same key may repeat a request whose response was lost.
  const keyFile = join(directory, 'joining.key');
  const { privateKey, publicKey } = loadOrCreateKey(keyFile);
  const body = JSON.stringify({ secret, publicKey: publicKey.export({ type: 'spki', format: 'pem' }) });
  const joined = JoinResponse.parse(await postToLeader(controllers, ca, body));
  const key = privateKey.export({ type: 'pkcs8', format: 'pem' }).toString();
  const settings = { ...joined, key, ca, controllers, tokenHash: hashOfToken(token) };
  writeSettings(directory, settings);
  rmSync(keyFile);
  return settings;
}

function parseToken(token: string): JoinToken {
  try {
    return JoinToken.parse(JSON.parse(Buffer.from(token.slice(JOIN_PREFIX.length), 'base64url').toString()));
  } catch (cause) {
    throw new ControllerError('usage', 'the join token is invalid or incomplete.', { hint: NEW_TOKEN, cause });
  }
}

async function postToLeader(controllers: readonly string[], ca: string, body: string): Promise<unknown> {
  const failures: string[] = [];
  for (const url of controllers) {
    const options = { method: 'POST', ca, agent: false, signal: AbortSignal.timeout(TIMEOUT_MS) };
    const response = await new Promise<IncomingMessage | Error>((resolve) =>
      request(`${url}/relay`, { ...options, minVersion: 'TLSv1.3' }, resolve)
        .on('error', resolve)
        .end(body),
    );
    if (response instanceof Error) failures.push(`${url}: ${response.message}`);
    else if (response.statusCode === 503) {
      response.destroy();
      failures.push(`${url} is a standby, or still starting`);
    } else {
      const document = await readJson(response, ANONYMOUS_BODY);
      if (response.statusCode === 200) return document;
      const { code, message } = ApiError.parse(document).error;
      throw new ControllerError(code, `${url} refused the relay: ${message}.`, { hint: `${NEW_TOKEN} --replace` });
    }
  }
  throw new ControllerError('no_controller', `cannot reach a controller: ${failures.join('; ')}.`);
}
