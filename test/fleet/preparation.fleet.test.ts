import { hash } from 'node:crypto';
import { join } from 'node:path';
import { type Fleet, out, startFleet, until } from './harness/fleet.ts';
import { failureOf, longTest, outputOf, runIn } from './harness/one-role.ts';
import { offerPackages, REPOSITORY } from './kinds/tiny-packages.ts';

const SITE = join(import.meta.dirname, 'sites/preparation.ts');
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
/** Starts a service in a way that its scripts do not reveal. */
const TOOL = {
  ...{ name: 'tool', version: '1', files: { 'usr/lib/tool': 'deb-systemd-invoke start other.service' } },
  scripts: { preinst: '[ ! -e /root/slow ] || { rm /root/slow; sleep 600; }', postinst: 'sh /usr/lib/tool' },
};

let fleet: Fleet;
const sh = async (host: string, script: string) => (await out(fleet.host(host), 'sh', '-c', script)).trim();
const onBoth = (script: string) => Promise.all(['a', 'b'].map((host) => sh(host, script)));
const installed = () =>
  onBoth(`dpkg -l daemon eager lib newer tool 2>/dev/null | awk '/^ii/ { print $2 "=" $3 }' | xargs`);
const apply = (...settings: string[]) => ['apply', SITE, '-y', ...settings.flatMap((setting) => ['--set', setting])];
const applyStore = (version: number) => apply(`version=${version}`, `sha256=${hash('sha256', 'plugin')}`);

beforeAll(async () => {
  fleet = await startFleet({ hosts: ['db', 'a', 'b'] });
  await sh('db', 'echo fail >/root/verdict');
  await onBoth('rm -f /etc/apt/sources.list /etc/apt/sources.list.d/*; apt-get update -qq');
  for (const host of ['a', 'b'].map(fleet.host)) {
    await host.writeFile('/root/mirror.cjs', MIRROR);
    await host.writeFile(
      '/etc/systemd/system/mirror.service',
      UNIT.replace('/bin/sleep infinity', '/opt/rolecall/current/node /root/mirror.cjs'),
    );
    await host.writeFile('/etc/systemd/system/other.service', UNIT.replace('multi-user', 'rescue'));
    await out(host, 'sh', '-c', 'systemctl enable other && systemctl enable --now mirror');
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

longTest(
  'installs in one transaction without starting anything, warns after a failure, and can roll it back',
  async () => {
    const output = await failureOf(fleet, ...apply('packages=daemon+tool+eager'));
    expect(output).toMatch(/daemon: was prepared, but not applied: installed daemon /);
    expect(output).not.toMatch(/eager: was prepared/);
    expect(await installed()).toEqual(Array(2).fill('daemon=1 lib=1 tool=1'));
    expect(await sh('a', 'grep ^Install /var/log/apt/history.log | tail -1')).toMatch(/(?=.*daemon)(?=.*tool)/);
    expect(await onBoth('systemctl show -P ActiveState daemon')).toEqual(['inactive', 'inactive']);
    await outputOf(fleet, 'rollback', runIn(output), '-y');
    expect(await installed()).toEqual(['lib=1', 'lib=1']);
  },
);

longTest('a power cut during the installation fails no role, and a boot starts no service', async () => {
  const boot = async () => {
    await fleet.host('a').kill();
    await fleet.host('a').start();
    await until('a is connected', async () => (await fleet.cli(['run', 'a', '--', 'true'])).exitCode === 0);
  };
  await sh('a', 'touch /root/slow');
  const applying = failureOf(fleet, ...apply('packages=daemon+tool'));
  await until('a is unpacking', async () => !(await sh('a', 'ls /root')).includes('slow'));
  await boot();
  const output = await applying;
  expect(output).not.toMatch(/^failed (daemon|tool)/m);
  await boot();
  expect(await sh('a', 'systemctl is-enabled daemon; systemctl show -P ActiveState daemon')).toBe('enabled\ninactive');
  await outputOf(fleet, 'rollback', runIn(output), '-y');
  expect(await installed()).toEqual(['lib=1', 'lib=1']);
});

longTest('only downloads a package that needs an upgrade', async () => {
  await failureOf(fleet, ...apply('packages=newer'));
  expect(await installed()).toEqual(['lib=1', 'lib=1']);
  expect(await sh('b', 'ls /var/cache/apt/archives')).toContain('lib_3_all.deb');
});

longTest('installs nothing during a freeze, behind a canary, or outside --limit', async () => {
  await failureOf(fleet, ...apply('held=freeze'));
  expect(await installed()).toEqual(['lib=1', 'lib=1']);
  await failureOf(fleet, ...apply('held=canary'));
  expect(await installed()).toEqual(['lib=1 tool=1', 'lib=1']);
  await failureOf(fleet, ...apply('packages=tool+daemon'), '--limit', 'db,a');
  expect(await installed()).toEqual(['daemon=1 lib=1 tool=1', 'lib=1']);
});

longTest('the next apply completes a failed installation, and starts only the services that should start', async () => {
  await sh('b', 'touch /root/broken');
  expect(await failureOf(fleet, ...apply('packages=daemon+tool+eager'))).toMatch(/^failed daemon@b/m);
  await sh('b', 'rm /root/broken');
  await sh('db', 'echo pass >/root/verdict');
  await outputOf(fleet, ...apply('packages=daemon+tool+eager'));
  expect(await onBoth('systemctl show -P ActiveState daemon eager other | xargs')).toEqual(
    Array(2).fill('inactive active active'),
  );
  expect(await onBoth('find /etc/systemd -name "rolecall-prepared*"')).toEqual(['', '']);
});

longTest('drains a member only after its downloads, and not at all if they fail', async () => {
  await outputOf(fleet, ...applyStore(1));
  expect(await installed()).toEqual(['lib=1', 'lib=1']);
  expect(await onBoth('grep -c plugin /root/events; rm /root/events')).toEqual(['1', '1']);
  await outputOf(fleet, ...applyStore(2));
  expect(await onBoth('xargs </root/events')).toEqual(Array(2).fill('store_2_all.deb plugin drained'));
  await onBoth(`rm ${REPOSITORY}/store_3_all.deb; : >/root/events`);
  expect(await failureOf(fleet, ...applyStore(3))).toContain('downloading the packages failed');
  expect((await onBoth('cat /root/events')).join()).not.toContain('drained');
});
