import { NotYet, optional } from '../errors.ts';
import type { Member } from '../member.ts';
import type { Survey } from '../survey.ts';

const CATCH_UP_MS = 2_000;
const LAGGING = 'its replicas are missing or lagging';

async function canSentinelAct(member: Member): Promise<boolean> {
  const sentinel = member.sentinel();
  return !(await sentinel.isInTiltMode()) && (await sentinel.primary()) === member.settings.address;
}

/** Waits briefly until every replica that Sentinel may promote has all writes up to now. */
async function replicasCatchUp(member: Member, preferred?: string): Promise<boolean> {
  const { clock } = member.context;
  const replicas = await member.sentinel().replicas();
  // Priority outranks offset, so a replica with a better one would win even if it came back at the last moment.
  const best = Math.min(...replicas.flatMap(({ isHealthy, priority }) => (isHealthy && priority > 0 ? priority : [])));
  const candidates = replicas.filter(
    ({ address, isHealthy, priority }) => isHealthy || address === preferred || (priority > 0 && priority < best),
  );
  const { offset: required } = await member.server().replication();
  const deadline = clock.now() + CATCH_UP_MS;
  for (const { address } of candidates) {
    const requireOffset = async (): Promise<void> => {
      const { upstream, offset } = await member.server(address).replication();
      if (upstream === null || offset < required) throw new NotYet(LAGGING);
    };
    await member.waitFor(requireOffset, { timeout: deadline - clock.now(), interval: 100 });
  }
  return candidates.some(({ isHealthy }) => isHealthy);
}

/** Throws `NotYet` unless a failover would start at once, and promote a replica that has all writes up to now. */
export async function requireSafeFailover(member: Member, { responding }: Survey, preferred?: string): Promise<void> {
  if (!responding.includes(member.settings.address) || !(await optional(canSentinelAct(member))))
    throw new NotYet('its sentinel is not responding or is in TILT mode');
  if (!(await optional(replicasCatchUp(member.with({ timeoutMs: 2_000 }), preferred)))) throw new NotYet(LAGGING);
}

/** A replica that Sentinel has not discovered would keep following the old primary. */
export async function requireDiscoveredReplicas(member: Member): Promise<void> {
  const known = (await member.sentinel().replicas()).filter(({ port }) => port === member.settings.port);
  for (const { address } of (await member.server().replication()).replicas)
    if (!known.some((replica) => replica.address === address))
      throw new NotYet(`its sentinel has not discovered the replica ${address}`);
}
