import { FakeHost, type Given } from '../fake-host.ts';
import { pendingRestarts } from '../host/pending-restarts.ts';
import { serviceProvider } from './provider.ts';
import { monotonicNow, remainingStabilityWindow } from './watch.ts';

const unit = (name: string, state: string, invocation: number): string =>
  [
    `Id=${name}.service`,
    `Names=${name}.service`,
    'LoadState=loaded',
    `ActiveState=${state}`,
    `SubState=${state === 'active' ? 'running' : 'dead'}`,
    'Result=success',
    'UnitFileState=enabled',
    'Type=simple',
    'RemainAfterExit=no',
    'NRestarts=0',
    `InvocationID=${invocation}`,
  ].join('\n');

/** Two services with a pending restart. The second crashes shortly after restarting. */
const given: Given = {
  pendingRestarts: {
    good: [{ action: 'restart', because: 'file:/etc/good.conf' }],
    bad: [{ action: 'restart', because: 'file:/etc/bad.conf' }],
  },
  commands: [
    {
      argv: ['systemctl', 'show', '…'],
      stdout: [`${unit('good', 'active', 1)}\n\n${unit('bad', 'failed', 1)}`],
      when: { fell: '1' },
    },
    { argv: ['systemctl', 'show', '…'], stdout: [`${unit('good', 'active', 1)}\n\n${unit('bad', 'active', 1)}`] },
    { argv: ['systemctl', 'reset-failed', '…'] },
    { argv: ['systemctl', 'restart', 'good.service'] },
    { argv: ['systemctl', 'restart', 'bad.service'], later: [{ afterMs: 1_000, marks: { fell: '1' } }] },
    { argv: ['journalctl', '…'], stdout: ['no such file'] },
  ],
};

const changeOf = (name: string) => ({
  params: { name, running: true },
  found: { is: 'present' as const, state: { enabled: true, running: true, owed: [`restart: file:/etc/${name}.conf`] } },
});

test('watches restarted services together, and keeps the restart pending only for one that crashes', async () => {
  const host = new FakeHost(given);
  const [good, bad] = [changeOf('good'), changeOf('bad')];
  const error = await serviceProvider.write(host, [good, bad]).catch((thrown: unknown) => thrown);
  expect(error).toMatchObject({ code: 'service_failed', concerns: [bad.params], lastLines: ['no such file'] });
  expect(await pendingRestarts(host, 'good')).toEqual([]);
  expect(await pendingRestarts(host, 'bad')).toHaveLength(1);
});

test('skips the remaining services after one fails to start', async () => {
  const failing = { argv: ['systemctl', 'restart', 'bad.service'], exitCode: 1 };
  const host = new FakeHost({ ...given, commands: [failing, ...(given.commands ?? [])] });
  const [good, bad] = [changeOf('good'), changeOf('bad')];
  await expect(serviceProvider.write(host, [bad, good])).rejects.toMatchObject({ concerns: [bad.params] });
  expect(host.commands.map(({ argv }) => argv.join(' '))).toEqual([
    'systemctl reset-failed bad.service',
    'systemctl restart bad.service',
  ]);
  expect(await pendingRestarts(host, 'good')).toHaveLength(1);
});

/** Two services that are disabled and stopped. Both report as running after the first systemctl call. */
const idle = (name: string): string =>
  unit(name, 'inactive', 0).replace('UnitFileState=enabled', 'UnitFileState=disabled');
const toBringUp = (name: string) => ({
  params: { name, enabled: true, running: true },
  found: { is: 'present' as const, state: { enabled: false, running: false, owed: [] } },
});
const down = { argv: ['systemctl', 'show', '…'], stdout: [`${idle('one')}\n\n${idle('two')}`] };
const up = {
  argv: ['systemctl', 'show', '…'],
  stdout: [`${unit('one', 'active', 1)}\n\n${unit('two', 'active', 1)}`],
  when: { up: '1' },
};

test('reloads systemd once for all enabled services and starts each in order', async () => {
  const systemctl = { argv: ['systemctl', '…'], marks: { up: '1' } };
  const host = new FakeHost({ commands: [up, down, systemctl] });
  await serviceProvider.write(host, [toBringUp('one'), toBringUp('two')]);
  expect(host.commands.map(({ argv }) => argv.join(' '))).toEqual([
    'systemctl enable --no-reload one.service',
    'systemctl start one.service',
    'systemctl enable --no-reload two.service',
    'systemctl start two.service',
    'systemctl daemon-reload',
  ]);
});

test('stops enabling services after a failed start, but still reloads systemd', async () => {
  const failing = { argv: ['systemctl', 'start', 'one.service'], exitCode: 1 };
  const host = new FakeHost({ commands: [down, failing, { argv: ['systemctl', '…'] }, { argv: ['journalctl', '…'] }] });
  const [one, two] = [toBringUp('one'), toBringUp('two')];
  await expect(serviceProvider.write(host, [one, two])).rejects.toMatchObject({ concerns: [one.params] });
  expect(host.commands.map(({ argv }) => argv.join(' '))).toEqual([
    'systemctl enable --no-reload one.service',
    'systemctl start one.service',
    'systemctl daemon-reload',
  ]);
});

test('attributes a failed daemon reload to all enabled services', async () => {
  const failing = { argv: ['systemctl', 'daemon-reload'], exitCode: 1 };
  const host = new FakeHost({ commands: [up, down, failing, { argv: ['systemctl', '…'], marks: { up: '1' } }] });
  const changes = [toBringUp('one'), toBringUp('two')];
  const concerns = changes.map(({ params }) => params);
  await expect(serviceProvider.write(host, changes)).rejects.toMatchObject({ code: 'command_failed', concerns });
});

test('captures a disabled and stopped service without querying systemd again', async () => {
  const { params, found } = toBringUp('one');
  const off = { ...found, state: { ...found.state, masked: false } };
  const queried = await serviceProvider.capture?.(new FakeHost({ commands: [down] }), params);
  expect(await serviceProvider.capture?.(new FakeHost({}), params, off)).toEqual(queried);
  const host = new FakeHost({ marks: { up: '1' }, commands: [up] });
  for (const other of [{ enabled: true }, { running: true }, { masked: true }]) {
    const prior = await serviceProvider.capture?.(host, params, { ...off, state: { ...off.state, ...other } });
    expect(prior).toEqual({ state: { enabled: true, running: true } });
  }
});

test('watches a service only for the remainder of the stability window', () => {
  const since = monotonicNow() - 2_000_000;
  const up = (at: number | string) =>
    remainingStabilityWindow(new Map([['ActiveEnterTimestampMonotonic', String(at)]]), since);
  expect(up(since + 1_000_000)).toBeLessThanOrEqual(500);
  expect(up(since + 1_000_000)).toBeGreaterThan(300);
  expect(up(since + 100)).toBe(0);
  expect(up(since + 9_000_000)).toBe(1_500);
  for (const unknown of [since - 1, 0, '', 'x']) expect(up(unknown)).toBe(1_500);
});

test('only a oneshot that has finished needs no watch', () => {
  const exited = (Type: string) => remainingStabilityWindow(new Map(Object.entries({ Type, SubState: 'exited' })), 0);
  expect([exited('oneshot'), exited('forking')]).toEqual([0, 1_500]);
});

describe('a deferred restart', () => {
  const pending = [{ action: 'restart', because: 'file:/etc/good.conf' }] as const;
  const later = { name: 'good', enabled: true, running: true, restart: 'later' } as const;
  const found = (enabled: boolean, running: boolean) => ({
    is: 'present' as const,
    state: { enabled, running, owed: ['restart: file:/etc/good.conf'] },
  });
  const shown = (text: string, more: object = {}) => ({ argv: ['systemctl', 'show', '…'], stdout: [text], ...more });
  const systemctl = { argv: ['systemctl', '…'], marks: { up: '1' } };

  test('stays pending during other changes and produces a warning', async () => {
    const running = unit('good', 'active', 1).replace('=enabled', '=disabled');
    const host = new FakeHost({ pendingRestarts: { good: pending }, commands: [shown(running), systemctl] });
    await serviceProvider.write(host, [{ params: later, found: found(false, true) }]);
    expect(host.commands.map(({ argv }) => argv.join(' '))).toEqual([expect.stringMatching(/^systemctl .*enable/)]);
    expect(await pendingRestarts(host, 'good')).toEqual(pending);
    expect(serviceProvider.warnings?.(later, found(true, true).state)).toEqual([
      'it is not using the new configuration yet: restart: file:/etc/good.conf was deferred [hint: apply with --restart] [code: waits_for_restart]',
    ]);
  });

  test('is cleared by a start', async () => {
    const host = new FakeHost({
      pendingRestarts: { good: pending },
      commands: [
        shown(unit('good', 'active', 1), { when: { up: '1' } }),
        shown(unit('good', 'inactive', 0)),
        systemctl,
      ],
    });
    await serviceProvider.write(host, [{ params: later, found: found(true, false) }]);
    expect(await pendingRestarts(host, 'good')).toEqual([]);
    expect(serviceProvider.warnings?.(later, found(true, false).state)).toEqual([]);
  });
});

test('reports only the journal of the latest start', async () => {
  const start = ['INVOCATION_ID=1', '+', '_SYSTEMD_INVOCATION_ID=1'];
  const journal = ['journalctl', '-n', '20', '--no-pager', '-o', 'cat'];
  const host = new FakeHost({
    ...given,
    commands: [
      { argv: ['systemctl', 'reset-failed', 'bad.service'] },
      { argv: ['systemctl', 'start', 'bad.service'], exitCode: 1 },
      { argv: ['systemctl', 'show', '…'], stdout: [unit('bad', 'failed', 1)] },
      { argv: [...journal, ...start], stdout: ['unknown directive'] },
      { argv: ['journalctl', '…'], stdout: ['address already in use', 'unknown directive'] },
    ],
  });
  await expect(serviceProvider.write(host, [changeOf('bad')])).rejects.toMatchObject({
    lastLines: ['unknown directive'],
  });
});

test.each([
  ['crashes after its start', 0, ['INVOCATION_ID=1', '+', '_SYSTEMD_INVOCATION_ID=1']],
  ['fails to start', 1, ['-u', 'bad.service']],
])('reports the journal of the crash if a service %s and systemd restarts it', async (_, exitCode, filter) => {
  const restarted = unit('bad', 'active', 2).replace('NRestarts=0', 'NRestarts=1');
  const crash = exitCode === 0 ? { later: [{ afterMs: 1_000, marks: { fell: '1' } }] } : { marks: { fell: '1' } };
  const host = new FakeHost({
    ...given,
    commands: [
      { argv: ['systemctl', 'reset-failed', 'bad.service'] },
      { argv: ['systemctl', 'restart', 'bad.service'], exitCode, ...crash },
      { argv: ['systemctl', 'show', '…'], stdout: [restarted], when: { fell: '1' } },
      { argv: ['systemctl', 'show', '…'], stdout: [unit('bad', 'active', 1)] },
      { argv: ['journalctl', '-n', '20', '--no-pager', '-o', 'cat', ...filter], stdout: ['unknown directive'] },
      { argv: ['journalctl', '…'], stdout: ['Started bad.service.'] },
    ],
  });
  await expect(serviceProvider.write(host, [changeOf('bad')])).rejects.toMatchObject({
    lastLines: ['unknown directive'],
  });
});

test('treats a runtime-enabled unit as enabled only if a generator enables it', async () => {
  const host = new FakeHost({ files: { '/run/systemd/generator/db.service.wants/db@main.service': '' } });
  const shown = { LoadState: 'loaded', ActiveState: 'active', SubState: 'running', UnitFileState: 'enabled-runtime' };
  const named = (name: string) => [name, new Map(Object.entries(shown))] as const;
  // Like the agent's host, return only the requested properties.
  Object.assign(host, { units: async (names: readonly string[]) => new Map(names.map(named)) });
  const desired = ['db@main', 'other'].map((name) => ({ name, enabled: true }));
  const found = await serviceProvider.read(host, desired as never);
  expect(found.map((result) => result.is === 'present' && result.state.enabled)).toEqual([true, false]);
});
