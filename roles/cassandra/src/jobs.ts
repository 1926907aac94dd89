import { type Asked, act, ask, check, type Declared, type Host, type Job } from '@rolecall/roles';
import { copiesOf } from './config.ts';
import type { Params } from './params.ts';
import { ACCOUNT, FINISH } from './places.ts';
import { NODETOOL_MS, task } from './programs.ts';

/** Repair and cleanup read all of a member's data. */
export const WHOLE_DATA = '7d';

const holds = (argv: readonly string[]): Asked<unknown> =>
  ask.command(argv, { group: ACCOUNT, timeoutMs: NODETOOL_MS });

/** The repair and cleanup that a member owes after a change of the ring, for a job or a step of a recipe. */
export const finishing = (
  keyspaces: readonly string[] = [],
): { readonly done: Asked<unknown>; readonly run: readonly Declared<'command'>[] } => ({
  done: holds([FINISH, 'done', ...keyspaces]),
  run: [act.command([FINISH, 'run'], { name: 'repair and clean up after a change of the ring', deadline: WHOLE_DATA })],
});

/** Keyspaces with their number of copies, as `KEYSPACE=COPIES`. */
const copies = ({ keyspaces, replication }: Params, peers: readonly Host[]): readonly string[] => [
  ...['system_auth', 'system_distributed', 'system_traces'].map((name) => `${name}=${copiesOf(replication, peers)}`),
  ...Object.entries(keyspaces).map(([name, { replication: wanted }]) => `${name}=${wanted}`),
];

/** Sets the replication of keyspaces. Members repair and clean up around that, one at a time. */
export function jobs({ params, peers }: { readonly params: Params; readonly peers: readonly Host[] }): readonly Job[] {
  const wanted = copies(params, peers);
  return [
    ...peers.map(({ name }, index) =>
      check(`before-replication-${index + 1}`, {
        on: { host: name },
        lock: 'topology',
        done: holds(task('ready-to-replicate', ...wanted)),
        run: [act.command(task('get-ready-to-replicate', ...wanted), { deadline: WHOLE_DATA })],
      }),
    ),
    check('lower-replication', {
      lock: 'schema',
      needsAllMembers: true,
      done: holds(task('keeps-replicas', ...wanted)),
      run: [act.command(task('replicate', ...wanted), { deadline: '30m' })],
    }),
    check('replication', {
      lock: 'schema',
      done: holds(task('replicated', ...wanted)),
      run: [act.command(task('replicate', ...wanted), { deadline: '30m' })],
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
