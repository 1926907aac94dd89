import { createHash, randomBytes } from 'node:crypto';
import type { SessionRow } from '@rolecall/protocol';
import { unlessDiskFull } from '../disk-full.ts';
import { ControllerError } from '../error.ts';
import { type Change, commit } from '../store/commit.ts';
import type { Database } from '../store/database.ts';
import { listSessions, type StoredSession, sessionOf } from '../store/sessions.ts';
import { highest } from './access.ts';
import { type GroupGrants, grantsOfGroups } from './groups.ts';
import type { Operator, Operators } from './operators.ts';

/** A session ends so long after its last use, and at the latest so long after it began, in milliseconds. */
const IDLE_MS = 12 * 3_600_000;
const LONGEST_MS = 7 * 86_400_000;
/** The same for a person whom a provider signed in: groups may have changed there meanwhile. */
const PERSON_MS = 12 * 3_600_000;
/** How long the link of `controller web` is good for, in milliseconds, and how many may wait at once. */
const TICKET_MS = 60_000;
const MAX_TICKETS = 100;

/** Who signs in: the owner of a token, or a person with the groups of the provider. */
export interface Entering {
  readonly name: string;
  readonly groups?: readonly string[];
}

/** Browsers that are signed in. What they hold is worth nothing elsewhere, and ends with their operator's token. */
export class Sessions {
  readonly #database: Database;
  readonly #operators: Operators;
  /** What groups may do now; none of them anything, where nobody signs in through a provider. */
  readonly #groups: () => GroupGrants;
  /** Who may sign in with what, once. */
  readonly #tickets = new Map<string, { readonly operator: string; readonly until: number }>();

  constructor(database: Database, operators: Operators, groups: () => GroupGrants = () => new Map()) {
    this.#database = database;
    this.#operators = operators;
    this.#groups = groups;
  }

  /** Signs somebody in. Answers what the cookie holds. `also` is written with it. */
  open({ name, groups }: Entering, address: string | null, ...also: readonly Change[]): string {
    const now = Date.now();
    const value = randomBytes(32).toString('base64url');
    commit(
      this.#database,
      ['dropSessionsBefore', now - IDLE_MS, now - LONGEST_MS],
      ['addSession', hashOf(value), { operator: name, groups: groups ?? null, address }, now],
      ...also,
    );
    return value;
  }

  /** The operator who signed in with it, as things stand now. */
  operatorOf(value: string): Operator | undefined {
    const hash = hashOf(value);
    const session = sessionOf(this.#database, hash);
    const now = Date.now();
    const operator = session === undefined ? undefined : this.#operatorIn(session, now);
    if (operator === undefined) return undefined;
    unlessDiskFull(() => commit(this.#database, ['noteSession', hash, now]));
    this.#operators.note(operator);
    return operator;
  }

  /** Those that somebody can still use. */
  list(): SessionRow[] {
    const now = Date.now();
    return listSessions(this.#database).flatMap((session) => {
      const grants = this.#operatorIn(session, now)?.grants;
      return grants === undefined
        ? []
        : [{ ...session, groups: session.groups && [...session.groups], grants: [...grants] }];
    });
  }

  /** Signs a browser out. */
  close(value: string): void {
    this.end(idOf(value));
  }

  /** The same for whoever knows no more than its id; false where there is none. `also` is written with it. */
  end(id: string, ...also: readonly Change[]): boolean {
    const session = listSessions(this.#database).find((one) => one.id === id);
    const [ended] = commit(this.#database, ['dropSession', id], ...also);
    this.#operators.end(id);
    // A person has nothing but sessions: what was begun in one of them ends, too.
    if (session !== undefined && session.groups !== null) this.#operators.end(session.operator);
    return ended;
  }

  #operatorIn({ id, operator, groups, created, used }: StoredSession, now: number): Operator | undefined {
    const longest = groups === null ? LONGEST_MS : PERSON_MS;
    if (used < now - IDLE_MS || created < now - longest) return undefined;
    if (groups === null) {
      const found = this.#operators.named(operator);
      return found && { ...found, session: id };
    }
    const grants = grantsOfGroups(this.#groups(), groups);
    if (grants.length === 0) return undefined;
    return { name: operator, access: highest(grants), grants, session: id, expires: created + longest, isOwner: false };
  }

  /** Something that signs this operator in, once and soon. @throws ControllerError for a person without a token */
  ticket(operator: string): string {
    if (this.#operators.named(operator) === undefined)
      throw new ControllerError('not_allowed', `${operator} has no token, and signs in on the page`);
    const now = Date.now();
    for (const [hash, { until }] of this.#tickets)
      if (until < now || this.#tickets.size >= MAX_TICKETS) this.#tickets.delete(hash);
    const ticket = randomBytes(32).toString('base64url');
    this.#tickets.set(hashOf(ticket), { operator, until: now + TICKET_MS });
    return ticket;
  }

  /** Whom a ticket is for; it is used up. */
  redeem(ticket: string): Operator | undefined {
    const hash = hashOf(ticket);
    const found = this.#tickets.get(hash);
    this.#tickets.delete(hash);
    return found === undefined || found.until < Date.now() ? undefined : this.#operators.named(found.operator);
  }
}

const hashOf = (value: string): string => createHash('sha256').update(value).digest('hex');

/** As the store names it. */
const idOf = (value: string): string => hashOf(value).slice(0, 16);
