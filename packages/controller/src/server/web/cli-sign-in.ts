// Sign-in for `controller login`, as in RFC 8252: the browser brings a code to the command's loopback port, and the
// command exchanges it for a token. PKCE makes the code useless to anyone else who sees it.
import type { IncomingMessage, ServerResponse } from 'node:http';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { z } from 'zod';
import type { Parts } from '../../api/parts.ts';
import { ANONYMOUS_BODY, readJson, sendJson } from '../http/respond.ts';
import { addressOf } from './session.ts';

const Exchange = z.strictObject({ code: z.string().max(200), verifier: z.string().max(200) });

/** Returns the port and the PKCE challenge if a sign-in was started by the command line. */
export function cliRequestIn(path: string): { readonly port: number; readonly challenge: string } | undefined {
  const [, port, challenge] = /^\/sign-in\/cli\/(\d{1,5})\/([\w-]{43})$/.exec(path) ?? [];
  return challenge === undefined ? undefined : { port: Number(port), challenge };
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
    throw new ControllerError('no_operator', 'the sign-in code is invalid or more than a minute old', {
      hint: 'run controller login again',
    });
  }
  const { identity, subject } = signedIn;
  const token = sessions.openForCli(identity, addressOf(request), [
    'recordDeed',
    { operator: identity.name, verb: 'sign-in', subject: `${subject}, command line` },
  ]);
  sendJson(response, 200, { token, name: identity.name });
}
