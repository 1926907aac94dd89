import { createHash } from 'node:crypto';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { IncomingHttpHeaders, OutgoingHttpHeaders } from 'node:http';
import { type RequestOptions, request } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Sha256 } from '@rolecall/protocol';
import type { AgentFiles, BuiltFile } from '../agents/enroll/agent-files.ts';
import { type ControllerOptions, type RunningController, startController } from '../server/start.ts';
import type { Database } from '../store/core/database.ts';
import { openSqlite } from '../store/sqlite/engine.ts';

/** A certificate with its key, in PEM. */
export interface ClientCredentials {
  readonly key: string;
  readonly cert: string;
}

export interface TestRequest {
  readonly headers?: OutgoingHttpHeaders;
  readonly body?: string | Uint8Array;
  /** The client certificate to present. */
  readonly as?: ClientCredentials | undefined;
}

export interface TestResponse {
  readonly status: number;
  readonly text: string;
  readonly headers: IncomingHttpHeaders;
}

/** A controller or a relay, as hosts use it. */
export type Endpoint = Pick<LiveController, 'url' | 'ca' | 'folder' | 'ask' | 'token'>;

/** A real controller on loopback, with its own temporary data directory. */
export class LiveController {
  readonly folder: string;
  readonly data: string;
  readonly files: AgentFiles;
  readonly #options: Partial<ControllerOptions>;
  #running: RunningController | undefined;

  private constructor(folder: string, overrides: Partial<ControllerOptions>) {
    this.#options = overrides;
    this.folder = folder;
    this.data = join(folder, 'data');
    this.files = smallFiles(join(folder, 'files'));
  }

  static async open(overrides: Partial<ControllerOptions> = {}): Promise<LiveController> {
    const live = new LiveController(mkdtempSync(join(tmpdir(), 'rolecall-live-')), overrides);
    await live.start();
    return live;
  }

  /** Creates a stopped controller whose data directory has only a copy of this one's `secrets.key`. */
  sibling(): LiveController {
    const other = new LiveController(mkdtempSync(join(tmpdir(), 'rolecall-live-')), this.#options);
    cpSync(join(this.data, 'secrets.key'), join(other.data, 'secrets.key'));
    return other;
  }

  async start(port = 0, overrides: Partial<ControllerOptions> = {}): Promise<void> {
    const agentFiles = async () => this.files;
    this.#running = await startController({
      data: this.data,
      port,
      advertise: '127.0.0.1',
      logLevel: 'silent',
      agentFiles,
      ...this.#options,
      ...overrides,
    });
  }

  async stop(): Promise<void> {
    await this.#running?.close();
    this.#running = undefined;
  }

  async close(): Promise<void> {
    await this.stop();
    rmSync(this.folder, { recursive: true, force: true });
  }

  get port(): number {
    if (this.#running === undefined) throw new Error('it is not running');
    return this.#running.port;
  }

  get url(): string {
    return `https://127.0.0.1:${this.port}`;
  }

  get ca(): string {
    return readFileSync(join(this.data, 'ca', 'ca.crt'), 'utf8');
  }

  get operator(): string {
    return readFileSync(join(this.data, 'operator.token'), 'utf8').trim();
  }

  /** Opens the store directly, to inspect or modify it without going through the controller. */
  async inStore<T>(work: (database: Database) => T | Promise<T>): Promise<T> {
    const store = this.#running?.store();
    if (store !== undefined) return work(store);
    const database = await openSqlite(join(this.data, 'store.db'));
    try {
      return await work(database);
    } finally {
      await database.close();
    }
  }

  ask(method: string, path: string, { headers = {}, body, as }: TestRequest = {}): Promise<TestResponse> {
    const options: RequestOptions = { method, headers, ca: this.ca, agent: false, ...as };
    return new Promise((resolve, reject) => {
      const outgoing = request(new URL(path, this.url), options, (response) => {
        const chunks: Buffer[] = [];
        response.on('data', (chunk: Buffer) => chunks.push(chunk));
        response.on('error', reject);
        response.on('end', () =>
          resolve({
            status: response.statusCode ?? 0,
            text: Buffer.concat(chunks).toString('utf8'),
            headers: response.headers,
          }),
        );
      });
      outgoing.on('error', reject);
      outgoing.end(body);
    });
  }

  /** Calls an API method as an operator. */
  async call<T>(method: string, input: unknown, token = this.operator): Promise<T> {
    const headers = { authorization: `Bearer ${token}` };
    const { status, text } = await this.ask('POST', `/api/${method}`, { headers, body: JSON.stringify(input) });
    if (status !== 200) throw new Error(`${method}: ${status} ${text}`);
    return JSON.parse(text) as T;
  }

  /** Creates an enrollment token. `id` is the identifier shown to operators. */
  async token(
    options: {
      readonly host?: string;
      readonly relay?: string;
      readonly uses?: number;
      readonly automatic?: boolean;
      readonly labels?: Readonly<Record<string, string>>;
    } = {},
  ): Promise<{ readonly id: string; readonly token: string }> {
    const created = await this.call<{ id: string; line: string }>('enroll.create', {
      labels: {},
      ttlMs: 60_000,
      uses: 1,
      ...options,
    });
    return { id: created.id, token: /\/join\/(\S+)/.exec(created.line)?.[1] ?? '' };
  }
}

/** Extracts the error from a response. */
export const errorInResponse = ({ text }: TestResponse): { readonly code: string; readonly message: string } =>
  (JSON.parse(text) as { error: { code: string; message: string } }).error;

/** Creates tiny stand-ins for the agent's installation files. */
function smallFiles(folder: string): AgentFiles {
  mkdirSync(folder);
  const built = (name: string): BuiltFile => {
    const path = join(folder, name);
    writeFileSync(path, `the content of ${name}`);
    return { path, sha256: createHash('sha256').update(readFileSync(path)).digest('hex') as Sha256 };
  };
  const runtime = { ...built('runtime.deb'), architecture: 'amd64', id: 'f'.repeat(64) };
  const unit = { path: '/etc/systemd/system/rolecall-agent.service', mode: 0o644, content: '[Service]\nType=exec\n' };
  return { bundle: built('agent.cjs'), runtimes: [runtime], hostFiles: [unit] };
}
