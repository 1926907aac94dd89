import { randomUUID } from 'node:crypto';
import { hostname } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Logger } from 'pino';
import { ADMIN_TOKEN, readSecretsKey, writeLocalKeys } from '../../auth/secrets/shared-keys.ts';
import { settleAfterRestore } from '../../content/backup/settle-store.ts';
import { controllerVersion } from '../../release.ts';
import { repeat } from '../../repeat.ts';
import type { Database } from '../../store/core/database.ts';
import type { PostgresEngine } from '../../store/postgres/engine.ts';
import { HighWaterMark } from '../../store/postgres/high-water-mark.ts';
import { withSession } from '../../store/postgres/installation.ts';
import { readKeyFiles } from '../../store/postgres/key-files.ts';
import { type LeaseState, markTimelineSettled } from '../../store/postgres/lease.ts';
import { openAsLeader } from '../../store/postgres/open.ts';
import { Election, type Leader } from './election.ts';
import { refreshAdminToken } from './prepare.ts';

const TAKEOVER_MS = 5_000;
const TOKEN_CHECK_MS = 5_000;
const DRAIN_POLL_MS = 50;

export interface LeaderServices {
  /** Whether any work is running that the next leader could not resume. */
  isBusy(): Promise<boolean>;
  announceAddresses(): void;
}

export interface JoinOptions {
  readonly database: string;
  readonly data: string;
  readonly url: string;
  readonly addresses: readonly string[];
  readonly port: number;
  readonly takeoverMs?: number | undefined;
  readonly log: Logger;
  /** Starts the leader's services. `ended` is aborted as soon as this controller no longer leads. */
  serve(database: Database, opened: AsyncDisposableStack, ended: AbortSignal): Promise<LeaderServices>;
}

/** Creates this controller's part in the election. The caller starts it. */
export function joinCluster(options: JoinOptions, opened: AsyncDisposableStack): Election {
  const { database, data, url, port, log, takeoverMs = TAKEOVER_MS } = options;
  const election = new Election({
    ...{ database, log, takeoverMs },
    self: {
      id: randomUUID(),
      name: `${hostname()}:${port}`,
      url,
      addresses: [url, ...options.addresses.slice(1)].join(),
      version: controllerVersion(),
    },
    reached: new HighWaterMark(data),
    lead: (engine, lease) => lead(options, engine, lease),
  });
  // The election reports an unreachable database.
  const onError = (err: unknown): void => log.debug({ err }, 'could not refresh the admin token');
  opened.defer(
    repeat(
      TOKEN_CHECK_MS,
      (signal) => withSession(database, (execute) => refreshAdminToken(execute, data), signal),
      onError,
    ),
  );
  opened.defer(() => election.close());
  return election;
}

async function lead({ data, log, serve }: JoinOptions, engine: PostgresEngine, lease: LeaseState): Promise<Leader> {
  await using opened = new AsyncDisposableStack();
  const database = await openAsLeader(engine);
  const secretsKey = readSecretsKey(data);
  const keys = await readKeyFiles(engine.read, secretsKey);
  writeLocalKeys(data, keys);
  if (lease.rewound === 1)
    await settleAfterRestore(
      database,
      'a database that had lost commits',
      lease.timeline,
      markTimelineSettled(lease.timeline),
    );
  const services = await serve(database, opened, engine.closed).catch(async (error: unknown) => {
    await engine.close('it could not start');
    throw error;
  });
  // Starting again ends the calls that use the old token.
  const checkToken = async (): Promise<void> => {
    const current = await readKeyFiles(engine.read, secretsKey);
    if (current.get(ADMIN_TOKEN) !== keys.get(ADMIN_TOKEN))
      await engine.close('the admin token in the database has changed or is missing');
  };
  opened.defer(repeat(TOKEN_CHECK_MS, checkToken, (err) => log.error({ err }, 'could not read the shared keys')));
  const running = opened.move();
  return {
    async drain(signal) {
      while (await services.isBusy()) await sleep(DRAIN_POLL_MS, undefined, { signal });
    },
    announceAddresses: services.announceAddresses,
    stop: () => running.disposeAsync(),
  };
}
