import { ConnectionError } from '@rolecall/roles/program';
import { simulate, sweepFaults } from '@rolecall/roles/sweep';
import { CONTRACT } from '../../testing/contract.ts';
import { FakeCassandra, textRow } from '../../testing/fake-cassandra.ts';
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
      const received = cassandra.queries
        .splice(0)
        .map(({ statement }) => statement)
        .filter((statement) => !statement.includes('schema_version'));
      expect(received).toEqual(fault ? statements.slice(0, received.length) : statements);
      expect(status === 'succeeded').toBe(fault === undefined);
    },
  });
});

describe('after a schema change', () => {
  const CREATE = 'CREATE TABLE a.b';
  const NEXT = 'SELECT key FROM system.local';
  const peers = (...versions: string[]) =>
    versions.map((schema_version, index) => textRow({ peer: `10.0.0.${index + 1}`, schema_version }));

  /** This member has version 1. Each poll gets the next of `views`, and the last one repeats. */
  async function changeSchema(views: string[][], down = '') {
    const cassandra = new FakeCassandra();
    const handle = cassandra.handle.bind(cassandra);
    cassandra.handle = (query) => {
      if (query.statement.endsWith('system.peers') && views.length > 0)
        cassandra.tables.set('system.peers', peers(...(views.shift() ?? [])));
      return handle(query);
    };
    const { error } = await simulate({
      setup: ({ files }) => ({ cassandra, files, stdin: `${CREATE}\n${NEXT}` }),
      run(member, attempt) {
        // The members that are not down are too busy to reply.
        const ping = (host?: string) => Promise.reject(new ConnectionError('no reply', { wasSent: host !== down }));
        return cql({ ...simulatedContext(member, attempt), ping });
      },
    });
    const statements = cassandra.queries.map(({ statement }) => statement);
    const polls = statements.filter((statement) => statement.endsWith('system.peers')).length;
    return { error: error?.message, polls, ranNext: statements.at(-1) === NEXT };
  }

  test('waits until every member has it', async () => {
    const views = [
      ['0', '0'],
      ['1', '0'],
      ['1', '1'],
    ];
    expect(await changeSchema(views)).toEqual({ polls: 3, ranNext: true });
  });

  test('does not wait for a member that is down or joining', async () => {
    expect(await changeSchema([['1', '0', '']], '10.0.0.2')).toEqual({ polls: 1, ranNext: true });
  });

  test('stops if a member that is up never gets it', async () => {
    expect(await changeSchema([['0', '0', '1']], '10.0.0.1')).toMatchObject({
      error: expect.stringMatching(/the schema was changed.*has not reached 10.0.0.2 after 2m/),
      ranNext: false,
    });
  });
});
