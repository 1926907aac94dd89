import { simulate } from '@rolecall/roles/sweep';
import { Member } from './member.ts';
import { CONTRACT } from './testing/contract.ts';
import { FakeHost } from './testing/fake-host.ts';

test.each(Object.entries(CONTRACT))('in the fake, %s', async (_, verify) => {
  const { error } = await simulate({
    setup: (simulation) => new FakeHost().enter(simulation),
    run(host, attempt) {
      const context = attempt.context({ settings: host.settings });
      return verify({
        member: new Member(context, host.transport(attempt), { password: 'secret', timeoutMs: 5_000 }),
        acceptsWrite: async () => host.cluster.server(1).acceptsWrites,
        stallSentinel() {
          host.cluster.sentinel(1).stall(3_000);
          return context.clock.sleep(3_000);
        },
      });
    },
  });
  expect(error).toBeUndefined();
});
