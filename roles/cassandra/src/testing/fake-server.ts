import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { createServer as createTlsServer, type TlsOptions } from 'node:tls';
import {
  CONSISTENCY,
  type ColumnType,
  type Consistency,
  type Page,
  type Query,
  ServerError,
} from '../host/cql/session.ts';
import { type FakeCassandra, int, withLength } from './fake-cassandra.ts';

const OPCODE = { error: 0, startup: 1, authenticate: 3, options: 5, supported: 6, result: 8, login: 15, loggedIn: 16 };
const HEADER_BYTES = 9;
const ROWS = 2;
const SCHEMA_CHANGE = 5;
const HAS_MORE_PAGES = 2;
const HAS_PAGE_SIZE = 4;
const HAS_PAGE_STATE = 8;

const short = (value: number): Buffer => int(value).subarray(2);
const string = (value: string): Buffer => Buffer.concat([short(value.length), Buffer.from(value)]);
const encodeType = ({ code, info = [] }: ColumnType): Buffer[] => [short(code), ...[info].flat().flatMap(encodeType)];

const encodeRows = ({ rows, pageState }: Page): Buffer[] => [
  int(ROWS),
  int(pageState ? HAS_MORE_PAGES : 0),
  int(rows[0]?.length ?? 0),
  ...(pageState ? [withLength(pageState)] : []),
  ...(rows[0] ?? []).flatMap(({ type }) => [...['keyspace', 'table', 'column'].map(string), ...encodeType(type)]),
  int(rows.length),
  ...rows.flat().map(({ bytes }) => withLength(bytes)),
];

const encodePage = (page: Page): Buffer[] =>
  page.changedSchema ? [int(SCHEMA_CHANGE), ...['UPDATED', 'KEYSPACE', 'keyspace'].map(string)] : encodeRows(page);

function decodeQuery(body: Buffer): Query {
  const end = 4 + body.readInt32BE();
  const flags = body.readUInt8(end + 2);
  if (flags & ~(HAS_PAGE_SIZE | HAS_PAGE_STATE)) throw new Error(`unexpected flags: ${flags}`);
  return {
    statement: body.toString('utf8', 4, end),
    consistency: Object.entries(CONSISTENCY).find(([, code]) => code === body.readUInt16BE(end))?.[0] as Consistency,
    pageSize: flags & HAS_PAGE_SIZE ? body.readInt32BE(end + 3) : undefined,
    pageState: flags & HAS_PAGE_STATE ? body.subarray(end + 11) : undefined,
  };
}

/** Returns undefined, to drop the connection, if the fake throws anything but a `ServerError`. */
function reply(cassandra: FakeCassandra, opcode: number, body: Buffer): [number, Buffer[]] | undefined {
  try {
    if (opcode === OPCODE.options) return [OPCODE.supported, [short(0)]];
    if (opcode === OPCODE.startup) return [OPCODE.authenticate, [string('PasswordAuthenticator')]];
    if (opcode !== OPCODE.login) return [OPCODE.result, encodePage(cassandra.handle(decodeQuery(body)))];
    const [, user = '', password = ''] = body.subarray(4).toString().split('\0');
    cassandra.logIn(user, password);
    return [OPCODE.loggedIn, [withLength(null)]];
  } catch (error) {
    if (!(error instanceof ServerError)) return undefined;
    // "Already exists" is followed by a keyspace and a table.
    return [OPCODE.error, [int(error.code), ...[error.message, '', ''].map(string)]];
  }
}

/** Serves a fake on loopback, in version 4 of Cassandra's protocol. Each request must arrive in one packet. */
export async function serve(cassandra: FakeCassandra, tls?: TlsOptions): Promise<Disposable & { port: number }> {
  const accept = (socket: Socket): void => {
    socket.on('error', () => undefined);
    socket.on('data', (request: Buffer) => {
      const [opcode, parts = []] = reply(cassandra, request.readUInt8(4), request.subarray(HEADER_BYTES)) ?? [];
      if (opcode === undefined) return void socket.destroy();
      const header = Buffer.from([0x84, 0, ...request.subarray(2, 4), opcode]);
      socket.write(Buffer.concat([header, withLength(Buffer.concat(parts))]));
    });
  };
  const server = tls ? createTlsServer(tls, accept) : createServer(accept);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { port: (server.address() as AddressInfo).port, [Symbol.dispose]: () => void server.close() };
}
