import { posix } from 'node:path';
import { filesIn } from './tiers.ts';

/** One step of `npm run test:long`: a test file, and the variables to run it with. */
export interface Job {
  readonly name: string;
  readonly file: string;
  readonly env: Readonly<Record<string, string>>;
}

/** Host suites that run again, with more rounds, on another release or on PostgreSQL. */
export const REPEATS: readonly { readonly env: Job['env']; readonly suites: RegExp }[] = [
  { env: { ABUSE_ROUNDS: '1000' }, suites: /\/abuse\.fleet\./ },
  { env: { TEST_DATABASE: 'postgres' }, suites: /fleet\/(redis|drift|interruptions|jobs|removal)\.fleet\./ },
  { env: { LAB_SUITE: 'trixie' }, suites: /\/(redis|ledger|kinds[\w-]*)\.fleet\./ },
  { env: { LAB_SUITE: 'noble' }, suites: /\/(redis|minio|restund|container|kinds-files)\.fleet\./ },
  { env: { LAB_SUITE: 'resolute' }, suites: /\/(elasticsearch|minio|redis|restund)\.fleet\./ },
  { env: { LAB_SUITE: 'resolute' }, suites: /\/(cassandra-rejoin|enroll-ssh|kinds-contract|kubernetes)\.long\./ },
  { env: { LAB_SUITE: 'el9' }, suites: /\/kinds-contract\.long\./ },
  { env: { LAB_SUITE: 'jammy' }, suites: /\/(base|redis)\.fleet\./ },
];

const FAULT_TRIALS = 'test/fleet/faults.long.test.ts';
const FAULT_SUBJECTS = 'test/fleet/faults/subjects';

function job(file: string, env: Job['env'] = {}): Job {
  const variables = Object.entries(env).map(([name, value]) => `${name}=${value}`);
  return { name: [file, ...variables].join(' '), file, env };
}

/** Lists the jobs in order. The fault trials take hours, so they come last, one job for each database. */
export function longJobs(files: readonly string[]): readonly Job[] {
  const suites = filesIn('long', files).filter((file) => file !== FAULT_TRIALS);
  const subjects = files.filter((file) => posix.dirname(file) === FAULT_SUBJECTS);
  return [
    ...suites.map((file) => job(file)),
    ...REPEATS.flatMap(({ env, suites }) => files.filter((file) => suites.test(file)).map((file) => job(file, env))),
    ...subjects.map((file) => job(FAULT_TRIALS, { FAULT_SUBJECTS: posix.basename(file, '.ts') })),
  ];
}
