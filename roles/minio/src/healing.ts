import { act, type ClusterContext, check, type Declared, type Host, type Job, timer } from '@rolecall/roles';
import type { Params } from './params.ts';
import { MEMBER } from './paths.ts';
import { effectiveParity, poolsOf, toleratesTwoHosts } from './pools.ts';
import { askHealed, heal, healAll } from './recipes.ts';

/** Longer than the `may-stop` task's own timeout. */
const DRAIN_MS = 120_000;
/** Timeout for a scan, the same as during an apply. */
const SCAN_TIMEOUT_MS = 7 * 86_400_000;

/** Returns true for a formed cluster with more than one member. */
export const hasOthers = ({ peers, record }: Pick<ClusterContext<Params>, 'peers' | 'record'>): boolean =>
  record?.formed === true && peers.length > 1;

/**
 * Returns the drain commands. Objects written while another member was offline may be on too few drives to lose this
 * member too, so they are healed first unless the parity covers both.
 */
export const drainCommands = ({
  params,
  peers,
}: Pick<ClusterContext<Params>, 'params' | 'peers'>): readonly Declared<'command'>[] => {
  const pools = poolsOf(params, peers);
  return [
    ...(toleratesTwoHosts(pools, effectiveParity(params, pools))
      ? []
      : [healAll('heal objects that other members missed before stopping this one')]),
    act.command([MEMBER, 'may-stop'], {
      name: 'wait until this member can be stopped safely',
      timeoutMs: DRAIN_MS,
    }),
  ];
};

/** MinIO itself only heals a missed object when it is read, or after weeks. */
export const healedCheck = (): Job<string> =>
  check('healed', {
    after: [],
    done: askHealed(),
    run: [heal('heal objects that a member missed while it was offline')],
  });

/**
 * Heals after restarts that happen outside an apply, such as boots and crashes. A scan covers all objects, so only one
 * member runs the timer, which checks each time whether a scan is due. MinIO keeps scans from different members
 * separate, so an apply may start another one at the same time.
 */
export const healTimer = (host: Host, peers: readonly Host[]): readonly Declared[] =>
  peers.length > 1 && host.name === peers[0]?.name
    ? [timer('minio-heal', { argv: [MEMBER, 'heal-missed'], calendar: '*:0/5', timeoutMs: SCAN_TIMEOUT_MS })]
    : [];
