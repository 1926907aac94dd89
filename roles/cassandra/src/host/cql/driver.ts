// This uses the driver's Connection, not its Client, which logs in twice, discovers the ring and decodes all values.
// Connection is not a public API, so package.json pins the exact version. See docs/decisions/0019.
import { ConnectionError, ProgramError } from '@rolecall/roles/program';
// @ts-expect-error The module has no type declarations.
import clientOptions from 'cassandra-driver/lib/client-options.js';
// @ts-expect-error The module has no type declarations.
import Connection from 'cassandra-driver/lib/connection.js';
// @ts-expect-error The module has no type declarations.
import executionOptions from 'cassandra-driver/lib/execution-options.js';
// @ts-expect-error The module has no type declarations.
import requests from 'cassandra-driver/lib/requests.js';
import { cannotConnect, closed, type Endpoint, timedOut, untrusted } from './endpoint.ts';
import {
  type Cell,
  CONSISTENCY,
  type Page,
  type Query,
  REPLY_TIMEOUT_MS,
  ServerError,
  type Session,
} from './session.ts';

/** Cassandra 3.11 to 5.0 all support this version. */
const PROTOCOL_VERSION = 4;

interface DriverResult {
  readonly rows?: unknown[];
  readonly meta?: { readonly pageState?: Buffer };
  readonly schemaChange?: unknown;
}

interface DriverConnection {
  readonly connected: boolean;
  readonly encoder: { decode(bytes: Cell['bytes'], type: Cell['type']): void };
  readonly netClient?: { readonly authorizationError?: unknown; destroy(): void };
  openAsync(): Promise<void>;
  send(request: unknown, options: null): Promise<DriverResult>;
}

interface DriverError extends Error {
  readonly code?: unknown;
  readonly isSocketError?: boolean;
  readonly additionalInfo?: DriverError;
}

/** Returns the SASL token. It is called only if the server asks for a password. */
type Credentials = () => Promise<Buffer>;

function translate(error: DriverError, endpoint: Endpoint): ProgramError | undefined {
  if (error instanceof ProgramError) return error;
  const { code, name, message, isSocketError } = error.additionalInfo ?? error;
  if (typeof code === 'number') return new ServerError(endpoint.host, message, code);
  if (name === 'OperationTimedOutError') return timedOut();
  return isSocketError ? closed(endpoint) : undefined;
}

function createConnection(endpoint: Endpoint, credentials: Credentials): DriverConnection {
  const defaults = clientOptions.defaultOptions();
  const authenticator = {
    initialResponse: (done: (error: unknown, token?: Buffer) => void) =>
      credentials().then((token) => done(null, token), done),
    evaluateChallenge: (_: Buffer, done: (error: Error) => void) =>
      done(new Error('only password authentication is supported')),
    onAuthenticationSuccess: () => undefined,
  };
  return new Connection(`${endpoint.host}:${endpoint.port}`, PROTOCOL_VERSION, {
    ...defaults,
    authProvider: { newAuthenticator: () => authenticator },
    sslOptions: endpoint.tls,
    socketOptions: {
      ...defaults.socketOptions,
      connectTimeout: endpoint.connectTimeoutMs,
      readTimeout: REPLY_TIMEOUT_MS,
    },
    pooling: { heartBeatInterval: 0 },
    logEmitter: () => undefined,
  });
}

async function send(connection: DriverConnection, query: Query): Promise<Page> {
  const options = new executionOptions.ExecutionOptions();
  options.getFetchSize = () => query.pageSize;
  options.getPageState = () => query.pageState;
  const request = new requests.QueryRequest(query.statement, null, options);
  // As an option, the level ANY would become ONE, because its code is 0.
  request.consistency = CONSISTENCY[query.consistency];
  // A drill compares keys byte for byte. The driver's own rows also merge columns that have the same name.
  const cells: Cell[] = [];
  connection.encoder.decode = (bytes, type) => void cells.push({ bytes, type });
  const { rows = [], meta, schemaChange } = await connection.send(request, null);
  const width = cells.length / rows.length;
  return {
    rows: rows.map((_, index) => cells.slice(index * width, (index + 1) * width)),
    pageState: meta?.pageState,
    changedSchema: schemaChange !== undefined,
  };
}

export async function openSession(endpoint: Endpoint, credentials: Credentials): Promise<Session> {
  const connection = createConnection(endpoint, credentials);
  const close = () => connection.netClient?.destroy();
  await connection.openAsync().catch((error: DriverError) => {
    close();
    if (endpoint.tls?.rejectUnauthorized && connection.netClient?.authorizationError) throw untrusted(endpoint, error);
    throw translate(error, endpoint) ?? cannotConnect(endpoint, error);
  });
  return {
    async send(query) {
      if (!connection.connected) throw closed(endpoint);
      return send(connection, query).catch((error: DriverError) => {
        throw (
          translate(error, endpoint) ??
          new ConnectionError(`cassandra-cql: ${endpoint.host}: ${error.message}`, { wasSent: true })
        );
      });
    },
    [Symbol.dispose]: close,
  };
}
