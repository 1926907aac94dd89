import { createHash, randomBytes } from 'node:crypto';
import type { SessionRow } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { flatMapAsync } from '../../async-arrays.ts';
import { unlessDiskFull } from '../../disk-full.ts';
import {
  addSession,
  dropSession,
  dropSessionsBefore,
  listSessions,
  type StoredSession,
  sessionOf,
  touchSession,
} from '../../store/access/sessions.ts';
import { commit, type StoreWrite } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { highest } from './access.ts';
import { type GroupGrants, grantsOfGroups } from './groups.ts';
import { LoginCodes } from './login-codes.ts';
import { bearer, type Operator, type Operators } from './operators.ts';

/** Idle timeout and maximum lifetime of a session, in milliseconds. */
const IDLE_MS = 12 * 3_600_000;
const MAX_AGE_MS = 7 * 86_400_000;
/** Maximum lifetime of an OIDC session. Shorter, because the user's groups may change at the provider. */
const OIDC_MAX_AGE_MS = 12 * 3_600_000;
/** Lifetime of a `controller web` sign-in link in milliseconds, and the maximum number outstanding. */
const TICKET_MS = 60_000;
const MAX_TICKETS = 100;
/** Marks a session of the command line. A cookie never contains a dot, so it cannot be used as a token. */
const CLI_PREFIX = 'rcs.';

/** The user who is signing in: a token holder, or an OIDC user with their groups. */
export interface SignInIdentity {
  readonly name: string;
  readonly groups?: readonly string[];
}

/**
 * Manages the sessions of browsers and of `controller login`. A session cookie is useless anywhere else, and expires
 * with its operator's token.
 */
export class Sessions {
  readonly loginCodes = new LoginCodes<{ readonly identity: SignInIdentity; readonly subject: string }>();
  readonly #database: Database;
  readonly #operators: Operators;
  /** Returns the current group grants. Empty if OIDC is not configured. */
  readonly #groups: (operator: string) => GroupGrants;
  /** Single-use sign-in tickets, keyed by hash. */
  readonly #tickets = new Map<string, { readonly operator: string; readonly until: number }>();

  constructor(database: Database, operators: Operators, groups: (operator: string) => GroupGrants = () => new Map()) {
    this.#database = database;
    this.#operators = operators;
    this.#groups = groups;
  }

  /** Creates a session and returns its cookie value. `extraChanges` are written in the same commit. */
  async open(
    identity: SignInIdentity,
    address: string | null,
    ...extraChanges: readonly StoreWrite[]
  ): Promise<string> {
    return this.#open('', identity, address, extraChanges);
  }

  /** Like `open`, but returns a token for the command line. */
  async openForCli(
    identity: SignInIdentity,
    address: string | null,
    ...extraChanges: readonly StoreWrite[]
  ): Promise<string> {
    return this.#open(CLI_PREFIX, identity, address, extraChanges);
  }

  /**
   * Returns the operator for an `Authorization` header, which has an operator's token or that of a session.
   * @throws ControllerError `no_operator` if the session has ended
   */
  async identify(header: string | undefined): Promise<Operator | undefined> {
    const token = bearer(header);
    if (!token?.startsWith(CLI_PREFIX)) return this.#operators.identify(header);
    const operator = await this.operatorOf(token);
    if (operator !== undefined) return operator;
    throw new ControllerError('no_operator', 'your session has ended', { hint: 'run controller login again' });
  }

  async #open(
    prefix: string,
    { name, groups }: SignInIdentity,
    address: string | null,
    extraChanges: readonly StoreWrite[],
  ): Promise<string> {
    const now = Date.now();
    const value = prefix + randomBytes(32).toString('base64url');
    await commit(
      this.#database,
      dropSessionsBefore(now - IDLE_MS, now - MAX_AGE_MS),
      addSession(hashOf(value), { operator: name, groups: groups ?? null, address }, now),
      ...extraChanges,
    );
    return value;
  }

  /** Returns the operator for a session cookie, if the session is still valid. */
  async operatorOf(value: string): Promise<Operator | undefined> {
    const hash = hashOf(value);
    const session = await sessionOf(this.#database, hash);
    const now = Date.now();
    const operator = session === undefined ? undefined : await this.#operatorIn(session, now);
    if (operator === undefined) return undefined;
    await unlessDiskFull(() => commit(this.#database, touchSession(hash, now)));
    await this.#operators.note(operator);
    return operator;
  }

  /** Lists the sessions that are still valid. */
  async list(): Promise<SessionRow[]> {
    const now = Date.now();
    return flatMapAsync(await listSessions(this.#database), async (session) => {
      const grants = (await this.#operatorIn(session, now))?.grants;
      return grants === undefined
        ? []
        : [{ ...session, groups: session.groups && [...session.groups], grants: [...grants] }];
    });
  }

  /** Ends the session with this cookie value. */
  async close(value: string): Promise<void> {
    await this.end(idOf(value));
  }

  /** Ends a session by id. Returns false if there is none. `extraChanges` are written in the same commit. */
  async end(id: string, ...extraChanges: readonly StoreWrite[]): Promise<boolean> {
    const session = (await listSessions(this.#database)).find((candidate) => candidate.id === id);
    const [ended] = await commit(this.#database, dropSession(id), ...extraChanges);
    this.#operators.end(id);
    // OIDC users have no token, so also end any work that they started.
    if (session !== undefined && session.groups !== null) this.#operators.end(session.operator);
    return ended;
  }

  async #operatorIn(
    { id, operator, groups, created, used }: StoredSession,
    now: number,
  ): Promise<Operator | undefined> {
    const maxAgeMs = groups === null ? MAX_AGE_MS : OIDC_MAX_AGE_MS;
    if (used < now - IDLE_MS || created < now - maxAgeMs) return undefined;
    if (groups === null) {
      const found = await this.#operators.named(operator);
      return found && { ...found, session: id };
    }
    const grants = grantsOfGroups(this.#groups(operator), groups);
    if (grants.length === 0) return undefined;
    return {
      name: operator,
      access: highest(grants),
      grants,
      session: id,
      expires: created + maxAgeMs,
      isOwner: false,
    };
  }

  /**
   * Creates a short-lived, single-use sign-in ticket.
   * @throws ControllerError if the operator has no token
   */
  async ticket(operator: string): Promise<string> {
    if ((await this.#operators.named(operator)) === undefined)
      throw new ControllerError('not_allowed', `${operator} has no token and must sign in through the web console`);
    const now = Date.now();
    for (const [hash, { until }] of this.#tickets)
      if (until < now || this.#tickets.size >= MAX_TICKETS) this.#tickets.delete(hash);
    const ticket = randomBytes(32).toString('base64url');
    this.#tickets.set(hashOf(ticket), { operator, until: now + TICKET_MS });
    return ticket;
  }

  /** Consumes a ticket and returns its operator, or undefined if it is invalid or expired. */
  async redeem(ticket: string): Promise<Operator | undefined> {
    const hash = hashOf(ticket);
    const found = this.#tickets.get(hash);
    this.#tickets.delete(hash);
    return found === undefined || found.until < Date.now() ? undefined : await this.#operators.named(found.operator);
  }
}

const hashOf = (value: string): string => createHash('sha256').update(value).digest('hex');

/** Derives a session's id from its cookie value. */
const idOf = (value: string): string => hashOf(value).slice(0, 16);
