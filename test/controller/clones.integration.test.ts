import { type CommandEvent, encodeOutput, type HostRow, type Output, REVISION } from '@rolecall/protocol';
import { hostState } from '../../packages/cli/src/views/host-state.ts';
import { enrolled, HELLO, RawAgentConnection } from '../../packages/controller/src/testing/live-agent.ts';
import { type ClientCredentials, LiveController } from '../../packages/controller/src/testing/live-controller.ts';
import { examineMachines } from '../../packages/protocol/src/problems/machines.ts';

let live: LiveController;
let identity: ClientCredentials;
afterEach(() => live.close());

/** Starts a controller with very long timeouts, so that a test hits only the one that it overrides. */
async function start(clones: { readonly cloneProbeMs?: number; readonly cloneHoldMs?: number } = {}): Promise<void> {
  live = await LiveController.open({ clones: { cloneProbeMs: 600_000, cloneHoldMs: 600_000, ...clones } });
  identity = await enrolled(live, 'h1');
}

const row = async (): Promise<HostRow> => (await live.call<[HostRow]>('hosts.list', {}))[0];

async function connectClone(): Promise<Awaited<RawAgentConnection['ended']>> {
  const clone = await RawAgentConnection.open({ port: live.port, ca: live.ca, localAddress: '127.0.0.2' }, identity);
  clone.send(HELLO);
  return clone.ended;
}

const PROBLEM = 'several machines claim to be h1 (127.0.0.1, 127.0.0.2), so work on it is suspended';

test('gives no work to two machines that share a certificate, and reports both addresses', async () => {
  await start();
  await RawAgentConnection.greeted(live, identity);
  expect(await connectClone()).toEqual({ code: 4423, reason: PROBLEM });

  const input = { where: 'h1', argv: ['hostname'], tty: false, timeoutMs: 1_000 };
  expect(await live.call<CommandEvent>('command.run', input)).toEqual({
    is: 'unreachable',
    host: 'h1',
    reason: PROBLEM,
  });
  expect(hostState(await row())).toBe('cloned (127.0.0.1, 127.0.0.2)');
  const findings = examineMachines(await live.call<Output<'status'>>('status', {}), [await row()]);
  expect(findings.map(({ what }) => what)).toContain(PROBLEM);
  expect(await live.call('audit.list', { limit: 10, verb: 'link.cloned' })).toHaveLength(1);
});

test('a command that was running when the clone appeared can still finish', async () => {
  await start();
  const original = await RawAgentConnection.greeted(live, identity, { revision: REVISION });
  const body = JSON.stringify({ where: 'h1', argv: ['hostname'], tty: false, timeoutMs: 600_000 });
  const response = live.ask('POST', '/api/command.run', {
    headers: { authorization: `Bearer ${live.operator}` },
    body,
  });
  const { command } = await original.next('command');
  await connectClone();
  original.sendBytes(encodeOutput({ of: command, stream: 'stdout', offset: 0, bytes: Buffer.from('h1') }));
  expect(await original.next('outputRead')).toMatchObject({ command, bytes: 2 });
  original.send({ type: 'report', seq: 1, body: { report: 'command', command, exitCode: 0, signal: null, bytes: 2 } });
  expect((await response).text).toContain('"exitCode":0,"signal":null,"fault":null');
});

test('still gives no work to the first machine that reconnects after a controller restart', async () => {
  await start();
  await RawAgentConnection.greeted(live, identity);
  await connectClone();
  await live.stop();
  await live.start();
  await RawAgentConnection.greeted(live, identity);
  expect(await row()).toMatchObject({ linked: false, clones: ['127.0.0.1', '127.0.0.2'] });
});

test('the host gets work again once the clone has stopped connecting', async () => {
  await start({ cloneHoldMs: 50 });
  const original = await RawAgentConnection.greeted(live, identity);
  await connectClone();
  expect((await original.ended).code).toBe(1001);
  await RawAgentConnection.greeted(live, identity);
  expect(hostState(await row())).toBe('connected');
});

test('re-enrolling the host ends the conflict immediately', async () => {
  await start();
  await RawAgentConnection.greeted(live, identity);
  await connectClone();
  await RawAgentConnection.greeted(live, await enrolled(live, 'h1'));
  expect(hostState(await row())).toBe('connected');
});

test.each([
  ['reconnects', HELLO.boot, '127.0.0.1'],
  ['reboots', 'boot-2', '127.0.0.1'],
  ['changes its address', HELLO.boot, '127.0.0.2'],
])('a host that %s while its old connection is silent is not a clone', async (_, boot, localAddress) => {
  await start({ cloneProbeMs: 50 });
  const old = await RawAgentConnection.greeted(live, identity);
  old.stopReading();
  await RawAgentConnection.greeted({ port: live.port, ca: live.ca, localAddress }, identity, { boot });
  expect(hostState(await row())).toBe('connected');
  old.cut();
});

test('a host is admitted as soon as its old connection is reset', async () => {
  await start();
  const old = await RawAgentConnection.greeted(live, identity);
  old.stopReading();
  const next = await RawAgentConnection.open(live, identity);
  next.send(HELLO);
  await row();
  old.cut();
  await next.next('welcome');
  expect(hostState(await row())).toBe('connected');
});
