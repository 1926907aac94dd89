// Sign-in for `controller login`, as in RFC 8252: the browser brings a code to the command's loopback port, and the
// command exchanges it for a token. PKCE makes the code useless to anyone else who sees it.
import type { IncomingMessage, ServerResponse } from 'node:http';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { z } from 'zod';
import type { Parts } from '../../api/parts.ts';
import { recordAuditEntry } from '../../store/access/audit.ts';
import { ANONYMOUS_BODY, readJson, sendJson } from '../http/respond.ts';
import { addressOf } from './session.ts';

const Exchange = z.strictObject({ code: z.string().max(200), verifier: z.string().max(200) });

interface CliRequest {
  readonly port: number;
  readonly challenge: string;
}

/** Returns the port and the PKCE challenge if a sign-in was started by the command line. */
export function cliRequestIn(path: string): CliRequest | undefined {
  const [, port, challenge] = /^\/sign-in\/cli\/(\d{1,5})\/([\w-]{43})$/.exec(path) ?? [];
  return challenge === undefined ? undefined : { port: Number(port), challenge };
}

const escapeHtml = (text: string): string => text.replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`);

/** Asks before the code goes to the port, where another user of the machine could be listening (RFC 8252, 8.6). */
export function sendConsentPage(
  response: ServerResponse,
  { port, challenge }: CliRequest,
  name: string,
  code: string,
): void {
  response.writeHead(200, {
    'content-type': 'text/html; charset=utf-8',
    'content-security-policy': "default-src 'none'; frame-ancestors 'none'",
    'cache-control': 'no-store',
    'referrer-policy': 'no-referrer',
  });
  response.end(`<!doctype html>
<html lang="en">
<meta name="color-scheme" content="light dark">
<title>Sign in to the Rolecall command line</title>
<h1>Sign in to the command line?</h1>
<p>Continue only if you ran <code>controller login</code>, and it shows <strong>${challenge.slice(0, 8)}</strong>.</p>
<p><a href="http://127.0.0.1:${port}/?code=${code}&amp;state=${challenge}">Continue as ${escapeHtml(name)}</a></p>
</html>
`);
}

/** `POST /sign-in/cli`: exchanges a code for a token. */
export async function exchangeCode(
  { sessions }: Pick<Parts, 'sessions'>,
  request: IncomingMessage,
  response: ServerResponse,
  [step]: readonly string[],
): Promise<void> {
  if (step !== 'cli') throw new ControllerError('not_found', 'not found');
  const parsed = Exchange.safeParse(await readJson(request, ANONYMOUS_BODY));
  if (!parsed.success) throw new ControllerError('malformed', 'expected a code and a verifier');
  const signedIn = sessions.loginCodes.redeem(parsed.data.code, parsed.data.verifier);
  if (signedIn === undefined) {
    throw new ControllerError('no_operator', 'the sign-in code is invalid or more than five minutes old', {
      hint: 'run controller login again',
    });
  }
  const { identity, subject } = signedIn;
  const token = await sessions.openForCli(
    identity,
    addressOf(request),
    recordAuditEntry({ operator: identity.name, verb: 'sign-in', subject: `${subject}, command line` }),
  );
  sendJson(response, 200, { token, name: identity.name });
}
