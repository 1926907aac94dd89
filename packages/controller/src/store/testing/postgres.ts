import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { globSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import pg from 'pg';

const run = promisify(execFile);
const IS_ROOT = process.getuid?.() === 0;
/** Arguments of `setpriv`. PostgreSQL refuses to run as root, and must not outlive a test that is killed. */
const UNPRIVILEGED = [
  ...(IS_ROOT ? ['--reuid=postgres', '--regid=postgres', '--clear-groups'] : []),
  '--pdeathsig=QUIT',
];
const SETTINGS = ['listen_addresses=127.0.0.1', 'unix_socket_directories='];
const START_TIMEOUT_MS = 120_000;
const MAX_LOG_LENGTH = 8_192;

/** Runs one statement directly with the driver. */
export async function query(url: string, sql: string, ...values: unknown[]): Promise<Record<string, unknown>[]> {
  const client = new pg.Client(url).on('error', () => {});
  await client.connect();
  return (await client.query(sql, values).finally(() => client.end())).rows;
}

/** A PostgreSQL server on loopback, with its data in a temporary directory. */
export class TestPostgres {
  readonly port: number;
  readonly #programs: string;
  readonly #directory = mkdtempSync(join(tmpdir(), 'rolecall-postgres-'));
  readonly #password: string;
  #server: ChildProcess | undefined;
  #databases = 0;

  private constructor(programs: string, port: number, password: string = randomUUID()) {
    this.#password = password;
    this.#programs = programs;
    this.port = port;
  }

  /** Creates and starts a server. Installs PostgreSQL first if it is missing. */
  static async open(): Promise<TestPostgres> {
    const postgres = new TestPostgres(await findOrInstall(), await freePort());
    try {
      await postgres.#initialize();
      await postgres.start();
      await postgres.configure('fsync', 'off');
    } catch (error) {
      await postgres.close();
      throw error;
    }
    return postgres;
  }

  /** Returns the URL of a new database. It is empty, or a copy of the unused database at the URL `template`. */
  async createDatabase(template = this.#urlOf('template1')): Promise<string> {
    const name = `test_${++this.#databases}`;
    await query(
      this.#urlOf('postgres'),
      `CREATE DATABASE ${name} TEMPLATE ${pg.escapeIdentifier(new URL(template).pathname.slice(1))}`,
    );
    return this.#urlOf(name);
  }

  /** Starts a replica, and waits until commits on this server wait for it. */
  async addSynchronousStandby(): Promise<TestPostgres> {
    const standby = new TestPostgres(this.#programs, await freePort(), this.#password);
    const url = this.#urlOf('postgres');
    if (IS_ROOT) await run('chown', ['postgres:postgres', standby.#directory]);
    const options = ['--pgdata=data', '--write-recovery-conf', '--checkpoint=fast', '--no-sync', `--dbname=${url}`];
    await run('setpriv', [...UNPRIVILEGED, join(this.#programs, 'pg_basebackup'), ...options], {
      cwd: standby.#directory,
    });
    await standby.start();
    await this.configure('synchronous_standby_names', '*');
    const signal = AbortSignal.timeout(START_TIMEOUT_MS);
    while ((await query(url, "SELECT FROM pg_stat_replication WHERE sync_state = 'sync'")).length === 0)
      await sleep(100, undefined, { signal });
    return standby;
  }

  async configure(setting: string, value: string): Promise<void> {
    await query(this.#urlOf('postgres'), `ALTER SYSTEM SET ${setting} = ${pg.escapeLiteral(value)}`);
    this.#server?.kill('SIGHUP');
  }

  /** Starts a stopped server on the same port, and waits until it accepts connections. */
  async start(): Promise<void> {
    const argv = [
      join(this.#programs, 'postgres'),
      '-D',
      'data',
      '-p',
      `${this.port}`,
      ...SETTINGS.map((setting) => `--${setting}`),
    ];
    const server = spawn('setpriv', [...UNPRIVILEGED, ...argv], {
      cwd: this.#directory,
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    this.#server = server;
    const timer = setTimeout(() => server.kill('SIGQUIT'), START_TIMEOUT_MS);
    let log = '';
    await new Promise<void>((resolve, reject) => {
      server.on('error', reject).on('close', () => reject(new Error(`PostgreSQL did not start:\n${log}`)));
      server.stderr.on('data', (chunk) => {
        log = `${log}${chunk}`.slice(-MAX_LOG_LENGTH);
        if (/ready to accept (read-only )?connections/.test(log)) resolve();
      });
    }).finally(() => clearTimeout(timer));
  }

  /** Stops the server and keeps its data. `immediate` is like a crash. */
  async stop(mode: 'fast' | 'immediate' = 'fast'): Promise<void> {
    if (this.#server?.kill(mode === 'fast' ? 'SIGINT' : 'SIGQUIT')) await once(this.#server, 'exit');
  }

  /** Stops the server and deletes its data. */
  async close(): Promise<void> {
    await this.stop('immediate');
    rmSync(this.#directory, { recursive: true, force: true });
  }

  async #initialize(): Promise<void> {
    writeFileSync(join(this.#directory, 'password'), this.#password);
    if (IS_ROOT) await run('chown', ['-R', 'postgres:postgres', this.#directory]);
    const access = ['--username=postgres', '--pwfile=password', '--auth=scram-sha-256'];
    // Most real databases do not sort by bytes, so the tests must not depend on that.
    const locale = ['--encoding=UTF8', '--locale=C', '--locale-provider=icu', '--icu-locale=en'];
    await run('setpriv', [...UNPRIVILEGED, join(this.#programs, 'initdb'), '--no-sync', ...access, ...locale, 'data'], {
      cwd: this.#directory,
    });
  }

  #urlOf(database: string): string {
    return `postgres://postgres:${this.#password}@127.0.0.1:${this.port}/${database}`;
  }
}

/** Returns the directory of PostgreSQL's programs. */
async function findOrInstall(): Promise<string> {
  const find = (): string | undefined => globSync('/usr/lib/postgresql/*/bin/initdb').sort().at(-1);
  if (IS_ROOT) await (find() === undefined ? install() : withInstallLock('true'));
  const initdb = find();
  if (initdb === undefined) throw new Error('This test needs PostgreSQL. Run: sudo apt-get install postgresql');
  return dirname(initdb);
}

/** Runs a program once no other test is installing PostgreSQL. */
const withInstallLock = (...argv: readonly string[]): Promise<unknown> =>
  run('flock', ['--timeout=600', join(tmpdir(), 'rolecall-postgres.lock'), ...argv], {
    env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' },
  });

async function install(): Promise<void> {
  // Without a default cluster, the package has no server to start.
  const setting = `/etc/postgresql-common/createcluster.d/rolecall-test-${process.pid}.conf`;
  mkdirSync(dirname(setting), { recursive: true });
  writeFileSync(setting, 'create_main_cluster = false\n');
  try {
    await withInstallLock('apt-get', 'update', '-qq');
    await withInstallLock(
      'apt-get',
      'install',
      '-y',
      '-qq',
      '-o',
      'DPkg::Lock::Timeout=240',
      '--no-install-recommends',
      'postgresql',
    );
  } finally {
    rmSync(setting);
  }
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}
