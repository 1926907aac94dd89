import { createHmac, hash, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { z } from 'zod';
import type { Parts } from '../api/parts.ts';
import type { CiRules } from '../auth/oidc/ci.ts';
import { recordAuditEntry } from '../store/access/audit.ts';
import { followedSites } from '../store/records.ts';
import type { Follower } from '../workflow/git/follower.ts';
import { ANONYMOUS_BODY, readJson, sendJson } from './http/respond.ts';
import { addressOf } from './web/session.ts';

/** The size limit of GitHub's payloads. The body is hashed as it arrives, and never kept. */
const MAX_PAYLOAD_BYTES = 25 * 1024 ** 2;

/** The request and the response of `POST /ci-sign-in`. */
export const CiSignIn = z.strictObject({ token: z.string() });
export const CiSession = z.strictObject({ token: z.string(), name: z.string() });

const isEqual = (a: string, b: string): boolean =>
  timingSafeEqual(hash('sha256', a, 'buffer'), hash('sha256', b, 'buffer'));

/** GitHub, Gitea and Forgejo sign the body. GitLab sends the secret itself. */
async function isAuthentic(request: IncomingMessage, secret: string): Promise<boolean> {
  const hmac = createHmac('sha256', secret);
  const timer = setTimeout(() => request.destroy(), ANONYMOUS_BODY.withinMs);
  let size = 0;
  try {
    for await (const chunk of request as AsyncIterable<Buffer>) {
      size += chunk.length;
      if (size > MAX_PAYLOAD_BYTES) return false;
      hmac.update(chunk);
    }
  } finally {
    clearTimeout(timer);
  }
  const { 'x-hub-signature-256': signature = '', 'x-gitlab-token': token = '' } = request.headers;
  return isEqual(String(signature), `sha256=${hmac.digest('hex')}`) || isEqual(String(token), secret);
}

/** The routes that git servers and CI jobs call without an operator's token. */
export const workflowRoutes = (follower: Follower, ci: CiRules) => ({
  hooks: {
    /** Only triggers a fetch, so a replayed request does no harm. */
    async POST(
      { database, secrets }: Parts,
      request: IncomingMessage,
      response: ServerResponse,
      [name = '']: readonly string[],
    ): Promise<void> {
      const secret = (await followedSites.get(database, name))?.webhookSecret;
      if (secret === undefined || !(await secrets.look(secret, (value) => isAuthentic(request, value))))
        throw new ControllerError('no_operator', 'unknown webhook or invalid signature');
      follower.fetchSoon(name);
      sendJson(response, 202, {});
    },
  },
  'ci-sign-in': {
    async POST({ sessions }: Parts, request: IncomingMessage, response: ServerResponse): Promise<void> {
      const body = CiSignIn.safeParse(await readJson(request, ANONYMOUS_BODY));
      if (!body.success) throw new ControllerError('malformed', 'expected a token');
      const { name, subject } = await ci.identify(body.data.token);
      const token = await sessions.openForCli(
        { name, groups: [name] },
        addressOf(request),
        recordAuditEntry({ operator: name, verb: 'sign-in', subject }),
      );
      sendJson(response, 200, { token, name } satisfies z.infer<typeof CiSession>);
    },
  },
});
