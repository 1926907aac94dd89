import {
  assert,
  type ClusterBackups,
  command,
  type DataSet,
  type Declared,
  type Host,
  installStartGuards,
} from '@rolecall/roles';
import { localCopies } from './backups.ts';
import { task } from './config.ts';
import { type StepParams, startsOver } from './joining.ts';
import { HAS_DATA_PROGRAM, OWN_DATA_PROGRAM } from './member-program.ts';
import { CONFIG, DATA, MEMBER, OWNER, REJECTED, SNAPSHOTS } from './paths.ts';
import type { Decision } from './topology.ts';

/** Exits with 0 if the member has a raft log. */
export const HAS_DATA: readonly string[] = ['sh', '-c', HAS_DATA_PROGRAM, 'sh', DATA];

const adviceFor = ({ use, host: { name }, peers, backups }: Context): string =>
  peers.length === 1
    ? `Mount the right disk on ${DATA}. If it is lost, move ${DATA}/member away and run: controller restore ${use} --from ${backups ? 'latest' : `${use}.db`} (later writes are lost). ${SNAPSHOTS} may have a newer copy (see controller backups ${use}).`
    : `Mount the right disk on ${DATA}. If it is lost, run: controller replace ${use}@${name} (or, during an unfinished recipe, on ${name}: ${MEMBER} rejoin). If the member was removed, apply the site.`;

/** The context of the role's functions for one member. */
export interface Context {
  readonly use: string;
  readonly params: StepParams;
  readonly host: Host;
  readonly peers: readonly Host[];
  readonly decided: Decision;
  readonly backups?: ClusterBackups | undefined;
}

/**
 * Declares a member's data. A member never rejoins automatically, because its disk may only be unmounted.
 *
 * The guard's own `reset` would let systemd start on the old data before the member script has moved it aside. So the
 * guard stays active, and the member script resets it.
 */
export const memberData = (context: Context): DataSet => ({
  name: 'etcd',
  unit: 'etcd.service',
  paths: [DATA, `${DATA}/member/wal`, `${DATA}/member/snap`],
  hasData: HAS_DATA,
  isMember: task('is-member'),
  advice: adviceFor(context),
  ...(startsOver(context.host, context.params, context.decided) && { checkInPlan: false }),
  identify: task('identify'),
  position: task('position'),
  count: task('count'),
  localCopies: localCopies(context.params.snapshots),
});

/** Returns the start guard and the role's own checks, which must precede the first start. */
export function memberGuard(context: Context): readonly Declared[] {
  const { params, host, decided } = context;
  const accepted = assert('the cluster accepts the data of this etcd member', {
    command: ['test', '!', '-e', REJECTED],
    hint: `${DATA} is an older copy, or belongs to a removed member. ${adviceFor(context)}`,
  });
  return [...(startsOver(host, params, decided) ? [] : [accepted]), installStartGuards()];
}

/** Prevents a start on data that belongs to another cluster. */
export const assertOwnData = ({ name }: Host, { token }: StepParams): Declared =>
  assert('the data directory belongs to this etcd cluster', {
    command: ['sh', '-c', OWN_DATA_PROGRAM, 'own-data', DATA, CONFIG, token, name],
    hint:
      `${DATA} may contain data from another cluster or member: move it elsewhere, or remove this host from the site. ` +
      `If ${name} was reinstalled and this is its own disk, run there: echo ${token} ${name} >${OWNER}`,
  });

/** The user's ID may differ on a reinstalled system. */
export const repairOwnership = (): Declared =>
  command('give the data to the user etcd', {
    argv: task('own-files'),
    unless: task('owns-files'),
    onInterrupted: 'rerun',
  });

/** Lets a reinstalled system, which has lost etcd.yaml, recognize its data disk. */
export const labelData = (): Declared =>
  command("label the data with the member's name", {
    argv: task('label'),
    unless: task('is-labeled'),
    onInterrupted: 'rerun',
  });
