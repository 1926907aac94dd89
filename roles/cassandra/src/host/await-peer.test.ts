import { type Attempt, sweepFaults } from '@rolecall/roles/sweep';
import { awaitPeer, type Network } from './await-peer.ts';

/** Waits for `peer`, while `caller` connects to the second port after 2.5 seconds. */
function wait(caller: string, attempt: Attempt, events: string[]): Promise<boolean> {
  const context = attempt.context({ args: ['self', '7000,7001', '6', 'peer'] });
  const network: Network = {
    async listen(_, port, onConnection) {
      await attempt.call('kernel', `listen on ${port}`, () => undefined);
      if (port === 7001)
        void context.clock.sleep(2_500).then(() => {
          events.push('called');
          onConnection(caller);
        });
      return () => undefined;
    },
    dial(_, to, port) {
      events.push(`dial ${port}`);
      attempt.call(to, `connect to ${port}`, () => undefined).catch(() => undefined);
      return () => undefined;
    },
  };
  return awaitPeer(context, network);
}

test('a member that a peer has confirmed calls back before it starts', async () => {
  await sweepFaults({
    setup: (): string[] => [],
    run: (events, attempt) => wait('peer', attempt, events),
    check(events, { status }) {
      if (status === 'succeeded') expect(events.slice(-3)).toEqual(['called', 'dial 7000', 'dial 7001']);
    },
  });
});

test('no fault confirms a member that only a stranger calls', async () => {
  await sweepFaults({
    setup: (): boolean[] => [],
    run: async (results, attempt) => results.push(await wait('stranger', attempt, [])),
    check: (results) => expect(results).not.toContain(true),
  });
});
