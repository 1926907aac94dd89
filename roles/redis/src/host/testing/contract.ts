import { deepStrictEqual as equal, match, ok, rejects } from 'node:assert';
import { ReplyError } from '../errors.ts';
import type { Member } from '../member.ts';

const WAIT = { timeout: '90s', interval: 50 } as const;

const addresses = (list: readonly { readonly address: string }[]) => list.map(({ address }) => address).sort();

export interface ContractSubject {
  /** The primary of a healthy cluster of three, whose sentinels have the down-after time in its settings. */
  readonly member: Member;
  /** Freezes its sentinel for three seconds. */
  stallSentinel(): Promise<void>;
  /** Whether its server acknowledges a write promptly. */
  acceptsWrite(): Promise<boolean>;
}

const partsOf = (member: Member) => {
  const { address } = member.settings;
  const others = member.others.toSorted();
  return { ...member.context, address, others, server: member.server(address), sentinel: member.sentinel(address) };
};

/** The behaviour that the fake must share with Redis and Valkey. The last case changes the primary. */
export const CONTRACT: Readonly<Record<string, (subject: ContractSubject) => Promise<void>>> = {
  async 'replicas name their primary, and reach its offset'({ member }) {
    const { server, address, others, until } = partsOf(member);
    const { upstream, offset, replicas } = await server.replication();
    equal([upstream, addresses(replicas.filter(({ isInSync }) => isInSync))], [null, others]);
    for (const replica of others.map((other) => member.server(other))) {
      equal((await replica.replication()).upstream, { address, isConnected: true });
      await until('it has caught up', async () => (await replica.replication()).offset >= offset, WAIT);
    }
  },

  async 'a sentinel describes the cluster'({ member }) {
    const { sentinel, address, others, settings } = partsOf(member);
    const { epoch: _, ...view } = await sentinel.view();
    const flags = { isSettled: true, considersPrimaryDown: false, hasPendingFailover: false };
    const counts = { quorum: 2, otherSentinels: 2, replicas: 2 };
    equal(view, { primary: address, downAfterMs: settings.downAfterMs, ...flags, ...counts });
    equal(addresses(await sentinel.otherSentinels()), others);
    equal(addresses((await sentinel.replicas()).filter((one) => one.isHealthy && one.priority === 100)), others);
    match(await sentinel.checkQuorum(), /^OK 3 usable/);
  },

  async 'a pause blocks writes but not settings, and cannot be shortened'({ member, acceptsWrite }) {
    const { server, clock } = partsOf(member);
    await server.pauseWrites(60_000);
    await server.pauseWrites(1);
    await clock.sleep(200);
    for (const seconds of [11, 10]) {
      await server.configure({ 'repl-ping-replica-period': seconds });
      equal(await server.setting('repl-ping-replica-period'), seconds);
    }
    equal(await acceptsWrite(), false);
    await server.resumeWrites();
    equal(await acceptsWrite(), true);
  },

  async 'a sentinel discovers the members again after a reset'({ member }) {
    const { sentinel, until } = partsOf(member);
    await sentinel.reset();
    const healthy = async () => (await sentinel.replicas()).filter(({ isHealthy }) => isHealthy).length;
    await until('it knows the replicas', async () => (await healthy()) === 2, WAIT);
    await until('it knows the sentinels', async () => (await sentinel.view()).otherSentinels === 2, WAIT);
  },

  async 'a stalled sentinel postpones a failover, and does not tell the old primary'({ member, stallSentinel }) {
    const { sentinel, server, address, until, clock } = partsOf(member);
    const { epoch } = await sentinel.view();
    await stallSentinel();
    await until('it is in TILT mode', () => sentinel.isInTiltMode(), WAIT);
    await member.waitFor(() => sentinel.failOver(), WAIT);
    await clock.sleep('10s');
    await rejects(sentinel.failOver(), (error) => error instanceof ReplyError && error.message.startsWith('INPROG'));
    equal([(await sentinel.view()).hasPendingFailover, await sentinel.primary()], [true, address]);

    await until('it names another primary', async () => (await sentinel.primary()) !== address, WAIT);
    const view = await sentinel.view();
    ok(view.epoch > epoch && !view.hasPendingFailover);
    equal((await server.replication()).upstream, null);
    await until('the old primary is demoted', async () => (await server.replication()).upstream, WAIT);
  },
};
