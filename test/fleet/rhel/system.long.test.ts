import type { LabHost } from '../../lab/lab.ts';
import { apply, failToApply, LONG_MS, longTest, outputOf, runIn } from '../harness/commands.ts';
import { type Fleet, out, startFleet, until } from '../harness/fleet.ts';
import { releaseWith, serveBy } from '../harness/other-release.ts';
import { InlineSite } from './inline-site.ts';
import { offerRpms } from './rpms.ts';

/** Tests firewalld, guards, archives, reboots and agent upgrades on the RHEL family. The tests build on each other. */
const site = new InlineSite('el-1');
let fleet: Fleet;
let host: LabHost;

const sh = async (script: string): Promise<string> => (await out(host, 'sh', '-ec', script)).trim();
const firewall = (rules: string, options = ''): string =>
  `sdk.firewall('host', { ingress: [{ ports: [22] }, ${rules}], ${options} })`;

async function openPorts(): Promise<readonly number[]> {
  const probe = (port: number) =>
    fetch(`http://${host.address}:${port}`, { method: 'HEAD', signal: AbortSignal.timeout(5_000) }).then(
      () => [port],
      () => [],
    );
  return (await Promise.all([7001, 7002].map(probe))).flat();
}

beforeAll(async () => {
  fleet = await startFleet({ hosts: ['el-1'], suite: 'el9' });
  host = fleet.host('el-1');
  await sh(`mkdir /srv/www; systemctl start firewalld
    for port in 7001 7002; do systemd-run -p WorkingDirectory=/srv/www python3 -m http.server $port; done`);
  await until('firewalld runs', async () => (await sh('firewall-cmd --state')) === 'running');
}, LONG_MS);
afterAll(async () => {
  site.remove();
  await fleet?.remove();
});

longTest("the firewall opens ports in firewalld without disturbing others' rules, and survives a reload", async () => {
  await sh('firewall-cmd --add-port=7999/tcp');
  expect(await openPorts()).toEqual([]);
  const rules = firewall(`{ ports: [7001], peers: ['${fleet.lab.gateway}', 'fd00::/8'] }, { protocol: 'udp' },
    { protocol: 'any', peers: ['192.0.2.0/24'] }, { ports: ['8000-8010'] }`);
  expect(await apply(fleet, site.with(rules), '--diff')).toContain('will be opened in firewalld');
  expect(await sh('firewall-cmd --list-ports')).toBe('7999/tcp');
  expect(await openPorts()).toEqual([7001]);
  await sh('firewall-cmd --reload');
  expect(await openPorts()).toEqual([7001]);
  expect(await outputOf(fleet, 'plan', site.with(rules), '--detailed-exitcode')).not.toContain('firewalld');
});

longTest('a rollback and the lockout guard restore the previous rules, and removal leaves none', async () => {
  const run = runIn(await apply(fleet, site.with(firewall('{ ports: [7002] }'))));
  expect(await openPorts()).toEqual([7002]);
  await outputOf(fleet, 'rollback', run, '-y');
  expect(await openPorts()).toEqual([7001]);
  const lockout = firewall('{ ports: [7002] }', "egressPolicy: 'drop', allowController: false, undoAfterMs: 10_000");
  expect(await failToApply(fleet, site.with(lockout))).toContain('firewall undone');
  expect(await openPorts()).toEqual([7001]);
  await apply(fleet, site.with(''));
  expect(await sh('firewall-cmd --list-rich-rules; firewall-cmd --permanent --list-rich-rules')).toBe('');
});

longTest("ports are opened in a peer's own zone, but not in a block list", async () => {
  await sh(`firewall-cmd --zone=internal --add-source=${fleet.lab.gateway}
    firewall-cmd --zone=drop --add-source=192.0.2.1`);
  expect(await apply(fleet, site.with(firewall('{ ports: [7001] }')))).toContain('except in these zones: drop');
  expect(await openPorts()).toEqual([7001]);
  expect(await sh('firewall-cmd --zone=drop --list-rich-rules')).toBe('');
  await apply(fleet, site.with(''));
});

longTest("an administrator's rule with the firewall's priority is not deleted", async () => {
  const rules = firewall('{ ports: [7001] }');
  await apply(fleet, site.with(rules));
  const [prefix] = /^rule priority="\d+"/.exec(await sh('firewall-cmd --zone=public --list-rich-rules')) ?? [];
  const [other, similar] = [`${prefix} service name="http" accept`, `${prefix} port port="81" protocol="tcp" accept`];
  await sh(`firewall-cmd --add-rich-rule='${other}'`);
  await apply(fleet, site.with(''));
  await sh(`firewall-cmd --add-rich-rule='${similar}'`);
  expect(await failToApply(fleet, site.with(rules))).toContain('already uses its priority');
  await apply(fleet, site.with(''));
  expect((await sh('firewall-cmd --zone=public --list-rich-rules')).split('\n').sort()).toEqual([similar, other]);
});

longTest('two firewalls with the same priority are refused', async () => {
  const both = ['app1', 'app250'].map((name) => `sdk.firewall('${name}', { ingressPolicy: 'accept' })`);
  expect(await failToApply(fleet, site.with(both.join()))).toContain('firewall app1 already uses');
  await apply(fleet, site.with(''));
});

longTest('guards cannot write, but may query rpm', async () => {
  const guarded = (script: string) =>
    site.with(`sdk.command('work', { argv: ['true'], unless: ['sh', '-c', '${script}'] })`);
  expect(await outputOf(fleet, 'plan', guarded('rpm -q missing'))).not.toContain('write');
  const { stdout, stderr } = await fleet.cli(['plan', guarded('touch /srv/written 2>/dev/null')]);
  expect(stdout + stderr).toContain('tried to write to /srv/written');
  expect(await sh('ls /srv')).not.toContain('written');
});

longTest('an xz archive is unpacked without dpkg', async () => {
  const sha256 = await sh(
    'cd /srv/www; mkdir top; echo text >top/file; tar -cJf a.tar.xz top; sha256sum a.tar.xz | cut -c-64',
  );
  await apply(
    fleet,
    site.with(
      `sdk.artifact('/opt/a', { version: '1', sha256: '${sha256}', url: 'http://127.0.0.1:7001/a.tar.xz', strip: 1 })`,
    ),
  );
  expect(await host.readFile('/opt/a/current/file')).toBe('text\n');
});

longTest('a simulation installs a package only on the copy', async () => {
  await offerRpms(host, [
    { name: 'linux-firmware', version: '99999999' },
    { name: 'driver', version: '1' },
  ]);
  const plan = await outputOf(
    fleet,
    'plan',
    site.with("sdk.pkg('linux-firmware', { newest: true })"),
    '--simulate',
    '--json',
  );
  expect(plan).toMatch(/\{\s*"name":\s*"linux-firmware",\s*"from":[^,]*,\s*"to":\s*"99999999/);
  expect(await sh('rpm -qa linux-firmware')).not.toContain('99999999');
});

async function expectRebootAfterInstalling(name: string): Promise<void> {
  const isPlanned = async () =>
    (await outputOf(fleet, 'plan', site.with("sdk.reboot('updates')"), '--diff')).includes(`${name} was installed`);
  const patchReboots = async () => /reboot patch/.test(await outputOf(fleet, 'patch', '--check'));
  const reports = (query: string) =>
    until(query, async () => (await fleet.cli(['hosts', query])).stdout.includes('el-1'));
  await reports('reboot.required = false');
  await sh(`dnf -y install ${name}`);
  await reports('reboot.required = true');
  expect([await isPlanned(), await patchReboots()]).toEqual([true, true]);
  await host.stop();
  await host.start();
  await reports('reboot.required = false');
  expect([await isPlanned(), await patchReboots()]).toEqual([false, false]);
}

longTest('an update of a core package requires a reboot, until the host has rebooted', () =>
  expectRebootAfterInstalling('linux-firmware'),
);

longTest('a package that needs-restarting.d names requires a reboot too', async () => {
  await host.writeFile('/etc/dnf/plugins/needs-restarting.d/own.conf', "# It's ours\ndriver\n");
  await expectRebootAfterInstalling('driver');
});

longTest('the agent upgrades', async () => {
  using next = releaseWith('process.title = "agent";');
  const stop = await serveBy(next, fleet);
  try {
    await until('it is connected', async () => !(await fleet.cli(['hosts'])).stdout.includes('offline'));
    expect(await outputOf(fleet, 'hosts', 'upgrade')).toContain('el-1: upgraded');
  } finally {
    await stop();
  }
});
