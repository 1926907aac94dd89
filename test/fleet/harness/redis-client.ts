import { type Login, type RedisConnection, redisConnection } from './redis-connection.ts';

/** A client as an application is one: it asks the sentinels who is primary, and again where that one does not take what it is told. */
export interface RedisClient extends Disposable {
  /** Rejects where it was not acknowledged within its time. */
  put(key: string, value: string): Promise<void>;
  delete(key: string): Promise<void>;
  get(key: string): Promise<string | undefined>;
  /** How many keys begin so. */
  count(prefix: string): Promise<number>;
  /** Operations that the server they were sent to did not answer, and that were sent again; and how long the slowest one took. */
  readonly met: { readonly interruptions: readonly string[]; readonly longestMs: number };
}

/** A write waits while the part of the primary is handed on: some three seconds. */
const ATTEMPT_MS = 10_000;
const SENTINEL_PORT = 26_379;
const PORT = 6379;
const MASTER = 'main';

/** What a server says that is not, or not yet, the one to be asked; anything else is a mistake of the client. */
const ELSEWHERE = /^(READONLY|LOADING|MASTERDOWN|NOREPLICAS)/;
const REFUSED = /^[A-Z]+ /;

/** `operationMs` is how long an operation is tried again: a handing over takes less than ten seconds, a failover as long as the sentinels take. */
export function redisClient(
  sentinels: readonly string[] | (() => readonly string[]),
  login: Login & {
    /** A write counts as acknowledged only once this many replicas have it. */
    readonly replicas?: () => number;
  },
  operationMs = 10_000,
): RedisClient {
  let connection: RedisConnection | undefined;
  const interruptions: string[] = [];
  let longestMs = 0;
  const drop = (): void => {
    connection?.[Symbol.dispose]();
    connection = undefined;
  };
  const once = async (words: readonly string[]) => {
    if (connection === undefined) {
      const opened = await toPrimary(typeof sentinels === 'function' ? sentinels() : sentinels, login);
      // Another operation may have connected meanwhile.
      if (connection === undefined) connection = opened;
      else opened[Symbol.dispose]();
    }
    const asked = connection;
    try {
      const reply = await asked.ask(...words);
      if (words[0] === 'SET' || words[0] === 'DEL') await replicated(asked, login.replicas?.() ?? 0);
      return reply;
    } catch (error) {
      interruptions.push(`${words[0]}: ${(error as Error).message}`);
      throw error;
    }
  };
  const ask = async (...words: readonly string[]) => {
    const began = performance.now();
    for (;;) {
      try {
        const reply = await once(words);
        longestMs = Math.max(longestMs, performance.now() - began);
        return reply;
      } catch (error) {
        const { message } = error as Error;
        drop();
        const isMistake = REFUSED.test(message) && !ELSEWHERE.test(message);
        if (isMistake || performance.now() - began > operationMs) throw error;
        await new Promise((resolve) => setTimeout(resolve, 50));
      }
    }
  };
  return {
    put: async (key, value) => {
      await ask('SET', key, value);
    },
    delete: async (key) => {
      await ask('DEL', key);
    },
    get: async (key) => {
      const value = await ask('GET', key);
      return typeof value === 'string' ? value : undefined;
    },
    count: async (prefix) => {
      const keys = await ask('KEYS', `${prefix}*`);
      return Array.isArray(keys) ? keys.length : 0;
    },
    get met() {
      return { interruptions, longestMs };
    },
    [Symbol.dispose]: drop,
  };
}

/** WAIT covers everything that the primary had when this connection last sent a command. */
async function replicated(connection: RedisConnection, replicas: number): Promise<void> {
  if (replicas === 0 || Number(await connection.ask('WAIT', `${replicas}`, '2000')) >= replicas) return;
  throw new Error(`fewer than ${replicas} replicas acknowledged the write`);
}

/** The server that the first sentinel that answers names, where that server says itself that it is primary. */
async function toPrimary(sentinels: readonly string[], login: Login): Promise<RedisConnection> {
  const address = await namedBy(sentinels, login);
  const connection = await redisConnection(address, PORT, login, ATTEMPT_MS);
  const role = await connection.ask('ROLE');
  if (Array.isArray(role) && role[0] === 'master') return connection;
  connection[Symbol.dispose]();
  throw new Error(`${address} is not primary yet`);
}

async function namedBy(sentinels: readonly string[], login: Login): Promise<string> {
  let last: unknown;
  for (const sentinel of sentinels) {
    try {
      using asked = await redisConnection(sentinel, SENTINEL_PORT, login, 1_000);
      const named = await asked.ask('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', MASTER);
      if (Array.isArray(named)) return String(named[0]);
    } catch (error) {
      last = error;
    }
  }
  throw new Error('no sentinel names a primary', { cause: last });
}
