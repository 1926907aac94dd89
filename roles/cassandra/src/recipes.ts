import {
  act,
  ask,
  diagnostic,
  type Host,
  type Leaving,
  type Recipe,
  type RecipeContext,
  type Replacement,
  RoleError,
  type Step,
  step,
} from '@rolecall/roles';
import { parseClusterSummary, readRing } from './answers.ts';
import { systemReplication } from './config.ts';
import { finishing, WHOLE_DATA } from './jobs.ts';
import type { Overrides, Params } from './params.ts';
import { ACCOUNT, LEFT } from './paths.ts';
import { inspect, NODETOOL_MS, nodetool, task } from './programs.ts';
import { type Decision, isClusterHealthy } from './topology.ts';

export type Context = RecipeContext<Params, Decision>;

/** Deadline for streaming all of a member's data at Cassandra's configured rate. */
const STREAMING_DEADLINE = '7d';
export const CONVERGE_DEADLINE = '30m';

/** Checks that `members` members are up with one schema, and that none is joining, leaving or moving. */
export const clusterHealthCheck = (on: readonly Host[], members: number, down: readonly string[] = []) => ({
  on,
  ask: ask.command(inspect('cluster'), {
    group: ACCOUNT,
    timeoutMs: NODETOOL_MS,
    until: (answer) => isClusterHealthy(parseClusterSummary(answer), members, down),
  }),
});

/** Queries a member that is up, because a server stopped by a disk error still lists itself as live. */
export const healthy = (members: readonly Host[], { down }: Decision): Step =>
  step.require(
    'healthy',
    'all members are up and agree on the schema',
    clusterHealthCheck(
      members.toSorted((a, b) => Number(down.includes(a.name)) - Number(down.includes(b.name))),
      members.length,
      down,
    ),
  );

/** Requires Java on the new host, because a recipe applies only this role and not its dependencies. */
export const hasJava = (joining: Host, { params }: Context, name = 'java'): Step =>
  step.require(name, `${joining.name} has the required Java runtime`, {
    on: joining,
    ask: ask.command([`${params.java.home}/bin/java`, '-version'], {
      until: ({ exitCode }) =>
        exitCode === 0 || `no Java found at ${params.java.home}: apply the java role to the host first`,
    }),
  });

/** Updates the remaining members after a membership change, and waits for the cluster to be healthy. */
const settle = (staying: readonly Host[], members: readonly Host[]): readonly Step[] => [
  step.apply('update the member list on the remaining members', staying),
  step.wait('whole', `all ${members.length} members are up and agree on the schema`, {
    ...clusterHealthCheck(members, members.length),
    deadline: CONVERGE_DEADLINE,
  }),
];

/** Runs pending repair and cleanup, one member at a time. */
export const finish = (members: readonly Host[]): readonly Step[] =>
  members.map((host, index) =>
    step.run(`finish-${index + 1}`, `run any pending repair and cleanup on ${host.name}`, {
      on: host,
      ...finishing(),
    }),
  );

/**
 * Runs cleanup on the remaining members, which are about to take over ranges that they may have owned before. Their old
 * rows in those ranges have missed every delete since. This calls nodetool directly, because the members may still have
 * scripts from an older release.
 */
const cleanUp = (staying: readonly Host[]): readonly Step[] =>
  staying.map((host, index) =>
    step.run(`cleanup-${index + 1}`, `delete the rows that ${host.name} no longer owns`, {
      on: host,
      run: [act.command(nodetool('cleanup'), { deadline: WHOLE_DATA })],
    }),
  );

/** Warns about rows that existed only on the lost member. */
function lostRows({ params, decided, leaving }: Context & Replacement): readonly string[] {
  const declared = Object.keys(params.keyspaces).filter((name) => params.keyspaces[name]?.replication === 1);
  const keyspaces = decided.singleCopy ?? declared;
  const lost = `keyspaces with one copy lose the rows that ${leaving.name} owned: ${keyspaces.join(', ')}`;
  const unknown = `no member could list the keyspaces. Any keyspace with one copy loses the rows that ${leaving.name} owned`;
  return [...(keyspaces.length > 0 ? [lost] : []), ...(decided.singleCopy === undefined ? [unknown] : [])].map(
    (message) => diagnostic('single_copy_lost', message),
  );
}

const removeMember = (leaving: Host): Step =>
  step.remove(`remove Cassandra from ${leaving.name}, keeping its data`, leaving);

/** Decommissions the member and stops it permanently. */
const leave = (leaving: Host): Step =>
  step.run('leave', `decommission ${leaving.name} and stop it`, {
    on: leaving,
    run: [act.command(task('leave'), { deadline: STREAMING_DEADLINE })],
    done: ask.file(LEFT, { until: () => true }),
    noReturn: `${leaving.name} streams its data to the other members and leaves the ring`,
  });

/** Throws if fewer members would remain than any keyspace has replicas. */
function checkEnoughReplicas({ params, peers }: Context, staying: readonly Host[]): void {
  const system = { 'each system keyspace': { replication: Math.min(systemReplication(params), peers.length) } };
  for (const [keyspace, { replication }] of Object.entries({ ...params.keyspaces, ...system })) {
    if (replication <= staying.length) continue;
    throw new RoleError(
      'bad_params',
      `${keyspace} needs ${replication} replicas, but only ${staying.length} members would remain: replace or move the member instead`,
    );
  }
}

/** Cassandra cannot stream between release series. */
function refuseDuringUpgrade({ use, decided }: Context): void {
  if (decided.upgrade?.mixed !== true) return;
  throw new RoleError(
    'bad_site',
    `the members of ${use} run different versions: run controller upgrade ${use} --site FILE first`,
  );
}

/** Replaces a lost member. The new host streams its ranges from the other replicas. */
export function replace(context: Context & Replacement): Recipe {
  refuseDuringUpgrade(context);
  const { leaving, joining, staying } = context;
  const states = (judge: (stateOf: (host: Host) => string | undefined) => boolean | string) =>
    ask.command(nodetool('status'), {
      timeoutMs: NODETOOL_MS,
      parse: readRing,
      until: (ring) => judge(({ address }) => ring.find((member) => member.address === address)?.state),
    });
  if (staying.length === 0) {
    throw new RoleError(
      'bad_params',
      'cannot replace the only member of a cluster: there is no other copy of its data. Restore a backup instead',
    );
  }
  const overrides: Overrides = joining.name === leaving.name ? { rebuilding: true } : {};
  return {
    notes: [...lostRows(context), "until the new member's repair ends, reads at QUORUM may miss recent writes"],
    steps: [
      step.require('lost', `${leaving.name} is in the ring and is down`, {
        on: staying,
        ask: states(
          (stateOf) => stateOf(leaving)?.startsWith('D') === true || `it is ${stateOf(leaving) ?? 'not in the ring'}`,
        ),
      }),
      step.require('others', 'all other members are up', {
        on: staying,
        ask: states((stateOf) => {
          const down = staying.find((host) => stateOf(host) !== 'UN');
          return down === undefined || `${down.name} is ${stateOf(down) ?? 'not in the ring'}`;
        }),
      }),
      hasJava(joining, context),
      step.apply(`replace ${leaving.name} with ${joining.name}`, joining, {
        params: { replace: { [joining.name]: leaving.address }, ...overrides },
        noReturn: `${joining.name} takes over the token ranges of ${leaving.name}, whose remaining data becomes obsolete`,
      }),
      ...settle(staying, [...staying, joining]),
      ...finish([joining, ...staying]),
      ...(joining.name === leaving.name ? [] : [removeMember(leaving)]),
    ],
  };
}

/** Moves a member. The new host joins before the old one is decommissioned. */
export function move(context: Context & Replacement): Recipe {
  refuseDuringUpgrade(context);
  const { leaving, joining, staying, begun } = context;
  const params: Overrides = staying.length === 0 ? { extraSeed: leaving.address } : {};
  return {
    steps: [
      // Skip the health check when resuming, because there may be an extra member or the old one may be gone.
      ...(begun ? [] : [healthy([leaving, ...staying], context.decided)]),
      hasJava(joining, context),
      step.apply(`add ${joining.name} to the cluster`, joining, { params }),
      ...cleanUp(staying),
      leave(leaving),
      ...(staying.length === 0 ? [] : settle(staying, [...staying, joining])),
      ...finish([joining, ...staying]),
      removeMember(leaving),
    ],
  };
}

export function decommission(context: Context & Leaving): Recipe {
  refuseDuringUpgrade(context);
  const { leaving, staying, begun } = context;
  if (staying.length === 0)
    throw new RoleError('bad_params', 'cannot decommission the only member of a Cassandra cluster');
  checkEnoughReplicas(context, staying);
  return {
    steps: [
      ...(begun ? [] : [healthy([leaving, ...staying], context.decided)]),
      ...cleanUp(staying),
      leave(leaving),
      ...settle(staying, staying),
      ...finish(staying),
      removeMember(leaving),
    ],
  };
}
