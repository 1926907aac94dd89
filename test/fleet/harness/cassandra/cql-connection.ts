import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { until } from '../fleet.ts';

/** Consistency levels of the CQL protocol (native_protocol_v4.spec). */
export const CONSISTENCY = { one: 1, quorum: 4, all: 5 } as const;
export type Consistency = (typeof CONSISTENCY)[keyof typeof CONSISTENCY];

/** A connection to one member. It supports one request at a time. */
export interface CqlConnection extends Disposable {
  /** Runs a statement and returns its rows, with each value as a string. Rejects on a server error or a timeout. */
  query(
    statement: string,
    values: readonly (string | Buffer)[],
    consistency: Consistency,
  ): Promise<readonly (readonly string[])[]>;
}

export interface Login {
  readonly user: string;
  readonly password: string;
}

const STARTUP = 0x01;
const QUERY = 0x07;
const AUTH_RESPONSE = 0x0f;
const IS_ERROR = 0x00;
const IS_AUTHENTICATE = 0x03;
const IS_ROWS = 2;
const IS_SCHEMA_CHANGE = 5;
const SCHEMA_AGREEMENT_MS = 30_000;
const HEADER_BYTES = 9;
/** Query flags: values are included, and result metadata is skipped. */
const WITH_VALUES_NO_METADATA = 0x03;

const short = (value: number): Buffer => Buffer.from([value >> 8, value & 0xff]);
const int = (value: number): Buffer => {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
};
const shortText = (text: string): Buffer => Buffer.concat([short(Buffer.byteLength(text)), Buffer.from(text)]);
const longText = (text: string | Buffer): Buffer => Buffer.concat([int(Buffer.byteLength(text)), Buffer.from(text)]);

interface Frame {
  readonly is: number;
  readonly body: Buffer;
}

/** Connects and logs in. `timeoutMs` applies to the connection attempt and to each request. */
export async function cqlConnection(
  host: string,
  login: Login,
  timeoutMs: number,
  port = 9042,
): Promise<CqlConnection> {
  const socket = connect({ host, port });
  const limit = AbortSignal.timeout(timeoutMs);
  try {
    await once(socket, 'connect', { signal: limit });
  } catch (error) {
    socket.destroy();
    throw error;
  }
  socket.setNoDelay(true);
  socket.on('error', () => undefined);
  const send = requester(socket, host, timeoutMs);
  const started = await send(STARTUP, Buffer.concat([short(1), shortText('CQL_VERSION'), shortText('3.0.0')]));
  if (started.is === IS_AUTHENTICATE) {
    await send(AUTH_RESPONSE, longText(`\0${login.user}\0${login.password}`)).catch((error) => {
      socket.destroy();
      throw error;
    });
  }
  const query: CqlConnection['query'] = async (statement, values, consistency) => {
    const boundValues = [short(values.length), ...values.map(longText)];
    const options = [short(consistency), Buffer.from([WITH_VALUES_NO_METADATA])];
    const { body } = await send(QUERY, Buffer.concat([longText(statement), ...options, ...boundValues]));
    const kind = body.readInt32BE(0);
    if (kind === IS_SCHEMA_CHANGE) await waitForSchemaAgreement(query);
    return kind === IS_ROWS ? parseRows(body) : [];
  };
  return { query, [Symbol.dispose]: () => socket.destroy() };
}

/** A member that is still creating a table acknowledges writes to it and discards them, so drivers wait for this too. */
async function waitForSchemaAgreement(query: CqlConnection['query']): Promise<void> {
  const versionsIn = async (table: string): Promise<readonly string[]> =>
    (await query(`SELECT toJson(schema_version) FROM system.${table}`, [], CONSISTENCY.one)).flat();
  await until(
    'all members have the same schema',
    async () => new Set([...(await versionsIn('local')), ...(await versionsIn('peers'))]).size === 1,
    SCHEMA_AGREEMENT_MS,
  );
}

/** Returns a function that sends one request and waits for its response. */
const requester =
  (socket: Socket, host: string, timeoutMs: number) =>
  (kind: number, body: Buffer): Promise<Frame> =>
    new Promise((resolve, reject) => {
      let buffered = Buffer.alloc(0);
      const end = (settle: () => void): void => {
        clearTimeout(timer);
        socket.off('data', onData);
        socket.off('close', closed);
        settle();
      };
      const failed = (reason: string): void => {
        socket.destroy();
        end(() => reject(new Error(`${host} ${reason}`)));
      };
      const closed = (): void => failed('closed the connection');
      const timer = setTimeout(() => failed('did not answer in time'), timeoutMs);
      const onData = (chunk: Buffer): void => {
        buffered = Buffer.concat([buffered, chunk]);
        if (buffered.length < HEADER_BYTES || buffered.length < HEADER_BYTES + buffered.readInt32BE(5)) return;
        const frame = {
          is: buffered[4] ?? IS_ERROR,
          body: withoutWarnings(buffered[1] ?? 0, buffered.subarray(HEADER_BYTES)),
        };
        const errorMessage = frame.is === IS_ERROR ? frame.body.subarray(6).toString() : undefined;
        end(() =>
          errorMessage === undefined ? resolve(frame) : reject(new Error(`${host} answered: ${errorMessage}`)),
        );
      };
      socket.on('data', onData);
      socket.on('close', closed);
      socket.write(Buffer.concat([Buffer.from([4, 0, 0, 0, kind]), int(body.length), body]));
    });

/** Strips the warnings that precede the body of a response. */
function withoutWarnings(flags: number, body: Buffer): Buffer {
  if ((flags & 0x08) === 0) return body;
  let at = 2;
  for (let left = body.readUInt16BE(0); left > 0; left--) at += 2 + body.readUInt16BE(at);
  return body.subarray(at);
}

function parseRows(body: Buffer): readonly (readonly string[])[] {
  let at = 8;
  const next = (): number => {
    at += 4;
    return body.readInt32BE(at - 4);
  };
  const value = (): string => {
    const length = Math.max(0, next());
    at += length;
    return body.toString('utf8', at - length, at);
  };
  const columns = next();
  return Array.from({ length: next() }, () => Array.from({ length: columns }, value));
}
