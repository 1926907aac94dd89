import { type Attempt, sweepFaults } from '@rolecall/roles/sweep';
import { FakeCassandra, textRow } from '../testing/fake-cassandra.ts';
import { simulatedContext } from '../testing/simulated-member.ts';
import { askPeers } from './ask-peers.ts';

const OWN_ROW = { peer: '127.0.0.1', tokens: '-5 7' };

function ring(row: typeof OWN_ROW, status?: string) {
  const cassandra = new FakeCassandra();
  cassandra.tables.set('system.peers', [textRow(row)]);
  if (status) cassandra.tables.set('system_views.gossip_info', [textRow({ status_with_port: status })]);
  return { cassandra, files: new Map(), outputs: [] as string[] };
}

async function ask(member: ReturnType<typeof ring>, attempt: Attempt, peers: readonly string[]) {
  const lines: string[] = [];
  const context = simulatedContext(member, attempt, ...peers);
  await askPeers({ ...context, print: (line) => lines.push(line), warn: () => lines.push('unchecked') });
  member.outputs.push(lines.join(' '));
}

/** Returns every distinct output under any one fault. */
async function outputsOf(setup: () => ReturnType<typeof ring>, ...peers: readonly string[]) {
  const all: string[] = [];
  await sweepFaults({
    setup,
    run: (member, attempt) => ask(member, attempt, peers),
    check: ({ outputs }) => void all.push(...outputs),
  });
  return [...new Set(all)].sort();
}

test.each([
  ['is listed', OWN_ROW, 'NORMAL,7', 'member'],
  ['is not listed', { ...OWN_ROW, peer: '127.0.0.10' }, 'NORMAL,7', 'removed'],
  ['has no tokens', { ...OWN_ROW, tokens: '' }, 'NORMAL,7', 'removed'],
  ['has a neighbour that is being replaced', OWN_ROW, 'BOOT_REPLACE,127.0.0.10:7000', 'member'],
  ['has peers that do not report their gossip', OWN_ROW, undefined, 'unchecked member'],
])('a fault in one of two peers does not change the answer for a member that %s', async (_, row, status, expected) => {
  expect(await outputsOf(() => ring(row, status), 'db-1', 'db-3')).toEqual([expected]);
});

test('no fault confirms a member that is being replaced without a warning', async () => {
  const outputs = await outputsOf(() => ring(OWN_ROW, 'BOOT_REPLACE,127.0.0.1:7000'), 'db-1');
  expect(outputs).toEqual(['', 'replacing', 'unchecked member']);
});
