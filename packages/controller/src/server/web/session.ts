import type { IncomingMessage, ServerResponse } from 'node:http';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { z } from 'zod';
import type { Parts } from '../../api/parts.ts';
import type { Operator } from '../../auth/operators/operators.ts';
import { plainAddress } from '../http/plain-address.ts';
import { ANONYMOUS_BODY, readJson, sendJson } from '../http/respond.ts';
import { cookie, cookieNamed } from './cookies.ts';

const COOKIE = '__Host-rolecall';
const COOKIE_ATTRIBUTES = 'HttpOnly; SameSite=Strict';
const WEEK_S = 604_800;

/** Returns the client's address, or null if the socket is closed. */
export const addressOf = ({ socket: { remoteAddress } }: IncomingMessage): string | null =>
  remoteAddress === undefined ? null : plainAddress(remoteAddress);

/** Builds the session cookie for a signed-in browser. */
export const sessionCookie = (value: string): string =>
  cookie(COOKIE, value, { seconds: WEEK_S, more: COOKIE_ATTRIBUTES });

const SignIn = z.union([
  z.strictObject({ token: z.string().max(200) }),
  /** From the link that `controller web` prints. */
  z.strictObject({ ticket: z.string().max(200) }),
]);

type Signed = Pick<Parts, 'operators' | 'sessions'>;

/** Returns true if the request comes from our own page and not from another site open in the same browser. */
export const isOwnOrigin = ({ headers }: IncomingMessage): boolean =>
  headers.host !== undefined && headers.origin === `https://${headers.host}`;

const cookieOf = (request: IncomingMessage): string | undefined => cookieNamed(request, COOKIE);

/**
 * Returns the operator who is signed in with the request's session.
 * @throws ControllerError `not_allowed` for a cross-origin request, `signed_out` if there is no valid session
 */
export async function operatorInBrowser(
  { sessions }: Pick<Parts, 'sessions'>,
  request: IncomingMessage,
): Promise<Operator> {
  if (!isOwnOrigin(request)) throw new ControllerError('not_allowed', 'cross-origin requests are not allowed');
  const value = cookieOf(request);
  const operator = value === undefined ? undefined : await sessions.operatorOf(value);
  if (operator !== undefined) return operator;
  // Not `no_operator`, which counts as a token guess: an open page sends requests often.
  throw new ControllerError('signed_out', 'this browser is not signed in', { hint: 'sign in again' });
}

/** Returns the fields of the signed-in operator that the page receives. */
const personOf = ({ name, access, grants }: Operator) => ({ name, access, grants });

/** `/session`: get the current user, sign in and sign out. */
export const sessionRoutes = {
  GET: async ({ sessions }: Signed, request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const value = cookieOf(request);
    const operator = value === undefined ? undefined : await sessions.operatorOf(value);
    if (operator === undefined) throw new ControllerError('signed_out', 'this browser is not signed in');
    sendJson(response, 200, personOf(operator));
  },
  POST: async ({ operators, sessions }: Signed, request: IncomingMessage, response: ServerResponse): Promise<void> => {
    if (!isOwnOrigin(request)) throw new ControllerError('not_allowed', 'cross-origin sign-in is not allowed');
    const parsed = SignIn.safeParse(await readJson(request, ANONYMOUS_BODY));
    if (!parsed.success)
      throw new ControllerError('malformed', 'expected a token or a sign-in link from controller web');
    const credentials = parsed.data;
    const operator =
      'token' in credentials
        ? await operators.identify(`Bearer ${credentials.token.trim()}`)
        : await sessions.redeem(credentials.ticket);
    if (operator === undefined) throw signInError(credentials);
    response.setHeader('set-cookie', sessionCookie(await sessions.open({ name: operator.name }, addressOf(request))));
    sendJson(response, 200, personOf(operator));
  },
  DELETE: async ({ sessions }: Signed, request: IncomingMessage, response: ServerResponse): Promise<void> => {
    if (!isOwnOrigin(request)) throw new ControllerError('not_allowed', 'cross-origin sign-out is not allowed');
    const value = cookieOf(request);
    if (value !== undefined) await sessions.close(value);
    response.setHeader('set-cookie', cookie(COOKIE, '', { seconds: 0, more: COOKIE_ATTRIBUTES }));
    sendJson(response, 200, {});
  },
};

const signInError = (credentials: z.infer<typeof SignIn>): ControllerError =>
  'token' in credentials
    ? new ControllerError('no_operator', 'the controller does not recognise this token', {
        hint: 'create one with: controller tokens create viewer --access view',
      })
    : new ControllerError('no_operator', 'this link has already been used or is more than a minute old', {
        hint: 'run controller web again',
      });
