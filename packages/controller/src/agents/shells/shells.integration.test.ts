import { encodeOutput, REVISION, type ShellEvent, type ShellRow } from '@rolecall/protocol';
import { advanceShellPosition, NOTHING_HELD } from '@rolecall/protocol/shell-held';
import { enrolled, RawAgentConnection } from '../../testing/live-agent.ts';
import { type ClientCredentials, LiveController } from '../../testing/live-controller.ts';

let live: LiveController;
let identity: ClientCredentials;
let link: RawAgentConnection;
beforeAll(async () => {
  live = await LiveController.open();
  identity = await enrolled(live, 'db-1');
  link = await greeted();
});
afterAll(() => live?.close());

const greeted = (revision: object = REVISION) => RawAgentConnection.greeted(live, identity, { revision });
const size = { columns: 80, rows: 24 };
const base64 = (text: string): string => Buffer.from(text).toString('base64');
const textOf = (events: readonly ShellEvent[]): string =>
  events.map((event) => (event.is === 'output' ? Buffer.from(event.bytes, 'base64').toString() : '')).join('');

/** Opens a shell and waits until its host has received the command. */
async function open(token = live.operator): Promise<string> {
  const { id } = await live.call<{ id: string }>('shell.open', { host: 'db-1', size }, token);
  expect(await link.next('command')).toMatchObject({ command: id, tty: true, interactive: size });
  return id;
}
const print = (id: string, offset: number, text: string) =>
  link.sendBytes(encodeOutput({ of: id, stream: 'terminal', offset, bytes: Buffer.from(text) }));
let seq = 0;
const end = (id: string, bytes: number) =>
  link.send({ type: 'report', seq: ++seq, body: { report: 'command', command: id, exitCode: 3, signal: null, bytes } });
const type = (id: string, number: number, text: string) =>
  live.call('shell.type', { id, typist: 'me', number, bytes: base64(text) });
const readEvents = async (verb: string, id: string, held = NOTHING_HELD, token?: string): Promise<ShellEvent[]> => {
  const headers = { authorization: `Bearer ${token ?? live.operator}` };
  const { text } = await live.ask('POST', `/api/${verb}`, { headers, body: JSON.stringify({ id, held }) });
  return text.split('\n').flatMap((line) => (line === '' ? [] : [JSON.parse(line) as ShellEvent]));
};

test('forwards input, streams output, and lists, replays and audits a shell', async () => {
  const id = await open();
  await type(id, 1, 'exit 3\r');
  expect(await link.next('type')).toEqual({ type: 'type', command: id, at: 0, bytes: base64('exit 3\r') });
  const following = readEvents('shell.follow', id);
  print(id, 0, '$ exit');
  print(id, 6, ' 3\r\n');
  await live.call('shell.resize', { id, size: { columns: 100, rows: 40 } });
  expect(await link.next('resize')).toMatchObject({ size: { columns: 100, rows: 40 } });
  // The exit report arrives first, so the follower must wait for the remaining output.
  end(id, 16);
  print(id, 10, 'logout');
  const events = await following;
  expect(textOf(events)).toBe('$ exit 3\r\nlogout');
  expect(events.at(-1)).toMatchObject({ is: 'ended', exitCode: 3, signal: null });
  const again = await readEvents('shell.replay', id);
  expect([textOf(again), again.filter(({ is }) => is === 'size').length]).toEqual([textOf(events), 2]);
  // Resuming from the middle produces no gaps or duplicates.
  const held = again.slice(0, 2).reduce(advanceShellPosition, NOTHING_HELD);
  expect(textOf(again.slice(0, 2)) + textOf(await readEvents('shell.follow', id, held))).toBe(textOf(events));
  const [row] = await live.call<ShellRow[]>('shell.list', { host: 'db-1', most: 1 });
  expect(row).toMatchObject({ id, operator: 'admin', argv: null, tty: true, exitCode: 3, recorded: 16 });
  const audit = await live.call<{ verb: string; subject: string }[]>('audit.list', { limit: 10 });
  expect(audit).toContainEqual(expect.objectContaining({ verb: 'shell.open', subject: `db-1 ${id}` }));
  expect(audit).toContainEqual(expect.objectContaining({ verb: 'shell.replay', subject: `db-1 ${id} of admin` }));
  expect(
    await live.inStore(async (database) => JSON.stringify(await database.all('SELECT * FROM audit, command'))),
  ).not.toContain('exit 3');
});

test('resends unacknowledged and offline input after a reconnect', async () => {
  const id = await open();
  await type(id, 1, 'a');
  await link.next('type');
  link.send({ type: 'typed', command: id, bytes: 1 });
  await type(id, 2, 'b');
  await link.next('type');
  await link.close();
  await type(id, 3, 'c');
  await type(id, 3, 'c');
  link = await greeted();
  expect(await link.next('type')).toMatchObject({ at: 1, bytes: base64('bc') });
  await live.call('shell.end', { id });
  expect(await link.next('hangUp')).toEqual({ type: 'hangUp', command: id });
  end(id, 0);
  expect(await readEvents('shell.follow', id)).toContainEqual(expect.objectContaining({ is: 'ended' }));
  await expect(type(id, 4, 'd')).rejects.toThrow('this shell has ended');
});

test('keeps a shell and its input working across a controller restart', async () => {
  const id = await open();
  await type(id, 1, 'before');
  await link.next('type');
  const { port } = live;
  await live.stop();
  await live.start(port);
  link = await greeted();
  expect(await link.next('type')).toMatchObject({ at: 0, bytes: '' });
  await expect(type(id, 2, 'after')).rejects.toThrow('may be lost');
  await live.call('shell.type', { id, typist: 'again', number: 1, bytes: base64('after') });
  link.send({ type: 'typed', command: id, bytes: 6 });
  expect(await link.next('type')).toMatchObject({ at: 6, bytes: base64('after') });
  end(id, 0);
});

test('keeps a shell private to its operator and admins, and ends it when the token is revoked', async () => {
  const create = async (name: string, access: string) =>
    (await live.call<{ token: string }>('tokens.create', { name, access, ttlMs: null })).token;
  const [anna, ben] = [await create('anna', 'operate'), await create('ben', 'operate')];
  const id = await open(anna);
  expect(await live.call('shell.list', { most: 10 }, ben)).toEqual([]);
  await expect(live.call('shell.end', { id }, ben)).rejects.toThrow(`shell ${id} not found`);
  await expect(live.call('shell.replay', { id, held: NOTHING_HELD }, ben)).rejects.toThrow('requires admin');
  await expect(type(id, 1, 'x')).rejects.toThrow('only anna');
  expect(await live.call('shell.list', { id, most: 1 })).toHaveLength(1);
  await live.call('tokens.revoke', { name: 'anna' });
  expect(await link.next('hangUp')).toMatchObject({ command: id });
  end(id, 0);
});

test('reports an offline, unknown or outdated host', async () => {
  const opening = (host: string) => live.call('shell.open', { host, size });
  await expect(opening('db-9')).rejects.toThrow('unknown host db-9');
  await link.close();
  await expect(opening('db-1')).rejects.toThrow('db-1 is offline');
  link = await greeted({ min: 1, max: 7 });
  await expect(opening('db-1')).rejects.toThrow(/too old to open a shell.*controller hosts upgrade db-1/);
});
