import { type KindsHost, resource, shown } from './kinds-host.ts';

/** Units and services: what is read again, restarted, and owed. */
export function serviceClaims(there: () => KindsHost): void {
  const unitText = (script: string): string =>
    `[Unit]\nDescription=A demo\n[Service]\nExecStart=/bin/sh -c '${script}'\n[Install]\nWantedBy=multi-user.target\n`;
  const unit = resource('unit', {
    name: 'demo.service',
    content: unitText('echo started >>/run/demo-starts; exec sleep infinity'),
  });
  const conf = (content: string) => resource('file', { path: '/etc/demo.conf', content });
  const migrate = resource('command', { name: 'migrate', argv: ['test', '!', '-e', '/run/demo-broken'] });
  const service = resource('service', {
    name: 'demo',
    enabled: true,
    running: true,
    restartOn: ['file:/etc/demo.conf', 'unit:demo.service'],
  });
  const starts = async (): Promise<number> => Number(await there().sh('wc -l </run/demo-starts'));
  const reloads = async (): Promise<number> =>
    Number(
      await there().sh(
        "journalctl -b --no-pager -o cat _PID=1 | grep -cE '^(Reload(ing)? requested from|Reloading\\.$)'",
      ),
    );

  test('systemd has read a unit again whenever it was changed', async () => {
    expect(
      await there().settles(
        [unit],
        "systemctl start demo; sed -i 's/A demo/By hand/' /etc/systemd/system/demo.service",
      ),
    ).toEqual(['unit:demo.service content: text', 'unit:demo.service loaded: false → true']);
    expect(await there().sh('systemctl show -p Description,NeedDaemonReload demo')).toBe(
      'Description=A demo\nNeedDaemonReload=no',
    );
  });

  test('a unit that systemd refuses is said at once', async () => {
    const bad = resource('unit', { name: 'bad.service', content: '[Service]\nType=simple\n' });
    expect((await there().apply(bad)).fault).toMatchObject({
      code: 'unit_refused',
      message: expect.stringContaining('systemd does not accept bad.service'),
    });
    expect(await there().sh('ls /etc/systemd/system | grep bad')).toBe('');
  });

  test('a drop-in that systemd refuses does not stay: the service that runs can be started again', async () => {
    expect((await there().apply(unit)).fault).toBeUndefined();
    const second = '[Service]\nExecStart=/bin/sleep 100000\n';
    const bad = resource('unit', { name: 'demo.service', dropIn: 'command', content: second });
    expect((await there().apply(bad)).fault?.code).toBe('unit_refused');
    expect(await there().sh('ls -d /etc/systemd/system/demo.service.d; systemctl restart demo && echo restarts')).toBe(
      'restarts',
    );
  });

  test('a service that only has an init script is enabled as its links say', async () => {
    const header = [
      'Provides: old',
      'Required-Start: $remote_fs',
      'Required-Stop: $remote_fs',
      'Default-Start: 2 3 4 5',
    ];
    const script = ['#!/bin/sh', '### BEGIN INIT INFO', ...header.map((line) => `# ${line}`), '# Default-Stop: 0 1 6'];
    await there().host.writeFile('/etc/init.d/old', [...script, '### END INIT INFO', 'exit 0', ''].join('\n'), '755');
    await there().sh('update-rc.d old defaults && systemctl daemon-reload');
    const old = (enabled: boolean) => resource('service', { name: 'old', enabled });
    const links = () => there().sh('ls /etc/rc3.d | grep old');
    await there().isSettled([old(true)]);
    expect([(await there().apply(old(false))).outcome, await links()]).toEqual([
      'changed',
      expect.stringMatching(/^K/),
    ]);
    expect([(await there().apply(old(true))).outcome, await links()]).toEqual(['changed', expect.stringMatching(/^S/)]);
    await there().sh('systemctl disable old && systemctl stop old');
    await there().apply(resource('service', { name: 'old', enabled: true, running: true }));
    expect([await links(), await there().sh('systemctl is-active old')]).toEqual([
      expect.stringMatching(/^S/),
      'active',
    ]);
  });

  test('units that are neighbours are read by systemd once; one that it refuses is named', async () => {
    const units = ['x', 'y', 'z'].map((name) =>
      resource('unit', { name: `demo-${name}.service`, content: name === 'z' ? '[Service]\n' : unitText('true') }),
    );
    const before = await reloads();
    const { settled } = await there().apply(...units);
    expect(settled.map(({ change, outcome }) => `${outcome} ${change.key}`)).toEqual([
      'changed demo-x.service',
      'changed demo-y.service',
      'failed demo-z.service',
    ]);
    // Once for all of them, and once more when the refused one has gone again.
    expect(await reloads()).toBe(before + 2);
  });

  test('a new unit runs without a reload, also if another unit has asked for it before', async () => {
    await there().host.writeFile('/usr/lib/systemd/system/asks.target', '[Unit]\nWants=fresh-b.service\n');
    await there().sh('systemctl start asks.target');
    const units = ['a', 'b'].map((name) =>
      resource('unit', { name: `fresh-${name}.service`, content: unitText('exec sleep infinity') }),
    );
    const before = await reloads();
    expect((await there().apply(...units)).counts).toMatchObject({ changed: 2, failed: 0 });
    expect(await reloads()).toBe(before);
    await there().sh('systemctl start fresh-a && systemctl restart asks.target');
    expect(await there().sh('systemctl is-active fresh-a fresh-b')).toBe('active\nactive');
    await there().isSettled(units);
    await there().sh('systemctl stop asks.target fresh-a fresh-b');
  });

  test('a new unit that overrides a running one of a package takes effect', async () => {
    await there().host.writeFile('/usr/lib/systemd/system/shipped.service', '[Service]\nExecStart=sleep infinity\n');
    await there().sh('systemctl start shipped');
    await there().apply(resource('unit', { name: 'shipped.service', content: unitText('exec sleep infinity') }));
    expect(await there().sh('systemctl show -P FragmentPath shipped')).toBe('/etc/systemd/system/shipped.service');
    await there().sh('systemctl stop shipped');
  });

  test('a service is masked and stays down; unmasked it can be started again', async () => {
    const masked = (more: object) => resource('service', { name: 'shut', ...more });
    const text = '[Service]\nExecStart=sleep infinity\n';
    await there().host.writeFile('/usr/lib/systemd/system/shut.service', text);
    await there().sh('systemctl daemon-reload && systemctl start shut');
    const shut = masked({ running: false, masked: true });
    expect(await there().settles([shut], 'systemctl unmask shut && systemctl start shut')).toEqual([
      'service:shut running: true → false',
      'service:shut masked: false → true',
    ]);
    expect(await there().sh('systemctl start shut 2>&1')).toContain('masked');
    expect((await there().apply(masked({ masked: false }))).outcome).toBe('changed');
    expect(await there().sh('systemctl start shut && systemctl is-active shut')).toBe('active');
  });

  test('a service is enabled and running, and is kept so', async () => {
    expect(await there().settles([service], 'systemctl disable --now demo')).toEqual([
      'service:demo enabled: false → true',
      'service:demo running: false → true',
    ]);
    expect(await there().sh('systemctl is-enabled demo; systemctl is-active demo')).toBe('enabled\nactive');
  });

  test('a changed file restarts its service, exactly once', async () => {
    await there().apply(unit, conf('1'), service);
    const before = await starts();
    expect((await there().apply(unit, conf('2'), service)).counts).toMatchObject({ ok: 1, changed: 2 });
    expect(await starts()).toBe(before + 1);
    await there().isSettled([unit, conf('2'), service]);
  });

  test('a step that fails between file and service leaves the restart owed; the next apply does it', async () => {
    const before = await starts();
    await there().sh('touch /run/demo-broken');
    expect(await there().apply(unit, conf('3'), migrate, service)).toMatchObject({
      outcome: 'failed',
      counts: { ok: 1, changed: 1, removed: 0, failed: 1, skipped: 1 },
      fault: {
        code: 'command_failed',
        message: expect.stringContaining('migrate failed: test ended with exit code 1'),
      },
    });
    expect(await starts()).toBe(before);
    await there().sh('rm /run/demo-broken');
    const { settled } = await there().apply(unit, conf('3'), migrate, service);
    expect(shown(settled.map(({ change }) => change))).toEqual([
      'command:migrate done: null → true',
      'service:demo owed: ["restart: file:/etc/demo.conf"] → []',
    ]);
    expect(await starts()).toBe(before + 1);
    await there().isSettled([unit, conf('3'), service]);
  });

  test('of new services, one that does not start is told from one that cannot be enabled, and none behind it is touched', async () => {
    const plain = unitText('exec sleep infinity');
    const declared = (name: string, content: string) => ({
      unit: resource('unit', { name: `${name}.service`, content }),
      service: resource('service', { name, enabled: true, running: true }),
    });
    const [first, last] = [declared('first', plain), declared('last', plain)];
    const faultWith = async (middle: typeof first) => {
      const all = [first, middle, last];
      return (await there().apply(...all.map(({ unit }) => unit), ...all.map(({ service }) => service))).fault;
    };
    const before = "[Service]\nExecStartPre=/bin/sh -c 'echo not ready >&2; sleep 0.2; exit 1'";
    expect(await faultWith(declared('unready', plain.replace('[Service]', before)))).toMatchObject({
      code: 'service_failed',
      lastLines: expect.arrayContaining(['not ready']),
    });
    expect(await faultWith(declared('clashing', `${plain}Alias=first.service\n`))).toMatchObject({
      message: expect.stringContaining('clashing could not be enabled'),
      lastLines: [expect.stringContaining('first.service')],
    });
    const states = 'for s in first last; do systemctl is-enabled $s; systemctl is-active $s; done; true';
    expect((await there().sh(states)).split('\n')).toEqual(['enabled', 'active', 'disabled', 'inactive']);
  });

  test('a service that falls over fails, with the last lines of its journal', async () => {
    const content = unitText('sleep 0.3; echo my configuration is missing >&2; exit 9');
    const { fault } = await there().apply(
      resource('unit', { name: 'crash.service', content }),
      resource('service', { name: 'crash', running: true }),
    );
    expect(fault).toMatchObject({
      code: 'service_failed',
      message: expect.stringContaining('crash.service does not stay up: it is failed'),
      lastLines: expect.arrayContaining(['my configuration is missing']),
    });
  });
}
