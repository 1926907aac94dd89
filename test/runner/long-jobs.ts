import { posix } from 'node:path';
import { isTestFile } from './tiers.ts';

/** One step of `npm run test:long`: a test file, and the variables to run it with. */
export interface Job {
  readonly name: string;
  readonly file: string;
  readonly env: Readonly<Record<string, string>>;
}

/** A thousand rounds against every target take hours, so they are split into jobs that can be resumed. */
const ABUSE_SHARDS = Array.from({ length: 8 }, (_, index) => `${index + 1}/8`);

/** Host suites that run again, with more rounds, on another release or on PostgreSQL. They are relative to test/fleet. */
const REPEATS: readonly (readonly [env: Job['env'], suites: readonly string[]])[] = [
  ...ABUSE_SHARDS.map((shard) => [{ ABUSE_ROUNDS: '1000', ABUSE_SHARD: shard }, ['controller/abuse.fleet']] as const),
  [
    { TEST_DATABASE: 'postgres' },
    ['redis/redis.fleet', 'apply/drift.fleet', 'apply/interruptions.fleet', 'apply/removal.fleet', 'jobs/jobs.fleet'],
  ],
  [{ LAB_SUITE: 'trixie' }, ['redis/redis.fleet', 'jobs/ledger.fleet']],
  [{ LAB_SUITE: 'trixie' }, ['kinds/kinds.fleet', 'kinds/artifacts.fleet', 'kinds/files.fleet', 'kinds/system.fleet']],
  [{ LAB_SUITE: 'jammy' }, ['base/base.fleet', 'redis/redis.fleet']],
  [{ LAB_SUITE: 'noble' }, ['redis/redis.fleet', 'minio/minio.fleet', 'restund/restund.fleet']],
  [{ LAB_SUITE: 'noble' }, ['containers/container.fleet', 'kinds/files.fleet']],
  [{ LAB_SUITE: 'resolute' }, ['redis/redis.fleet', 'minio/minio.fleet', 'restund/restund.fleet']],
  [{ LAB_SUITE: 'resolute' }, ['elasticsearch/elasticsearch.fleet', 'cassandra/cassandra.fleet']],
  [{ LAB_SUITE: 'resolute' }, ['install/enroll-ssh.long', 'kinds/contract.long', 'kubernetes/kubernetes.long']],
  [{ LAB_SUITE: 'el9' }, ['kinds/contract.long']],
];

/** Suites that run the same scenarios for each file in a directory. A variable selects the row, and each row is a job. */
const MATRICES: Readonly<Record<string, readonly [variable: string, rows: string]>> = {
  'test/fleet/backups/backups.long.test.ts': ['BACKUP_SUBJECTS', 'subjects'],
  'test/fleet/data-safety/data-safety.long.test.ts': ['DATA_ROWS', 'rows'],
  'test/fleet/faults/faults.long.test.ts': ['FAULT_SUBJECTS', 'subjects'],
  'test/fleet/transitions/transitions.long.test.ts': ['TRANSITION_ROLES', 'subjects'],
};

function job(file: string, env: Job['env'] = {}): Job {
  const variables = Object.entries(env).map(([name, value]) => `${name}=${value}`);
  return { name: [file, ...variables].join(' '), file, env };
}

function jobsOf(suite: string, files: readonly string[]): readonly Job[] {
  const matrix = MATRICES[suite];
  if (matrix === undefined) return [job(suite)];
  const [variable, rows] = matrix;
  return files
    .filter((file) => posix.dirname(file) === posix.join(posix.dirname(suite), rows))
    .filter((file) => file.endsWith('.ts') && !isTestFile(file))
    .map((file) => job(suite, { [variable]: posix.basename(file, '.ts') }));
}

/** Lists the jobs. They include every host suite, because CI runs only as many of those as fit. */
export const longJobs = (files: readonly string[]): readonly Job[] => [
  ...files.filter((file) => /\.(fleet|long|publish)\.test\.ts$/.test(file)).flatMap((suite) => jobsOf(suite, files)),
  ...REPEATS.flatMap(([env, suites]) => suites.map((suite) => job(`test/fleet/${suite}.test.ts`, env))),
];
