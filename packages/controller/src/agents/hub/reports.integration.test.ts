import { Readable } from 'node:stream';
import { encodeOutput, type HostName, type OutputChunk, type RunId } from '@rolecall/protocol';
import { addCommand } from '../../store/commands/commands.ts';
import { readOutput } from '../../store/commands/output.ts';
import { commit } from '../../store/core/commit.ts';
import { takeLease } from '../../store/testing/take-lease.ts';
import { enrolled, HELLO, RawAgentConnection } from '../../testing/live-agent.ts';
import { type ClientCredentials, LiveController } from '../../testing/live-controller.ts';

let live: LiveController;
let names = 0;
let name: string;
let host: ClientCredentials;
beforeAll(async () => {
  live = await LiveController.open();
});
beforeEach(async () => {
  name = `host-${++names}`;
  host = await enrolled(live, name);
});
afterAll(() => live.close());

const commandEnded = (seq: number, command: string, exitCode = 0) => ({
  type: 'report',
  seq,
  body: { report: 'command', command, exitCode, signal: null },
});
const exitCodeOf = async (command: string) =>
  live.inStore(
    async (database) =>
      (await database.get<{ exit_code: number }>('SELECT exit_code FROM command WHERE id = ?', command))?.exit_code,
  );
const addTestCommand = async (id: string, to = name) =>
  live.inStore(async (database) =>
    commit(database, addCommand({ id, host: to as HostName, operator: 'ann', argv: ['true'] })),
  );
const outputFrame = (of: string, offset: number, text: string, stream: OutputChunk['stream'] = 'stdout') =>
  encodeOutput({ of, stream, offset, bytes: Buffer.from(text) });
const outputOf = async (of: string, stream = 'stdout') =>
  (
    await live.inStore(async (database) =>
      Buffer.concat(
        (
          await Readable.from(readOutput(database, of)).toArray()
        )
          .filter((chunk) => chunk.stream === stream)
          .map(({ bytes }) => bytes),
      ),
    )
  ).toString();

test('closes the connection on a gap in the reports, and stores nothing after it', async () => {
  await addTestCommand('gap');
  const link = await RawAgentConnection.greeted(live, host);
  link.send(commandEnded(2, 'gap'));
  expect(await link.ended).toEqual({ code: 4409, reason: 'expected report 1, got 2' });
  expect(await exitCodeOf('gap')).toBeNull();
  const again = await RawAgentConnection.open(live, host);
  again.send({ ...HELLO, lastSeq: 2 });
  expect(await again.next('welcome')).toMatchObject({ acknowledged: 0 });
  await again.close();
});

test('acknowledges a duplicate report but stores it only once', async () => {
  await addTestCommand('repeat');
  const link = await RawAgentConnection.greeted(live, host);
  link.send(commandEnded(1, 'repeat', 7));
  link.send(commandEnded(1, 'repeat', 8));
  expect([await link.next('acknowledge'), await link.next('acknowledge')]).toMatchObject([{ seq: 1 }, { seq: 1 }]);
  await link.close();
  const again = await RawAgentConnection.greeted(live, host, { lastSeq: 1 });
  again.send(commandEnded(1, 'repeat', 9));
  expect(await again.next('acknowledge')).toMatchObject({ seq: 1 });
  expect(await exitCodeOf('repeat')).toBe(7);
  await again.close();
});

test('acknowledges a burst of a thousand reports in order and in batches', async () => {
  const link = await RawAgentConnection.greeted(live, host);
  for (let seq = 1; seq <= 1_000; seq++) link.send(commandEnded(seq, 'unknown'));
  const acknowledged: number[] = [];
  while (acknowledged.at(-1) !== 1_000) acknowledged.push((await link.next('acknowledge')).seq);
  expect(acknowledged).toEqual([...new Set(acknowledged)].sort((a, b) => a - b));
  expect(acknowledged.length).toBeLessThan(1_000);
  await link.close();
});

test('restarts the sequence for a new journal', async () => {
  const link = await RawAgentConnection.greeted(live, host);
  link.send(commandEnded(1, 'unknown'));
  await link.next('acknowledge');
  await link.close();
  const again = await RawAgentConnection.open(live, host);
  again.send({ ...HELLO, epoch: 'epoch-2' });
  expect(await again.next('welcome')).toMatchObject({ acknowledged: 0 });
  again.send(commandEnded(1, 'unknown'));
  expect(await again.next('acknowledge')).toMatchObject({ seq: 1 });
  await again.close();
});

test('audits reports as lost if neither the agent nor the store has them', async () => {
  const link = await RawAgentConnection.open(live, host);
  link.send({ ...HELLO, lastSeq: 5, firstUnacknowledged: 6 });
  expect(await link.next('welcome')).toMatchObject({ acknowledged: 5 });
  const entries = await live.call<{ verb: string; operator: string; subject: string }[]>('audit.list', { limit: 10 });
  expect(entries).toContainEqual(
    expect.objectContaining({ verb: 'reports.lost', operator: `host ${name}`, subject: 'epoch-1 1 to 5' }),
  );
  await link.close();
});

test('issues the next lease after the highest term that a host reports', async () => {
  const link = await RawAgentConnection.greeted(live, host, { term: 41 });
  await link.close();
  expect(await live.inStore(async (database) => takeLease(database, 'any', '20260101-000000-aaaaa' as RunId))).toBe(42);
});

test('rejects a report on work of another host', async () => {
  await addTestCommand('theirs', 'host-1');
  const link = await RawAgentConnection.greeted(live, host);
  link.send(commandEnded(1, 'theirs'));
  expect(await link.ended).toEqual({ code: 4403, reason: `this work was not assigned to ${name}` });
  expect(await exitCodeOf('theirs')).toBeNull();
  const again = await RawAgentConnection.greeted(live, host);
  again.send({
    type: 'report',
    seq: 1,
    body: { report: 'accepted', assignment: 'run-1/use@host-1/converge/1' },
  });
  expect((await again.ended).code).toBe(4403);
});

test('rejects output for a command of another host', async () => {
  await addTestCommand('theirs-too', 'host-1');
  const link = await RawAgentConnection.greeted(live, host);
  link.sendBytes(outputFrame('theirs-too', 0, 'false words'));
  expect((await link.ended).code).toBe(4403);
  expect(await outputOf('theirs-too')).toBe('');
});

test('closes the connection on an invalid binary frame', async () => {
  const link = await RawAgentConnection.greeted(live, host);
  link.sendBytes(Buffer.from('no output'));
  expect(await link.ended).toEqual({ code: 4400, reason: 'malformed: invalid binary output frame' });
});

test('reassembles each stream despite duplicates, overlaps and gaps', async () => {
  await addTestCommand('talks');
  const link = await RawAgentConnection.greeted(live, host);
  link.sendBytes(outputFrame('talks', 0, 'abc'));
  link.sendBytes(outputFrame('talks', 0, 'abc'));
  link.sendBytes(outputFrame('talks', 1, 'bcde'));
  link.sendBytes(outputFrame('talks', 0, 'uh', 'stderr'));
  link.sendBytes(outputFrame('talks', 8, 'ijk'));
  link.sendBytes(outputFrame('talks', 11, 'lmn'));
  expect(await link.next('outputHeld')).toEqual({ type: 'outputHeld', of: 'talks', stream: 'stdout', bytes: 5 });
  for (const [offset, text] of [
    [5, 'fgh'],
    [8, 'ijk'],
    [11, 'lmn'],
  ] as const) {
    link.sendBytes(outputFrame('talks', offset, text));
  }
  link.send(commandEnded(1, 'talks'));
  await link.next('acknowledge');
  expect([await outputOf('talks'), await outputOf('talks', 'stderr')]).toEqual(['abcdefghijklmn', 'uh']);
  await link.close();
});

test('delivers the output and exit of a command exactly once across a reconnect', async () => {
  const link = await RawAgentConnection.greeted(live, host);
  const response = live.ask('POST', '/api/command.run', {
    headers: { authorization: `Bearer ${live.operator}` },
    body: JSON.stringify({ where: name, argv: ['say', 'something'], tty: false, timeoutMs: 5_000 }),
  });
  const { command, argv } = await link.next('command');
  expect(argv).toEqual(['say', 'something']);
  link.sendBytes(outputFrame(command, 0, 'some'));
  await link.close();
  const again = await RawAgentConnection.greeted(live, host);
  again.sendBytes(outputFrame(command, 0, 'something'));
  again.send(commandEnded(1, command, 3));
  await again.next('acknowledge');
  const events = (await response).text
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as { is: string; bytes?: string });
  expect(events.map(({ is }) => is)).toEqual(['started', 'output', 'output', 'ended']);
  const output = events.map(({ bytes = '' }) => Buffer.from(bytes, 'base64').toString()).join('');
  expect(output).toBe('something');
  expect(events.at(-1)).toMatchObject({ is: 'ended', host: name, exitCode: 3 });
  await again.close();
});
