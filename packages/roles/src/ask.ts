import { Ask, type Json, type Source, secretsIn } from '@rolecall/protocol';
import type { WarningText } from '@rolecall/protocol/diagnostic';
import { RoleError } from './error.ts';
import { placeOf } from './place.ts';
import { plainObject } from './plain.ts';
import type { Secret } from './secret.ts';

/** A reply in the Redis protocol. */
export type RedisReply = string | number | null | readonly RedisReply[];

/** Result of each query type, before `parse` is applied. */
export interface RawAnswers {
  readonly tcp: { readonly connectMs: number };
  readonly http: { readonly status: number; readonly body: string };
  readonly file: { readonly size: number; readonly mode: number; readonly content: string };
  readonly unit: { readonly active: string; readonly enabled: string; readonly sub: string };
  readonly redis: RedisReply;
  readonly command: { readonly exitCode: number; readonly stdout: string; readonly stderr: string };
}
type Subject = keyof RawAnswers;

/** A condition that is not met yet but is making progress. */
export interface Progress {
  readonly why: string;
  readonly done: number;
}

/**
 * Return this from `until` to report progress, such as data being copied. `done` is any measure that increases. The
 * timeout runs only while it stops increasing.
 *
 * @example
 *   ask.file('/srv/dump', { until: ({ size }) => size >= 1024 || inProgress('copying the dump', size) })
 */
export const inProgress = (why: string, done: number): Progress => Object.freeze({ why, done });

/** A condition that is met, with a warning. */
export interface Warning {
  readonly note: string;
}

/** Return this from a probe's `until` to pass with a warning, for example about an unreachable target. */
export const passWithWarning = (note: WarningText): Warning => Object.freeze({ note });

/**
 * Decides whether a result is acceptable. Returns true, false, a failure reason, progress (`inProgress`) or a warning
 * (`passWithWarning`).
 */
export type Until<T> = (value: T) => boolean | string | Progress | Warning;

/** A query to a host. Only `ask` is sent; the functions that interpret the result run in the evaluator. */
export interface Asked<T> {
  readonly ask: Ask;
  readonly source: Source;
  /** Whether the role supplied its own `parse`. */
  readonly parses: boolean;
  /** Converts the raw result. Returning undefined marks the value as absent. */
  parse(raw: Json): T | undefined;
  until(value: T): ReturnType<Until<T>>;
  /** Whether an absent result satisfies the query. */
  readonly absentHolds: boolean;
}

interface Whole<T> {
  readonly until?: Until<T>;
}
interface Parsed<Raw, T> {
  readonly parse: (raw: Raw) => T | undefined;
  readonly until?: Until<T>;
}
interface Absence {
  /** Set to `'holds'` to succeed if the target does not exist. */
  readonly absent?: 'holds';
}
interface Limit extends Absence {
  /**
   * Time that the host has to respond, in milliseconds.
   * @default 5000
   */
  readonly timeoutMs?: number;
}
/** `host` is the address to connect to. It defaults to the host that runs the query. */
interface Elsewhere extends Limit {
  readonly host?: string;
}
interface HttpOptions extends Limit {
  /** The headers that a proxy in front of the server would send. */
  readonly headers?:
    | { readonly Host?: string | undefined; readonly 'X-Forwarded-Proto'?: 'http' | 'https' | undefined }
    | undefined;
}

/** A query function, overloaded for parsed and raw results. */
interface Question<Key, Subject extends keyof RawAnswers, Options> {
  <T>(key: Key, options: Options & Parsed<RawAnswers[Subject], T>): Asked<T>;
  (key: Key, options?: Options & Whole<RawAnswers[Subject]>): Asked<RawAnswers[Subject]>;
}

/** Default `until` condition for each query type. */
const defaultUntil: { readonly [S in Subject]: Until<RawAnswers[S]> } = {
  tcp: () => true,
  http: ({ status }) => (status >= 200 && status < 300) || `the server returned HTTP ${status}`,
  file: () => true,
  unit: ({ active }) => active === 'active' || `the unit is ${active}`,
  redis: () => true,
  command: ({ exitCode }) => exitCode === 0 || `the command exited with code ${exitCode}`,
};

function validateQuery(question: object, source: Source): Ask {
  const { password: _, ...visible } = plainObject(question);
  const [secret] = secretsIn(JSON.stringify(visible));
  if (secret !== undefined) {
    throw new RoleError('secret_exposed', `secret ${secret} is used in a part of a query that others could read`, {
      at: source,
    });
  }
  const parsed = Ask.safeParse(plainObject(question));
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  throw new RoleError('bad_question', `invalid query: ${issue?.path.join('.')}: ${issue?.message}`, { at: source });
}

const questions = new WeakSet<object>();

/** Returns true if the value was created by one of the `ask` functions. */
export const isAsked = (value: unknown): value is Asked<unknown> =>
  typeof value === 'object' && value !== null && questions.has(value);

interface Options extends Limit {
  readonly parse?: (raw: never) => unknown;
  readonly until?: Until<never>;
}

/** Creates a query function. `name` is the property under which its first argument is sent. */
function defineQuery<Key, S extends Subject, Extra>(subject: S, name: string): Question<Key, S, Extra> {
  const question = (key: Key, { parse, until, absent, ...rest }: Options = {}): Asked<unknown> => {
    const source = placeOf(question);
    const asked = Object.freeze({
      ask: validateQuery({ ask: subject, [name]: key, ...rest }, source),
      source,
      parses: parse !== undefined,
      parse: (parse ?? ((raw: Json) => raw)) as Asked<unknown>['parse'],
      until: (until ?? (parse === undefined ? defaultUntil[subject] : () => true)) as Until<unknown>,
      absentHolds: absent === 'holds',
    });
    questions.add(asked);
    return asked;
  };
  return question as Question<Key, S, Extra>;
}

/** Typed, read-only queries to a host, for use in `observe`, `probe` and `clusterProbe`. */
export const ask = {
  /**
   * Checks that a TCP port accepts connections.
   *
   * @example
   *   ask.tcp(5432)
   */
  tcp: defineQuery<number, 'tcp', Elsewhere>('tcp', 'port'),
  /**
   * Sends a GET request. By default, succeeds on a 2xx status.
   *
   * @example
   *   ask.http('http://127.0.0.1:8000/health', { until: ({ body }) => body.includes('ok') })
   */
  http: defineQuery<string, 'http', HttpOptions>('http', 'url'),
  /**
   * Reads a file's size, mode and content. Content over 160 KiB is truncated, and the query then fails instead of
   * calling `parse`.
   *
   * @example
   *   ask.file('/etc/machine-id', { parse: ({ content }) => content.trim() })
   */
  file: defineQuery<string, 'file', Absence>('file', 'path'),
  /**
   * Reads the state of a systemd unit. By default, succeeds if the unit is active.
   *
   * @example
   *   ask.unit('nginx.service')
   */
  unit: defineQuery<string, 'unit', Absence>('unit', 'name'),
  /**
   * Sends one read-only command over the Redis protocol.
   *
   * @example
   *   ask.redis(['PING'], { port: 6379, until: (reply) => reply === 'PONG' })
   */
  redis: defineQuery<readonly string[], 'redis', Elsewhere & { readonly port: number; readonly password?: Secret }>(
    'redis',
    'words',
  ),
  /**
   * Runs a command unprivileged and without write access. By default, succeeds on exit code 0.
   *
   * `group` grants the read access of that group, and `reads: 'everything'` grants read access to every file. The
   * output is stored, so it must not contain secrets.
   *
   * @example
   *   ask.command(['pg_isready', '--quiet'])
   */
  command: defineQuery<
    readonly string[],
    'command',
    Limit & { readonly group?: string; readonly reads?: 'everything' }
  >('command', 'argv'),
} as const;
