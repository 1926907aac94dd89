import { type Asked, act, ask, check, type Declared, type Host, type Job } from '@rolecall/roles';
import { copiesOf, systemReplication } from './config.ts';
import type { Params } from './params.ts';
import { ACCEPTED_LOGIN, ACCOUNT, FINISH, LOGIN, SUPERUSER } from './paths.ts';
import { NODETOOL_MS, task } from './programs.ts';
import type { Decision } from './topology.ts';

/** Repair and cleanup read all of a member's data. */
export const WHOLE_DATA = '7d';

const commandCheck = (argv: readonly string[]): Asked<unknown> =>
  ask.command(argv, { group: ACCOUNT, timeoutMs: NODETOOL_MS });

/** Returns the repair and cleanup that a member needs after a ring change, for use in a job or a recipe step. */
export const finishing = (
  keyspaces: readonly string[] = [],
): { readonly done: Asked<unknown>; readonly run: readonly Declared<'command'>[] } => ({
  done: commandCheck([FINISH, 'done', ...keyspaces]),
  run: [act.command([FINISH, 'run'], { name: 'repair and clean up after a change of the ring', deadline: WHOLE_DATA })],
});

/** Returns each keyspace's replication factor as `KEYSPACE=COPIES`. */
function copies(params: Params, peers: readonly Host[], { takenOver }: Decision): readonly string[] {
  const isKept = takenOver !== undefined && params.replication === undefined;
  const system = isKept ? [] : ['system_auth', 'system_distributed', 'system_traces'];
  return [
    ...system.map((name) => `${name}=${copiesOf(systemReplication(params), peers)}`),
    ...Object.entries(params.keyspaces).map(([name, { replication }]) => `${name}=${replication}`),
  ];
}

/**
 * Returns the checks that change the superuser's password. They run once every member has the new one. The first
 * changes it, and the others confirm that their member accepts it.
 */
const passwordChecks = ({ authenticator }: Params, peers: readonly Host[]): readonly Job<JobName, never>[] =>
  (authenticator === 'PasswordAuthenticator' ? peers : []).map(({ name }, index) =>
    check(`password-${index + 1}`, {
      on: { host: name },
      lock: 'schema',
      needsAllMembers: true,
      done: commandCheck(['cmp', '-s', LOGIN, ACCEPTED_LOGIN]),
      run: [act.command([SUPERUSER, 'change'], { name: "change the superuser's password", deadline: '10m' })],
    }),
  );

/** Sites refer to jobs by name, as in `after: [ring.jobs.replication]`, so the names are part of the role's type. */
type JobName =
  'replication' | 'lower-replication' | `${'before-replication' | 'repair-and-cleanup' | 'password'}-${number}`;

/** Returns the jobs that set keyspace replication. Members repair and clean up before and after, one at a time. */
export function jobs({
  params,
  peers,
  decided,
}: {
  readonly decided: Decision;
  readonly params: Params;
  readonly peers: readonly Host[];
}): readonly Job<JobName, never>[] {
  const desired = copies(params, peers, decided);
  return [
    ...passwordChecks(params, peers),
    ...peers.map(({ name }, index) =>
      check(`before-replication-${index + 1}`, {
        on: { host: name },
        lock: 'topology',
        done: commandCheck(task('ready-to-replicate', ...desired)),
        run: [act.command(task('get-ready-to-replicate', ...desired), { deadline: WHOLE_DATA })],
      }),
    ),
    check('lower-replication', {
      lock: 'schema',
      needsAllMembers: true,
      done: commandCheck(task('keeps-replicas', ...desired)),
      run: [act.command(task('replicate', ...desired), { deadline: '30m' })],
    }),
    check('replication', {
      lock: 'schema',
      done: commandCheck(task('replicated', ...desired)),
      run: [act.command(task('replicate', ...desired), { deadline: '30m' })],
    }),
    ...peers.map(({ name }, index) =>
      check(`repair-and-cleanup-${index + 1}`, {
        on: { host: name },
        lock: 'topology',
        ...finishing(Object.keys(params.keyspaces)),
      }),
    ),
  ];
}
