import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Access, Grant } from '@rolecall/protocol';
import { unlessDiskFull } from '../disk-full.ts';
import { ControllerError } from '../error.ts';
import { type Change, commit } from '../store/commit.ts';
import type { Database } from '../store/database.ts';
import { operatorNamed, operatorOf, type StoredOperator } from '../store/operators.ts';
import { writeDurably } from '../store/write-file.ts';
import { highest } from './access.ts';

/** Somebody who may call verbs. */
export interface Operator {
  readonly name: string;
  /** The highest of the grants, for people to read. */
  readonly access: Access;
  readonly grants: readonly Grant[];
  /** The browser's, where one is signed in. */
  readonly session?: string;
  /** When the token ends, in milliseconds since 1970; nothing where it does not. */
  readonly expires: number | null;
  /** By the token in the controller's data folder. */
  readonly isOwner: boolean;
}

/** Scanners find leaked tokens by this. */
const PREFIX = 'rco_';
/** The longest that a timer can wait; no call is open for so long. */
const MAX_TIMER_MS = 2 ** 31 - 1;
/** Whoever can read the token in the controller's data folder: nobody else has this name. */
const OWNER: Operator = {
  ...{ name: 'admin', access: 'admin', grants: [{ access: 'admin' }] },
  ...{ expires: null, isOwner: true },
};

/** Knows operators by their tokens: that of the data folder, and those that were made for others. */
export class Operators {
  readonly #database: Database;
  readonly #hash: Buffer;
  /** What ends with an operator's token, or with a session. */
  readonly #calls = new Map<string, Set<() => void>>();

  constructor(database: Database, data: string) {
    this.#database = database;
    const file = join(data, 'operator.token');
    if (!existsSync(file)) writeDurably(file, `${newToken()}\n`, 0o600);
    this.#hash = hashOf(readFileSync(file, 'utf8').trim());
  }

  /** The operator behind an `Authorization` header, as things stand now. */
  identify(header: string | undefined): Operator | undefined {
    const token = bearer(header);
    if (token === undefined) return undefined;
    const hash = hashOf(token);
    if (timingSafeEqual(hash, this.#hash)) return OWNER;
    const operator = this.#ifValid(operatorOf(this.#database, hash.toString('hex')));
    if (operator !== undefined) this.note(operator);
    return operator;
  }

  /** The operator of this name, whose token was shown before. */
  named(name: string): Operator | undefined {
    return name === OWNER.name ? OWNER : this.#ifValid(operatorNamed(this.#database, name));
  }

  /** Whose work goes on. Somebody whom a provider signed in has no token: such work ends with their session. */
  ownerOf(name: string): Pick<Operator, 'name' | 'expires'> | undefined {
    return name.includes('@') ? { name, expires: null } : this.named(name);
  }

  /** Notes that an operator does something. */
  note({ name }: Operator): void {
    unlessDiskFull(() => commit(this.#database, ['noteOperator', name, Date.now()]));
  }

  #ifValid(stored: StoredOperator | undefined): Operator | undefined {
    const now = Date.now();
    if (stored === undefined || stored.revoked !== null || (stored.expires ?? now + 1) <= now) return undefined;
    const { name, access, grants, expires } = stored;
    return { name, access, grants, expires, isOwner: false };
  }

  /**
   * Makes a token of 256 random bits and answers it, for the only time. `also` is written with it.
   * @throws ControllerError `name_taken`
   */
  create(name: string, grants: readonly Grant[], expires: number | null, ...also: readonly Change[]): string {
    if (name === OWNER.name || operatorNamed(this.#database, name) !== undefined) {
      throw new ControllerError('name_taken', `there is or was a token named ${name}`, {
        hint: 'a name is never given twice, so that the audit chain speaks of one operator: take another, such as one with a year in it',
      });
    }
    const token = newToken();
    const stored = { name, access: highest(grants), grants, created: Date.now(), expires };
    commit(this.#database, ['addOperator', hashOf(token).toString('hex'), stored], ...also);
    return token;
  }

  /**
   * Replaces a token's grants. Its open calls end, because they were checked against the old ones.
   * @throws ControllerError `not_found`
   */
  update(name: string, grants: readonly Grant[], ...also: readonly Change[]): void {
    if (this.#ifValid(operatorNamed(this.#database, name)) === undefined) throw noToken(name);
    commit(this.#database, ['setGrants', name, highest(grants), grants], ...also);
    // Wait a turn, so that admins who update their own token still get the response.
    setImmediate(() => this.end(name));
  }

  /** Makes a token useless, and ends what is being done with it; false where there is none. */
  revoke(name: string): boolean {
    const [revoked] = commit(this.#database, ['revokeOperator', name]);
    this.end(name);
    return revoked;
  }

  /** Ends what is being done by an operator, or in a session. */
  end(key: string): void {
    for (const end of this.#calls.get(key) ?? []) end();
  }

  /** Calls `end` when this operator's token or session ends. Answers how to forget that. */
  onEnd({ name, expires, session }: Pick<Operator, 'name' | 'expires' | 'session'>, end: () => void): () => void {
    const keys = session === undefined ? [name] : [name, session];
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
  new ControllerError('not_found', `There is no valid token named ${name}.`, {
    hint: 'list them: controller tokens list',
  });

/** The token of an `Authorization: Bearer` header. */
export const bearer = (header: string | undefined): string | undefined =>
  /^Bearer (\S{1,200})$/.exec(header ?? '')?.[1];

const newToken = (): string => `${PREFIX}${randomBytes(32).toString('base64url')}`;

const hashOf = (token: string): Buffer => createHash('sha256').update(token).digest();
