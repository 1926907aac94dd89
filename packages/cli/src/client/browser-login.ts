import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import type { ApiError } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { RefusedError } from './client.ts';
import { sendRequest } from './send.ts';

const REQUEST_TIMEOUT_MS = 30_000;
const SIGN_IN_MINUTES = 5;

interface Server {
  readonly url: URL;
  readonly ca: string | undefined;
}

export async function requestSignIn(
  server: Server,
  body?: object,
  path = '/sign-in/cli',
): Promise<{ readonly status: number; readonly reply: unknown }> {
  const response = await sendRequest(
    { by: 'https', token: '', ...server },
    {
      ...{ method: body === undefined ? 'GET' : 'POST', path, headers: {} },
      ...{ body: body === undefined ? '' : JSON.stringify(body), signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) },
    },
    (cause) => new ControllerError('no_controller', `cannot reach ${server.url.origin}: ${cause.message}`, { cause }),
  );
  const reply = await json(response.body).catch((cause: unknown) => {
    throw new ControllerError('no_controller', `${server.url.origin} is not a controller, or is still starting`, {
      cause,
    });
  });
  if (response.status !== 200 && response.status !== 404) throw new RefusedError((reply as ApiError).error);
  return { status: response.status, reply };
}

/** Returns the origin at which browsers sign in, or undefined if the controller has no OpenID sign-in for commands. */
export async function signInOrigin(server: Server): Promise<string | undefined> {
  const { status, reply } = await requestSignIn(server);
  return status === 404 ? undefined : new URL((reply as { url?: string }).url ?? server.url).origin;
}

/** Lets the user sign in with a browser on this machine, and returns the token of the new session. */
export async function browserLogin(
  server: Server,
  origin: string,
  show: (link: string, checkCode: string) => void,
): Promise<string> {
  const verifier = randomBytes(32).toString('base64url');
  const challenge = createHash('sha256').update(verifier).digest('base64url');
  const listener = process.getBuiltinModule('node:http').createServer((incoming, response) => {
    const { searchParams } = new URL(incoming.url ?? '/', 'http://127.0.0.1');
    const isOurs = searchParams.get('state') === challenge;
    response.writeHead(isOurs ? 200 : 404, { 'content-type': 'text/plain; charset=utf-8' });
    if (isOurs) response.end('Return to the terminal.\n', () => listener.emit('code', searchParams.get('code') ?? ''));
    else response.end();
  });
  await once(listener.listen(0, '127.0.0.1'), 'listening');
  try {
    const { port } = listener.address() as AddressInfo;
    show(`${origin}/sign-in/begin?to=/sign-in/cli/${port}/${challenge}`, challenge.slice(0, 8));
    const [code] = await once(listener, 'code', { signal: AbortSignal.timeout(SIGN_IN_MINUTES * 60_000) }).catch(() => {
      throw new ControllerError('timed_out', `the sign-in did not finish within ${SIGN_IN_MINUTES} minutes.`, {
        hint: 'The browser shows why a sign-in was refused. It must run on this machine; otherwise use --with-token.',
      });
    });
    return ((await requestSignIn(server, { code, verifier })).reply as { token: string }).token;
  } finally {
    listener.close().closeAllConnections();
  }
}
