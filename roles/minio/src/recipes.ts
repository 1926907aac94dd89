import {
  act,
  ask,
  type Cannot,
  type Host,
  type RawAnswers,
  type Recipe,
  type RecipeContext,
  type Replacement,
  RoleError,
  step,
  type Until,
} from '@rolecall/roles';
import { areHealed, isLost, isWhole, succeededOrReason } from './answers.ts';
import type { Params } from './params.ts';
import { ACCOUNT, MEMBER } from './paths.ts';
import { poolsOf } from './pools.ts';
import { type Decision, RESTORE_STEPS } from './topology.ts';

/**
 * Each quorum check takes up to 5 seconds. Until MinIO notices that a host has died, each of the four parts of its
 * report can take 10 more (`getServerInfo` in cmd/admin-handlers.go).
 */
const HEALTH_TIMEOUT_MS = 60_000;
/**
 * A scan covers at most 1,000 objects per second, because MinIO buffers that many results and mc fetches them once a
 * second.
 */
const HEAL_DEADLINE = '7d';
const HEAL_TITLE = 'scan all objects and heal those that are missing from a drive';

/** Runs a query of the member script. `parse` is set so that truncated output is rejected. */
const askMember = (task: string, until: Until<RawAnswers['command']>) =>
  ask.command([MEMBER, task], { group: ACCOUNT, timeoutMs: HEALTH_TIMEOUT_MS, parse: (answer) => answer, until });

const countDrives = (params: Params, peers: readonly Host[]): number =>
  poolsOf(params, peers).reduce((sum, pool) => sum + pool.hosts.length * pool.drives.length, 0);

/** Checks that all servers and drives are online, as seen by one member. */
export const askWhole = (params: Params, peers: readonly Host[]) =>
  askMember('whole', (answer) => isWhole(answer, peers.length, countDrives(params, peers)));

/** A blank or unreachable drive is not reported as healing, so all drives must also be online. */
const askFilled = (params: Params, peers: readonly Host[]) =>
  askMember('whole', (answer) => {
    const healed = areHealed(answer);
    return healed === true ? isWhole(answer, peers.length, countDrives(params, peers)) : healed;
  });

/** Checks that no member has missed writes. */
export const askHealed = () => askMember('is-healed', succeededOrReason);

/** Scans all objects and copies each one to any drive that lacks it. */
export const heal = (name: string) => act.command([MEMBER, 'heal'], { name, deadline: HEAL_DEADLINE });

/**
 * Like `heal`, but scans even if no server has restarted since the last scan. A member that was stalled or partitioned
 * has also missed objects, and MinIO keeps no record of that.
 */
export const healAll = (name: string) => act.command([MEMBER, 'heal', 'always'], { name, deadline: HEAL_DEADLINE });

/**
 * Replaces a lost host with a rebuilt one of the same name. MinIO fills its drives once the others know its address.
 */
export function replace({
  params,
  peers,
  leaving,
  joining,
  staying,
  begun,
}: RecipeContext<Params, Decision> & Replacement): Recipe {
  if (staying.length === 0) {
    throw new RoleError(
      'bad_params',
      `cannot replace the only MinIO host: there is no other copy of its data. To restore a backup instead, ${RESTORE_STEPS}`,
    );
  }
  const { name } = leaving;
  return {
    steps: [
      step.require('others', `the remaining members can read and write without ${name}`, {
        on: staying,
        ask: askMember('whole', succeededOrReason),
      }),
      // When resuming, the host may already be back.
      ...(begun
        ? []
        : [
            step.require('lost', `${name} is not active in the cluster`, {
              on: staying,
              ask: askMember('whole', (answer) => isLost(name, answer)),
            }),
          ]),
      step.apply(`update the address of ${name} on the remaining members`, staying),
      step.apply(`start ${name} and let MinIO rebuild its drives from the other members`, joining),
      step.wait('filled', 'all drives have finished healing', {
        on: [joining, ...staying],
        ask: askFilled(params, peers),
        deadline: HEAL_DEADLINE,
      }),
      // Runs on the first connected host, like the `healed` check, so that the next apply does not scan again.
      step.run('heal', HEAL_TITLE, { on: peers, run: [heal(HEAL_TITLE)], done: askHealed() }),
      step.wait('whole', `all ${peers.length} servers and their drives are online`, {
        on: peers,
        ask: askFilled(params, peers),
      }),
    ],
  };
}

/** Explanations for the unsupported recipes. */
export const cannot: Cannot = {
  successor:
    'MinIO permanently identifies drives by host name, so the replacement must have the same name: set up a new host under the old name, enroll it, and run controller replace USE@HOST',
  move: 'MinIO permanently identifies drives by host name: set up the new machine under the same name, with the old drives or empty ones, enroll it, and run controller replace USE@HOST',
  decommission:
    'hosts cannot be removed from a MinIO pool: only a whole pool can be decommissioned (mc admin decommission), which Rolecall does not support',
  upgrade:
    'set the new release in the site and apply: it is installed on all hosts first, and then all members restart together',
};
