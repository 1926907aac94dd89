import { createHash, randomBytes, randomUUID } from 'node:crypto';
import type { HostName } from '@rolecall/protocol';
import type { FaultCode } from '@rolecall/protocol/codes/errors';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { addToken, findToken, type StoredToken } from '../../store/access/tokens.ts';
import { commit, type StoreWrite } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import type { Reader } from '../../store/core/reader.ts';
import { type HostPolicy, NO_POLICY } from '../../store/hosts/host-policies.ts';

/** Lets secret scanners recognize leaked tokens. */
const PREFIX = 'rcj_';
const TOKEN = /^rcj_[A-Za-z0-9_-]{43}$/;

export const hashOfToken = (token: string): string => createHash('sha256').update(token).digest('hex');

/**
 * Creates a token with 256 random bits. Only its hash is stored, so it cannot be retrieved later. The changes from
 * `extraChanges` are written in the same commit.
 */
export async function makeToken(
  database: Database,
  options: {
    host: HostName | null;
    labels: Readonly<Record<string, string>>;
    ttlMs: number;
    uses: number;
    policy?: HostPolicy;
  },
  extraChanges: (id: string) => readonly StoreWrite[] = () => [],
): Promise<{ readonly id: string; readonly token: string; readonly expires: number }> {
  const token = `${PREFIX}${randomBytes(32).toString('base64url')}`;
  const id = randomUUID().slice(0, 8);
  const expires = Date.now() + options.ttlMs;
  const { host, labels, uses, policy = NO_POLICY } = options;
  const stored = { id, host, labels, expires, usesLeft: uses };
  await commit(database, addToken(hashOfToken(token), stored, policy), ...extraChanges(id));
  return { id, token, expires };
}

/** Returns a stored token, whether or not it is still usable. */
export const lookUpToken = async (database: Reader, token: string): Promise<StoredToken | undefined> =>
  TOKEN.test(token) ? await findToken(database, hashOfToken(token)) : undefined;

/**
 * Returns a token that may fetch the join script and the agent. A used-up token still may, because the host that used
 * it may have been interrupted.
 * @throws ControllerError if the token is unknown, revoked or expired
 */
export async function openToken(database: Reader, token: string): Promise<StoredToken> {
  const found = await lookUpToken(database, token);
  if (found === undefined) throw unknownToken();
  if (found.revoked) throw refused('revoked_token', 'this token was revoked');
  if (found.expires <= Date.now()) {
    throw refused('expired_token', `this token expired at ${new Date(found.expires).toISOString()}`);
  }
  return found;
}

/** Returns whether an error from `openToken` is permanent. */
export const isTokenOver = ({ code }: ControllerError): boolean =>
  ['revoked_token', 'expired_token', 'unknown_token'].includes(code);

export const unknownToken = (): ControllerError =>
  refused('unknown_token', 'the controller does not recognise this token');

export const refused = (code: FaultCode, message: string): ControllerError =>
  new ControllerError(code, message, { hint: 'create a new one with: controller enroll' });
