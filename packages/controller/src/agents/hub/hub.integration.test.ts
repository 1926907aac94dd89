import { type HostName, REVISION } from '@rolecall/protocol';
import { findHost } from '../../store/hosts/hosts.ts';
import { enrolled, HELLO, RawAgentConnection } from '../../testing/live-agent.ts';
import { type ClientCredentials, LiveController } from '../../testing/live-controller.ts';

let live: LiveController;
let a: ClientCredentials;
let b: ClientCredentials;
beforeAll(async () => {
  live = await LiveController.open();
  [a, b] = [await enrolled(live, 'a'), await enrolled(live, 'b')];
});
afterAll(() => live.close());

const isLinked = async (host: string) =>
  (await live.call<{ name: string; linked: boolean }[]>('hosts.list', {})).find(({ name }) => name === host)?.linked;

test('responds to hello with the name of the host and its report position', async () => {
  const before = Date.now();
  const link = await RawAgentConnection.open(live, a);
  expect(await isLinked('a')).toBe(false);
  link.send(HELLO);
  const { time, ...welcome } = await link.next('welcome');
  expect(welcome).toEqual({
    type: 'welcome',
    revision: 1,
    host: 'a',
    acknowledged: 0,
    factsHash: null,
    heartbeatMs: 15_000,
    spreadMs: 1_000,
  });
  expect(time).toBeGreaterThanOrEqual(before);
  expect(time).toBeLessThanOrEqual(Date.now());
  expect(await isLinked('a')).toBe(true);
  await link.close();
  expect(await isLinked('a')).toBe(false);
});

test.each([
  ['of an unknown type', '{"type":"nothing"}', 'unknown_type: unknown message type'],
  ['that is not JSON', 'nothing', 'malformed: invalid JSON'],
  ['nested too deeply', '['.repeat(1_000), 'malformed: nested more than 32 levels deep'],
  ['with an extra field', '{"type":"beat","host":"b"}', 'malformed: : Unrecognized key: "host"'],
  ['that greets again', JSON.stringify(HELLO), 'malformed: unexpected hello message'],
])('closes the connection with a reason after a message %s', async (_, text, reason) => {
  const link = await RawAgentConnection.greeted(live, a);
  link.sendText(text);
  expect(await link.ended).toEqual({ code: 4400, reason });
});

test('rejects any message before hello', async () => {
  const early = await RawAgentConnection.open(live, a);
  early.send({ type: 'beat' });
  expect(await early.ended).toEqual({ code: 4400, reason: 'malformed: unexpected beat message' });
  const bytes = await RawAgentConnection.open(live, a);
  bytes.sendBytes(new Uint8Array(20));
  expect(await bytes.ended).toEqual({ code: 4400, reason: 'malformed: unexpected output message' });
});

test('reports the supported revisions if there is none in common', async () => {
  const link = await RawAgentConnection.open(live, a);
  link.send({ ...HELLO, revision: { min: REVISION.max + 1, max: REVISION.max + 2 } });
  expect(await link.ended).toEqual({
    code: 4406,
    reason: `the controller only supports protocol revisions ${REVISION.min} to ${REVISION.max}`,
  });
  const newer = await RawAgentConnection.open(live, a);
  newer.send({ ...HELLO, revision: { min: 1, max: REVISION.max + 1 } });
  expect(await newer.next('welcome')).toMatchObject({ revision: REVISION.max });
  await newer.close();
});

test('a 10 MB frame closes only the connection that sent it', async () => {
  const [large, other] = [await RawAgentConnection.greeted(live, a), await RawAgentConnection.greeted(live, b)];
  large.sendText(`"${'x'.repeat(10 * 1024 * 1024)}"`);
  expect((await large.ended).code).toBe(1009);
  other.send(ended(1, 'never given'));
  expect(await other.next('acknowledge')).toMatchObject({ seq: 1 });
  expect([await isLinked('a'), await isLinked('b')]).toEqual([false, true]);
  await other.close();
});

test('a second connection that never sends hello does not affect the first', async () => {
  const first = await RawAgentConnection.greeted(live, a);
  const second = await RawAgentConnection.open(live, a);
  await second.close();
  expect(await isLinked('a')).toBe(true);
  await first.close();
});

test('stores facts for facts.get and queries, and sends their hash in welcome', async () => {
  const link = await RawAgentConnection.greeted(live, a);
  const hash = '1'.repeat(64);
  link.send({ type: 'facts', hash, facts: factsOf('10.0.0.7', 4) });
  link.send(ended(1, 'never given'));
  await link.next('acknowledge');
  await link.close();
  expect(await live.call('facts.get', { host: 'a' })).toMatchObject({ host: 'a', facts: factsOf('10.0.0.7', 4) });
  expect(await live.call('query', { where: 'cpu.count = 4', select: ['cpu.count', 'mem.total'] })).toEqual([
    { host: 'a', values: { 'cpu.count': 4, 'mem.total': null } },
  ]);
  expect(await live.call('query', { where: 'cpu.count = 5', select: [] })).toEqual([]);
  const again = await RawAgentConnection.open(live, a);
  again.send({ ...HELLO, lastSeq: 1, firstUnacknowledged: 2 });
  expect(await again.next('welcome')).toMatchObject({ factsHash: hash, acknowledged: 1 });
  await again.close();
});

test('merges details with facts, marking invalid groups as unknown and dropping unrecognized ones', async () => {
  const link = await RawAgentConnection.open(live, a);
  link.send({ ...HELLO, revision: { min: 1, max: 5 }, lastSeq: 1, firstUnacknowledged: 2 });
  expect(await link.next('welcome')).toMatchObject({ revision: 5, detailsHash: null });
  const reboot = { required: true, packages: ['libc6'], kernel: null };
  const hash = '4'.repeat(64);
  link.send({ type: 'details', hash, details: { reboot, updates: 'plenty', cpu: { count: 99 }, dreams: [1] } });
  link.send(ended(2, 'never given'));
  await link.next('acknowledge');
  await link.close();
  const { facts } = (await live.call('facts.get', { host: 'a' })) as { facts: Record<string, unknown> };
  expect(facts).toMatchObject({ reboot, updates: { unknown: expect.any(String) }, cpu: { count: 4 } });
  expect(facts).not.toHaveProperty('dreams');
  expect(await live.call('query', { where: 'reboot.required = true', select: ['reboot', 'cpu.count'] })).toEqual([
    { host: 'a', values: { reboot, 'cpu.count': 4 } },
  ]);
  const again = await RawAgentConnection.open(live, a);
  again.send({ ...HELLO, revision: { min: 1, max: 5 }, lastSeq: 2, firstUnacknowledged: 3 });
  expect(await again.next('welcome')).toMatchObject({ detailsHash: hash });
  await again.close();
});

test('keeps the first address that a host reports', async () => {
  const link = await RawAgentConnection.greeted(live, b);
  link.send({ type: 'facts', hash: '2'.repeat(64), facts: factsOf('10.0.0.8', 1) });
  link.send({ type: 'facts', hash: '3'.repeat(64), facts: factsOf('10.0.0.9', 2) });
  link.send(ended(2, 'never given'));
  await link.next('acknowledge');
  await link.close();
  expect(await live.inStore((database) => findHost(database, 'b' as HostName)?.address)).toBe('10.0.0.8');
  expect(await live.call('facts.get', { host: 'b' })).toMatchObject({ facts: { cpu: { count: 2 } } });
});

test('sends goAway on shutdown, and remembers its acknowledgements after a restart', async () => {
  const link = await RawAgentConnection.greeted(live, b);
  link.send(ended(3, 'never given'));
  await link.next('acknowledge');
  const stopped = live.stop();
  expect(await link.next('goAway')).toMatchObject({ spreadMs: 1_000 });
  await link.close();
  await stopped;
  await live.start();
  const again = await RawAgentConnection.open(live, b);
  again.send(HELLO);
  expect(await again.next('welcome')).toMatchObject({ acknowledged: 3 });
  await again.close();
});

function ended(seq: number, command: string) {
  return { type: 'report', seq, body: { report: 'command', command, exitCode: 0, signal: null } };
}

function factsOf(address: string, count: number) {
  const unread = { unknown: 'not read in this test' };
  return {
    agent: { version: '0.1.0', runtime: '26' },
    hostname: 'a',
    os: unread,
    kernel: unread,
    virtualisation: unread,
    cpu: { model: 'a model', count, sockets: 1, flags: [] },
    mem: unread,
    disks: unread,
    mounts: unread,
    net: { interfaces: [], address, gateway: null, nameservers: [] },
    time: unread,
    services: unread,
    packages: unread,
    hardware: unread,
    usage: unread,
  };
}
