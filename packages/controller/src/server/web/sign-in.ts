import type { IncomingMessage, ServerResponse } from 'node:http';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Parts } from '../../api/parts.ts';
import { isEmailKey } from '../../auth/oidc/person.ts';
import { SIGN_IN_S } from '../../auth/oidc/provider.ts';
import { grantsOfGroups } from '../../auth/operators/groups.ts';
import { faultFor } from '../../fault.ts';
import { recordAuditEntry } from '../../store/access/audit.ts';
import { sendJson } from '../http/respond.ts';
import { cliRequestIn, exchangeCode, sendConsentPage } from './cli-sign-in.ts';
import { cookie, cookieNamed } from './cookies.ts';
import { addressOf, sessionCookie } from './session.ts';

/**
 * Holds the sign-in state while the user is at the provider. It is `SameSite=Lax` because a strict cookie, like the
 * session's, isn't sent on a cross-site redirect.
 */
const STATE_COOKIE = '__Host-rolecall-sign-in';
/** Carries the sign-in error for the page to display. Unlike a URL parameter, it can't be set by another site. */
const ERROR_COOKIE = '__Host-rolecall-refused';
const MAX_ERROR_LENGTH = 3_000;

type SignInDeps = Pick<Parts, 'sessions' | 'provider' | 'groups' | 'log' | 'pageUrl'>;

/**
 * `/sign-in` returns the provider's name, `/sign-in/begin` redirects to it, and `/sign-in/callback` handles the return.
 * `/sign-in/cli` tells the command line where browsers sign in.
 */
export const signInRoutes = {
  POST: exchangeCode,
  GET: async (parts: SignInDeps, request: IncomingMessage, response: ServerResponse, [step]: readonly string[]) => {
    if (step === undefined) return sendJson(response, 200, { provider: parts.provider?.title ?? null });
    if (step === 'cli' && parts.provider !== undefined) return sendJson(response, 200, { url: parts.pageUrl });
    if (step !== 'begin' && step !== 'callback') throw new ControllerError('not_found', 'not found');
    try {
      await (step === 'begin' ? begin : finish)(parts, request, response);
    } catch (error) {
      const { message, hint } = faultFor(error);
      parts.log.warn({ err: error }, 'sign-in failed');
      const encoded = encodeURIComponent(JSON.stringify({ code: 'refused', message: message.slice(0, 500), hint }));
      const refused = cookie(ERROR_COOKIE, encoded.length > MAX_ERROR_LENGTH ? '' : encoded, {
        seconds: 60,
        more: 'SameSite=Strict',
      });
      redirect(response, '/', [refused, expiredCookie(STATE_COOKIE)]);
    }
  },
};

const originOf = ({ headers }: IncomingMessage): string => `https://${headers.host}`;

const expiredCookie = (name: `__Host-${string}`): string => cookie(name, '', { seconds: 0, more: 'HttpOnly' });

function redirect(response: ServerResponse, location: string, cookies: readonly string[]): void {
  response.writeHead(302, { location, 'set-cookie': [...cookies], 'cache-control': 'no-store' }).end();
}

async function begin({ provider }: SignInDeps, request: IncomingMessage, response: ServerResponse): Promise<void> {
  if (provider === undefined) throw new ControllerError('not_found', 'single sign-on is not configured');
  const returnTo = new URL(request.url ?? '/', originOf(request)).searchParams.get('to') ?? '/';
  const begun = await provider.begin(`${originOf(request)}/sign-in/callback`, returnTo.slice(0, 1_000));
  redirect(response, begun.url, [
    cookie(STATE_COOKIE, begun.cookie, { seconds: SIGN_IN_S, more: 'HttpOnly; SameSite=Lax' }),
  ]);
}

async function finish(parts: SignInDeps, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const { provider, sessions, groups } = parts;
  if (provider === undefined) throw new ControllerError('not_found', 'single sign-on is not configured');
  const person = await provider.finish(`${originOf(request)}${request.url}`, cookieNamed(request, STATE_COOKIE), {
    needsEmail: [...groups().keys()].some(isEmailKey),
  });
  const mappedGroups = [...person.groups, ...person.emailKeys].filter((group) => groups().has(group));
  if (grantsOfGroups(groups(), mappedGroups).length === 0) {
    const groupList = person.groups.length === 0 ? 'none' : person.groups.slice(0, 20).join(', ');
    const personal = person.emailKeys.map((key) => `An admin can add "${key}" to the groups file. `).join('');
    throw new ControllerError('no_group', `${person.name} is not in any group with access to this controller`, {
      hint: `${personal}Your groups according to ${provider.title}: ${groupList}`,
    });
  }
  const subject = `${provider.title} ${person.subject}, groups ${mappedGroups.join(', ')}`;
  const identity = { name: person.name, groups: mappedGroups };
  const cli = cliRequestIn(person.path);
  if (cli !== undefined) {
    const code = sessions.loginCodes.issue({ identity, subject }, cli.challenge);
    response.setHeader('set-cookie', expiredCookie(STATE_COOKIE));
    return sendConsentPage(response, cli, person.name, code);
  }
  const value = await sessions.open(
    identity,
    addressOf(request),
    recordAuditEntry({ operator: person.name, verb: 'sign-in', subject }),
  );
  redirect(response, pathWithin(person.path, originOf(request)), [sessionCookie(value), expiredCookie(STATE_COOKIE)]);
}

/** Restricts a redirect target to our own origin, to prevent open redirects. */
function pathWithin(path: string, origin: string): string {
  const url = URL.canParse(path, origin) ? new URL(path, origin) : undefined;
  return url?.origin === origin ? `${url.pathname.replace(/^\/+/, '/')}${url.search}` : '/';
}
