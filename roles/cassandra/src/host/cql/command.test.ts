import { simulate, sweepFaults } from '@rolecall/roles/sweep';
import { CONTRACT } from '../../testing/contract.ts';
import { FakeCassandra } from '../../testing/fake-cassandra.ts';
import { simulatedContext } from '../../testing/simulated-member.ts';
import { cql } from './command.ts';

test('the fake keeps the contract', async () => {
  const cassandra = new FakeCassandra();
  // A ping needs a socket, so the integration test covers it.
  for (const { title, args = [], input, succeeds, output } of CONTRACT.filter(({ input }) => input !== '')) {
    const { error, output: printed } = await simulate({
      setup: ({ files }) => ({ cassandra, files, stdin: input }),
      run: (member, attempt) => cql(simulatedContext(member, attempt, ...args)),
    });
    const all = printed.join('') + (error ? `${error.message}\n` : '');
    expect([title, error === undefined, all]).toEqual([title, succeeds, expect.stringMatching(output)]);
  }
});

test('no fault repeats or skips a statement, or passes for an ALTER TABLE that was already done', async () => {
  const statements = ['CREATE TABLE a.é', 'ALTER TABLE a.b DROP c', 'SELECT key FROM system.local'];
  await sweepFaults({
    stall: '90s',
    setup: ({ files }) => ({ cassandra: new FakeCassandra(), files, stdin: statements.join('\n') }),
    run: (member, attempt) => cql(simulatedContext(member, attempt, '--repeated')),
    check({ cassandra }, { status, fault }) {
      const received = cassandra.queries.splice(0).map(({ statement }) => statement);
      expect(received).toEqual(fault ? statements.slice(0, received.length) : statements);
      expect(status === 'succeeded').toBe(fault === undefined);
    },
  });
});
