import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Access, Grant } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { unlessDiskFull } from '../../disk-full.ts';
import {
  addOperator,
  operatorNamed,
  operatorOf,
  recordOperatorUse,
  revokeOperator,
  type StoredOperator,
  setGrants,
} from '../../store/access/operators.ts';
import { commit, decideWrites, type StoreWrite } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { writeDurably } from '../../store/disk/write-file.ts';
import { highest } from './access.ts';

/** An authenticated user of the API. */
export interface Operator {
  readonly name: string;
  /** The highest access level among the grants, for display. */
  readonly access: Access;
  readonly grants: readonly Grant[];
  /** Id of the browser session, if there is one. */
  readonly session?: string;
  /** Token expiry in milliseconds since the epoch, or null if it does not expire. */
  readonly expires: number | null;
  /** Whether the operator used the token in the controller's data directory. */
  readonly isOwner: boolean;
}

/** Lets secret scanners recognize leaked tokens. */
const PREFIX = 'rco_';
/** The maximum timer delay. No call stays open this long. */
const MAX_TIMER_MS = 2 ** 31 - 1;
/** The holder of the token in the controller's data directory. The name is reserved. */
const OWNER: Operator = {
  ...{ name: 'admin', access: 'admin', grants: [{ access: 'admin' }] },
  ...{ expires: null, isOwner: true },
};

/** Authenticates operators by token: the owner's token in the data directory, and tokens created for others. */
export class Operators {
  readonly #database: Database;
  readonly #hash: Buffer;
  /** Increases whenever a token or a session is revoked or changed. */
  endCount = 0;
  /** Callbacks that abort open calls, keyed by operator name or session id. */
  readonly #calls = new Map<string, Set<() => void>>();

  constructor(database: Database, data: string) {
    this.#database = database;
    const file = join(data, 'operator.token');
    if (!existsSync(file)) writeDurably(file, `${newToken()}\n`, 0o600);
    this.#hash = hashOf(readFileSync(file, 'utf8').trim());
  }

  /** Returns the operator for an `Authorization` header, if its token is currently valid. */
  async identify(header: string | undefined): Promise<Operator | undefined> {
    const token = bearer(header);
    if (token === undefined) return undefined;
    const hash = hashOf(token);
    if (timingSafeEqual(hash, this.#hash)) return OWNER;
    const operator = this.#ifValid(await operatorOf(this.#database, hash.toString('hex')));
    if (operator !== undefined) await this.note(operator);
    return operator;
  }

  /** Returns an already authenticated operator by name, if their token is still valid. */
  async named(name: string): Promise<Operator | undefined> {
    return name === OWNER.name ? OWNER : this.#ifValid(await operatorNamed(this.#database, name));
  }

  /**
   * Returns the operator who owns long-running work. OIDC users have no token, so their work ends with their session.
   */
  async ownerOf(name: string): Promise<Pick<Operator, 'name' | 'expires'> | undefined> {
    return name.includes('@') ? { name, expires: null } : await this.named(name);
  }

  /** Records the time of an operator's latest activity. */
  async note({ name }: Operator): Promise<void> {
    await unlessDiskFull(() => commit(this.#database, recordOperatorUse(name, Date.now())));
  }

  #ifValid(stored: StoredOperator | undefined): Operator | undefined {
    const now = Date.now();
    if (stored === undefined || stored.revoked !== null || (stored.expires ?? now + 1) <= now) return undefined;
    const { name, access, grants, expires } = stored;
    return { name, access, grants, expires, isOwner: false };
  }

  /**
   * Creates a token with 256 random bits. Only its hash is stored, so it cannot be retrieved later. `extraChanges` are
   * written in the same commit.
   * @throws ControllerError `name_taken`
   */
  async create(
    name: string,
    grants: readonly Grant[],
    expires: number | null,
    ...extraChanges: readonly StoreWrite[]
  ): Promise<string> {
    const token = newToken();
    const stored = { name, access: highest(grants), grants, created: Date.now(), expires };
    const add = decideWrites(async (reader) => {
      if (name !== OWNER.name && (await operatorNamed(reader, name)) === undefined)
        return [addOperator(hashOf(token).toString('hex'), stored)];
      throw new ControllerError('name_taken', `the token name ${name} has already been used`, {
        hint: 'names are never reused, to keep the audit log unambiguous: choose another, for example by adding the year',
      });
    });
    await commit(this.#database, add, ...extraChanges);
    return token;
  }

  /**
   * Replaces a token's grants. Its open calls end, because they were checked against the old ones.
   * @throws ControllerError `not_found`
   */
  async update(name: string, grants: readonly Grant[], ...extraChanges: readonly StoreWrite[]): Promise<void> {
    if (this.#ifValid(await operatorNamed(this.#database, name)) === undefined) throw noToken(name);
    await commit(this.#database, setGrants(name, highest(grants), grants), ...extraChanges);
    // Wait a turn, so that admins who update their own token still get the response.
    setImmediate(() => this.end(name));
  }

  /** Revokes a token and aborts its open calls. Returns false if there was no token to revoke. */
  async revoke(name: string): Promise<boolean> {
    const [revoked] = await commit(this.#database, revokeOperator(name));
    this.end(name);
    return revoked;
  }

  /** Aborts the open calls of an operator or a session. */
  end(key: string): void {
    this.endCount++;
    for (const end of this.#calls.get(key) ?? []) end();
  }

  /** Calls `end` when the operator's token or session ends. Returns a function that unregisters it. */
  onEnd({ name, expires, session }: Pick<Operator, 'name' | 'expires' | 'session'>, end: () => void): () => void {
    // An OIDC user's sessions are independent: signing out of a browser must not abort a command.
    const keys = session === undefined ? [name] : [...(name.includes('@') ? [] : [name]), session];
    for (const key of keys) this.#calls.set(key, (this.#calls.get(key) ?? new Set()).add(end));
    const expired = expires === null ? undefined : setTimeout(end, Math.min(expires - Date.now(), MAX_TIMER_MS));
    return () => {
      clearTimeout(expired);
      for (const key of keys) {
        const calls = this.#calls.get(key);
        calls?.delete(end);
        if (calls?.size === 0) this.#calls.delete(key);
      }
    };
  }
}

const noToken = (name: string): ControllerError =>
  new ControllerError('not_found', `there is no valid token named ${name}.`, {
    hint: 'list tokens with: controller tokens list',
  });

/** Extracts the token from an `Authorization: Bearer` header. */
export const bearer = (header: string | undefined): string | undefined =>
  /^Bearer (\S{1,200})$/.exec(header ?? '')?.[1];

export const newToken = (): string => `${PREFIX}${randomBytes(32).toString('base64url')}`;

const hashOf = (token: string): Buffer => createHash('sha256').update(token).digest();
