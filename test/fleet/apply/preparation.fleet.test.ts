import { hash } from 'node:crypto';
import { join } from 'node:path';
import type { RunRow } from '@rolecall/protocol';
import { apiClient } from '../harness/api-client.ts';
import { apply, failToApply, longTest, outputOf, runIn, set } from '../harness/commands.ts';
import { type Fleet, out, startFleet, until } from '../harness/fleet.ts';
import { offerPackages, REPOSITORY } from '../kinds/tiny-packages.ts';

const SITE = join(import.meta.dirname, '../sites/preparation.ts');
/** Serves the store slowly, and logs each download when it is complete. */
const MIRROR = `const fs = require('fs');
require('http').createServer(({ url }, response) => setTimeout(() => {
  if (!fs.existsSync('${REPOSITORY}' + url)) return response.writeHead(404).end();
  fs.appendFileSync('/root/events', url.split('/').pop() + '\\n');
  response.end(fs.readFileSync('${REPOSITORY}' + url));
}, /store_2/.test(url) ? 3000 : 0)).listen(8080, '127.0.0.1');`;

const UNIT = '[Service]\nExecStart=/bin/sleep infinity\n[Install]\nWantedBy=multi-user.target\n';
const daemon = (name: string) => ({
  ...{ name, version: '1', files: { [`usr/lib/systemd/system/${name}.service`]: UNIT } },
  scripts: {
    postinst: `[ ! -e /root/broken ] && systemctl enable ${name}.service && deb-systemd-invoke start ${name}.service`,
  },
});
const TOOL = {
  name: 'tool',
  version: '1',
  scripts: { preinst: '[ ! -e /root/slow ] || { rm /root/slow; sleep 600; }' },
};

let fleet: Fleet;
const sh = async (host: string, script: string) => (await out(fleet.host(host), 'sh', '-c', script)).trim();
const onBoth = (script: string) => Promise.all(['a', 'b'].map((host) => sh(host, script)));
const installed = () =>
  onBoth(`dpkg -l daemon eager lib newer tool 2>/dev/null | awk '/^ii/ { print $2 "=" $3 }' | xargs`);
const store = (version: number) => set({ version, sha256: hash('sha256', 'plugin') });

beforeAll(async () => {
  fleet = await startFleet({ hosts: ['db', 'a', 'b'] });
  await onBoth('rm -f /etc/apt/sources.list /etc/apt/sources.list.d/*; apt-get update -qq');
  for (const host of ['a', 'b'].map(fleet.host)) {
    await host.writeFile('/root/mirror.cjs', MIRROR);
    await host.writeFile(
      '/etc/systemd/system/mirror.service',
      UNIT.replace('/bin/sleep infinity', '/opt/rolecall/current/node /root/mirror.cjs'),
    );
    await out(host, 'systemctl', 'enable', '--now', 'mirror');
    await offerPackages(host, [
      ...['daemon', 'eager'].map(daemon),
      TOOL,
      { name: 'newer', version: '1', fields: { Depends: 'lib (>= 2)' } },
      ...['1', '2', '3'].flatMap((version) => ['lib', 'store'].map((name) => ({ name, version }))),
    ]);
  }
  await onBoth(`printf plugin >${REPOSITORY}/plugin
    echo 'Acquire::http::Proxy::127.0.0.1 "DIRECT";' >/etc/apt/apt.conf.d/mirror
    echo 'deb [trusted=yes] http://127.0.0.1:8080 ./' >/etc/apt/sources.list.d/kinds.list
    apt-get update -qq && apt-get install -qq lib=1`);
}, 600_000);

afterAll(() => fleet?.remove(), 120_000);

async function untilPrepared(count: number): Promise<void> {
  const client = apiClient(fleet.controller);
  const running = (): Promise<RunRow[]> => client.call('runs.list', { limit: 1, mode: 'apply', outcome: 'running' });
  await until('the apply is running', async () => (await running()).length > 0);
  const [{ run }] = (await running()) as [RunRow];
  let prepared = 0;
  for await (const { body } of client.stream('runs.events', { run, after: 0, follow: true })) {
    if (body.event === 'reported' && body.report.report === 'finished' && body.report.assignment.includes('/prepare/'))
      prepared++;
    if (prepared === count) return;
  }
}

/** Makes the database fail once that many instances have been prepared, and returns the output of the apply. */
async function failAfter(count: number, ...args: string[]): Promise<string> {
  await sh('db', 'rm -f /root/verdict');
  const failing = untilPrepared(count).then(() => sh('db', 'echo fail >/root/verdict'));
  return (await Promise.all([failToApply(fleet, SITE, ...args), failing]))[0];
}

/** Returns what such an apply installs, and then rolls that back. */
async function installedEarly(count: number, ...args: string[]): Promise<string[]> {
  const output = await failAfter(count, ...args);
  const packages = await installed();
  if (output.includes('prepared, but not applied')) await outputOf(fleet, 'rollback', runIn(output), '-y');
  return packages;
}

async function applyWithDatabase(...args: string[]): Promise<void> {
  await sh('db', 'echo pass >/root/verdict');
  await apply(fleet, SITE, ...args);
}

longTest('installs on empty hosts, upgrades libraries, warns after a failure, and can roll it back', async () => {
  const output = await failAfter(6, ...set({ packages: 'daemon+newer+eager' }));
  expect(output).toMatch(/daemon: was prepared, but not applied: installed daemon /);
  expect(await installed()).toEqual(Array(2).fill('daemon=1 eager=1 lib=3 newer=1'));
  expect(await onBoth('systemctl show -P ActiveState daemon eager | xargs')).toEqual(Array(2).fill('inactive active'));
  expect(await onBoth('find /etc -name "*.peers"')).toEqual(['', '']);
  await outputOf(fleet, 'rollback', runIn(output), '-y');
  expect(await installed()).toEqual(['lib=1', 'lib=1']);
  await onBoth('systemctl stop eager; systemctl daemon-reload');
});

longTest('a power cut during the installation fails no role, and a boot starts no service', async () => {
  const boot = async () => {
    await fleet.host('a').kill();
    await fleet.host('a').start();
    await until('a is connected', async () => (await fleet.cli(['run', 'a', '--', 'true'])).exitCode === 0);
  };
  await sh('a', 'touch /root/slow');
  const applying = failAfter(4, ...set({ packages: 'daemon+tool' }));
  await until('a is unpacking', async () => !(await sh('a', 'ls /root')).includes('slow'));
  await boot();
  const output = await applying;
  expect(output).not.toMatch(/^failed (daemon|tool)/m);
  await boot();
  expect(await sh('a', 'systemctl is-enabled daemon; systemctl show -P ActiveState daemon')).toBe('enabled\ninactive');
  await outputOf(fleet, 'rollback', runIn(output), '-y');
  expect(await installed()).toEqual(['lib=1', 'lib=1']);
});

longTest('installs nothing during a freeze, or outside --limit', async () => {
  expect(await installedEarly(0, ...set({ held: 'freeze' }))).toEqual(['lib=1', 'lib=1']);
  expect(await installedEarly(1, '--limit', 'db,a')).toEqual(['lib=1 tool=1', 'lib=1']);
});

longTest('installs behind a canary only if the role is new and the host runs nothing else', async () => {
  expect(await installedEarly(2, ...set({ held: 'canary' }))).toEqual(['lib=1 tool=1', 'lib=1']);
  // The package is in apt's cache by now.
  await onBoth('systemctl stop mirror');
  expect(await installedEarly(2, ...set({ held: 'canary' }))).toEqual(['lib=1 tool=1', 'lib=1 tool=1']);
  await applyWithDatabase(...set({ hosts: 'a' }));
  await sh('a', 'apt-get remove -qq tool');
  expect(await installedEarly(2, ...set({ held: 'canary' }))).toEqual(['lib=1', 'lib=1']);
  await onBoth('systemctl start mirror');
  await applyWithDatabase(...set({ packages: '' }));
});

longTest("installs nothing on a host with the site's data, a service to take over, or a running member", async () => {
  const onlyOnB = ['lib=1', 'lib=1 tool=1'];
  await sh('a', 'mkdir /srv/keeper; touch /srv/keeper/rows');
  expect(await installedEarly(2, ...set({ also: 'keeper' }))).toEqual(onlyOnB);
  await fleet.host('a').writeFile('/etc/systemd/system/keeper.service', UNIT);
  await sh('a', 'rm -r /srv/keeper; systemctl start keeper');
  expect(await installedEarly(2, ...set({ also: 'keeper' }))).toEqual(onlyOnB);
  expect(await installedEarly(2, ...set({ also: 'keeper' }), '--skip-tags', 'keeper')).toEqual(onlyOnB);
  await applyWithDatabase(...set({ also: 'keeper', packages: '' }));
  expect(await installedEarly(2, ...set({ also: 'keeper' }))).toEqual(onlyOnB);
  expect(await installedEarly(2, ...set({ also: 'keeper' }), '--skip-tags', 'keeper')).toEqual(onlyOnB);
  await applyWithDatabase(...set({ packages: '' }));
  await sh('a', 'systemctl stop keeper; rm -f /etc/systemd/system/keeper.service; systemctl daemon-reload');
});

longTest('runs no command early, and leaves a failed download and a restart for the turn', async () => {
  const layered = set({ packages: '', also: 'layered', sha256: hash('sha256', 'extra') });
  const failed = await failAfter(1, ...layered);
  expect(failed).toMatch(/layered: was prepared, but not applied: installed eager; .*404/);
  expect(failed).not.toMatch(/^failed layered/m);
  await outputOf(fleet, 'rollback', runIn(failed), '-y');
  await sh('a', `printf extra >${REPOSITORY}/extra; systemctl stop eager; systemctl daemon-reload`);
  await failAfter(1, ...layered);
  expect(await sh('a', 'ls -d /opt/extra /root/migrated 2>/dev/null || true')).toBe('/opt/extra');
  expect((await installed())[0]).toBe('eager=1 lib=1');
  const invocation = () => sh('a', 'systemctl show -P InvocationID eager');
  const unconfigured = await invocation();
  await applyWithDatabase(...layered);
  expect(await invocation()).not.toBe(unconfigured);
  await applyWithDatabase(...set({ packages: '' }));
});

longTest('the next apply completes a failed installation, and starts only the services that should start', async () => {
  await sh('b', 'touch /root/broken');
  expect(await failAfter(4, ...set({ packages: 'daemon+eager' }))).toMatch(/installing daemon failed/);
  await sh('b', 'rm /root/broken');
  await applyWithDatabase(...set({ packages: 'daemon+eager' }));
  expect(await onBoth('systemctl show -P ActiveState daemon eager | xargs')).toEqual(Array(2).fill('inactive active'));
  expect(await onBoth('find /etc/systemd -name "rolecall-prepared*"')).toEqual(['', '']);
});

longTest('drains a member only after its downloads, and not at all if they fail', async () => {
  await apply(fleet, SITE, ...store(1));
  expect(await installed()).toEqual(['lib=1', 'lib=1']);
  expect(await onBoth('grep -c plugin /root/events; rm /root/events')).toEqual(['1', '1']);
  await apply(fleet, SITE, ...store(2));
  expect(await onBoth('xargs </root/events')).toEqual(Array(2).fill('store_2_all.deb plugin drained'));
  await onBoth(`rm ${REPOSITORY}/store_3_all.deb; : >/root/events`);
  expect(await failToApply(fleet, SITE, ...store(3))).toContain('downloading the packages failed');
  expect((await onBoth('cat /root/events')).join()).not.toContain('drained');
});
