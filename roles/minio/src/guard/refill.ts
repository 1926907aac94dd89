import {
  type Answers,
  ask,
  command,
  type Declared,
  type Host,
  type HostContext,
  programText,
  refuse,
  valuesByHost,
} from '@rolecall/roles';
import type { Params } from '../params.ts';
import { type Pool, placesOf, poolOf, poolsOf } from '../pools.ts';
import { type Decision, type Observed, poolsInUse } from '../topology.ts';

/** Defines the shell function `survey`. */
export const SURVEY: string = programText(new URL('./survey.sh', import.meta.url));
const PRINT_SURVEY = SURVEY + programText(new URL('./print-survey.sh', import.meta.url));
const PERMIT = programText(new URL('./permit.sh', import.meta.url));

/** Describes the conditions in which a drive lacks objects. */
const INCOMPLETE: Readonly<Record<string, string>> = {
  blank: 'empty',
  stale: 'an older copy',
  healing: 'still healing',
};

interface Drive {
  readonly host: string;
  /** As printed by survey.sh, or `unknown` if the host did not respond. */
  readonly condition: string;
}

interface Surveyed extends Pick<Observed, 'startedPools'> {
  readonly conditions: Answers<readonly string[]>;
  /** The state of the server's unit. */
  readonly unit: Answers<string>;
}

/** Queries a host for the condition of each of its drives. */
export const askConditions = ({ params, host, peers }: HostContext<Params>) =>
  ask.command(['sh', '-c', PRINT_SURVEY, 'survey', ...poolOf(poolsOf(params, peers), host).drives], {
    reads: 'everything',
    timeoutMs: 20_000,
    parse: ({ exitCode, stdout, stderr }): readonly string[] =>
      exitCode === 0
        ? [...(stdout.match(/^\w+/gm) ?? [])]
        : refuse(`could not inspect MinIO's drives on ${host.name}: ${stderr.trim()}`, 'bad_answer'),
  });

const isIncomplete = ({ condition }: Drive): boolean => condition in INCOMPLETE;

/** Returns the erasure sets that have held data. The drives of a new pool are expected to be blank. */
function setsInUse(answers: Surveyed, pools: readonly Pool[], isFormed: boolean) {
  const conditions = new Map(valuesByHost(answers.conditions));
  const started = isFormed ? poolsInUse(pools, answers) : [];
  return pools.flatMap((pool, index) => {
    const drives = placesOf(pool).map(({ host, drive, set }) => ({
      host,
      set,
      condition: conditions.get(host)?.[drive] ?? 'unknown',
    }));
    if (!started.includes(pool) && !drives.some(({ condition }) => condition === 'current')) return [];
    return [...Map.groupBy(drives, ({ set }) => set).values()].map((set) => ({ pool: index + 1, drives: set }));
  });
}

function refuseLostSet(pool: number, drives: readonly Drive[], parity: number): never {
  const what = [...new Set(drives.map(({ condition }) => INCOMPLETE[condition]))].join(' or ');
  const hosts = [...new Set(drives.map(({ host }) => host))].sort().join(', ');
  const reset = drives.some(({ condition }) => condition === 'stale')
    ? ' If you restored all drives on purpose, run on each host: /usr/local/sbin/rolecall-guard-minio reset'
    : '';
  return refuse(
    `${drives.length} drives of one erasure set in pool ${pool} of MinIO are ${what} (on ${hosts}), and the parity covers only ${parity}. MinIO would delete the objects of that set. Mount the old drives again, or give those objects up with allowDataLoss: true.${reset}`,
    'no_majority',
  );
}

/**
 * Returns the hosts that may start with incomplete drives, each with the conditions of its drives. Unlike a member, a
 * plan can also count the drives of servers that are down. A running server is omitted: it gets no permit, and its
 * drives may finish healing between the plan and the apply.
 * @throws RoleError if an erasure set has more incomplete drives than its parity, because MinIO would delete its objects
 */
export function decideRefills(
  answers: Surveyed,
  pools: readonly Pool[],
  { parity, isFormed, allowDataLoss }: { parity: number; isFormed: boolean; allowDataLoss: boolean },
): NonNullable<Decision['refills']> {
  const damaged = new Set<string>();
  const uncertain = new Set<string>();
  for (const { pool, drives } of setsInUse(answers, pools, isFormed)) {
    const incomplete = drives.filter(isIncomplete);
    if (incomplete.length > parity && !allowDataLoss) refuseLostSet(pool, incomplete, parity);
    const unknown = drives.filter(({ condition }) => condition === 'unknown');
    const mayStart = allowDataLoss || incomplete.length + unknown.length <= parity;
    for (const { host } of incomplete) (mayStart ? damaged : uncertain).add(host);
  }
  const units = new Map(valuesByHost(answers.unit));
  return Object.fromEntries(
    valuesByHost(answers.conditions).filter(
      ([host]) => damaged.has(host) && !uncertain.has(host) && units.get(host) !== 'active',
    ),
  );
}

/** Passes the plan's count to the start guard. This is staged, because one member alone may not reach a quorum. */
export function permitRefill(host: Host, { allowDataLoss }: Params, { refills }: Decision): readonly Declared[] {
  const conditions = refills?.[host.name];
  if (conditions === undefined) return [];
  const scope = allowDataLoss ? 'allow-data-loss' : 'within-parity';
  const permit = (task: string) => ['sh', '-c', PERMIT, 'permit', task, scope, ...conditions];
  return [
    command('let MinIO start and refill its blank or outdated drives', {
      argv: permit('issue'),
      unless: permit('is-issued'),
      onInterrupted: 'rerun',
    }),
  ];
}
