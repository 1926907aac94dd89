import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Context } from '../context.ts';
import { requestSignIn } from './browser-login.ts';

const TIMEOUT_MS = 30_000;

/** GitLab puts the token into a variable. GitHub hands it out on request. */
async function jobToken(environment: Context['environment'], audience: string): Promise<string> {
  const {
    ROLECALL_ID_TOKEN: given,
    ACTIONS_ID_TOKEN_REQUEST_URL: address,
    ACTIONS_ID_TOKEN_REQUEST_TOKEN: bearer,
  } = environment;
  if (given) return given;
  if (!address || !bearer) {
    throw new ControllerError('no_token', 'this job has no OpenID Connect token.', {
      hint: 'On GitHub, add the permission "id-token: write". On GitLab, add ROLECALL_ID_TOKEN to "id_tokens".',
    });
  }
  try {
    const url = new URL(address);
    url.searchParams.set('audience', audience);
    const response = await fetch(url, {
      headers: { authorization: `Bearer ${bearer}` },
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    if (!response.ok) throw new Error(`HTTP ${response.status}`);
    return ((await response.json()) as { value: string }).value;
  } catch (cause) {
    throw new ControllerError('no_token', `could not get this job's token from GitHub: ${(cause as Error).message}`, {
      cause,
    });
  }
}

/** Exchanges a CI job's OpenID Connect token for the token of a session. */
export async function ciLogin(
  server: Parameters<typeof requestSignIn>[0],
  environment: Context['environment'],
): Promise<string> {
  const { status, reply } = await requestSignIn(
    server,
    { token: await jobToken(environment, server.url.origin) },
    '/ci-sign-in',
  );
  if (status === 404)
    throw new ControllerError('no_token', `${server.url.origin} is too old to sign in CI jobs. Upgrade it.`);
  return (reply as { token: string }).token;
}
