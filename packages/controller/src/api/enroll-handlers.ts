import { cloudInitDocument } from '../agents/enroll/cloud-init.ts';
import { exportProxy, joinLine, joinScript } from '../agents/enroll/script.ts';
import { makeToken, openToken } from '../agents/enroll/tokens.ts';
import { enrollmentEndpoint } from '../agents/relays/credentials.ts';
import type { Handlers } from '../contract/handler.ts';
import { recordAuditEntry } from '../store/access/audit.ts';
import { openTokens, revokeToken } from '../store/access/tokens.ts';
import { commit } from '../store/core/commit.ts';
import { findIdentity } from '../store/hosts/certificates.ts';
import { formerHostOfIdentity, hostOfIdentity } from '../store/hosts/hosts.ts';
import { bindTokenToRelay } from '../store/hosts/relays.ts';
import type { Parts } from './parts.ts';

/** API methods for enrollment tokens. */
export const enrollHandlers = ({
  database,
  url,
  hostCa,
  agentFiles,
}: Parts): Handlers<'enroll.create' | 'enroll.identify' | 'enroll.list' | 'enroll.revoke'> => ({
  'enroll.create': async (input, { operator }) => {
    const { host, labels, ttlMs, uses, cloudInit, script, proxy, automatic, expireAfterMs, relay = null } = input;
    const endpoint = await enrollmentEndpoint({ database, hostCa, url }, relay);
    const policy = { automatic: automatic === true, expireAfterMs: expireAfterMs ?? null };
    const files = script && (await agentFiles());
    const { id, token, expires } = await makeToken(
      database,
      { host: host ?? null, labels, ttlMs, uses, policy },
      (made) => [
        recordAuditEntry({ operator, verb: 'enroll.create', subject: `token ${made} for ${host ?? 'any host'}` }),
        ...(relay === null ? [] : [bindTokenToRelay(made, relay)]),
      ],
    );
    const ca = hostCa.certificate;
    const prefix = proxy === undefined ? '' : `${exportProxy(proxy)}\n`;
    const made = {
      ...{ id, expires, line: joinLine(endpoint, token, proxy) },
      ...(files && {
        script: prefix + joinScript({ ...endpoint, ca, files }, token, await openToken(database, token)),
      }),
    };
    if (cloudInit === undefined) return made;
    return { ...made, cloudInit: cloudInitDocument(endpoint, { id, token, expires, uses }, proxy) };
  },
  'enroll.identify': async ({ hostId }) => {
    const host = (await formerHostOfIdentity(database, hostId)) ?? null;
    const relay = (await findIdentity(database, hostId))?.relay;
    return {
      host,
      superseded: host !== null && (await hostOfIdentity(database, hostId)) === undefined,
      ...(relay && { relay }),
    };
  },
  'enroll.list': async () =>
    (await openTokens(database, Date.now())).map(({ id, host, expires, usesLeft }) => ({
      id,
      host,
      expires,
      usesLeft,
    })),
  'enroll.revoke': async ({ id }, { operator }) => {
    const auditEntry = { operator, verb: 'enroll.revoke', subject: `token ${id}` };
    const [, revoked] = await commit(database, recordAuditEntry(auditEntry), revokeToken(id));
    return { revoked };
  },
});
