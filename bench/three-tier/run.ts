import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { applySite } from '../../test/fleet/harness/commands.ts';
import { out, until } from '../../test/fleet/harness/fleet.ts';
import { shopFile, startThreeTier, type ThreeTier, WEB_HOSTS } from '../../test/fleet/harness/three-tier.ts';
import { commitFiles } from '../../test/fleet/harness/web-services.ts';
import { startLab } from '../../test/lab/lab.ts';
import { optionsOf } from '../options.ts';
import { installOnHost } from '../peers/tools.ts';
import { table } from '../row.ts';
import { samplesOf } from '../samples.ts';
import { ANSIBLE_PACKAGES, prepareAnsible } from './ansible.ts';

const USAGE = `npm run bench:three-tier -- [--releases N]

As root. Sets up examples/three-tier on fresh hosts with Rolecall and with an equivalent Ansible playbook, and deploys
new releases with each. Also times a bare apt-get install of the same packages. All packages are in apt's cache.
  --releases N     how many releases each tool deploys (default 3)`;

const { releases } = optionsOf(USAGE, {
  releases: { type: 'string', default: '3' },
  help: { type: 'boolean', default: false },
});

const WEB = ['git', 'python3-venv', 'libpq5', 'nginx', 'lego', 'socat'];
const PACKAGES = { 'web-1': WEB, 'web-2': WEB, 'db-1': ['postgresql', 'pgbackrest'] };

interface Times {
  readonly first: number;
  readonly release: number;
}

async function secondsOf(work: () => Promise<unknown>): Promise<number> {
  const started = performance.now();
  await work();
  return (performance.now() - started) / 1000;
}

async function measureBareInstall(): Promise<number> {
  const lab = await startLab({ hosts: Object.keys(PACKAGES), cachedPackages: [...WEB, ...PACKAGES['db-1']] });
  const install = ([name, packages]: [string, readonly string[]]) =>
    installOnHost(lab.host(name), ['--no-install-recommends', ...packages]);
  try {
    return await secondsOf(() => Promise.all(Object.entries(PACKAGES).map(install)));
  } finally {
    await lab.remove();
  }
}

/** A time only counts if both web hosts then serve the release over HTTPS. */
async function checkPage({ fleet }: ThreeTier, expected: string): Promise<void> {
  for (const { name, address } of WEB_HOSTS.map(fleet.host)) {
    const tls = ['--cacert', '/root/root.crt', '--resolve', `shop.example.test:443:${address}`];
    const page = () => out(fleet.host('db-1'), 'curl', '-sSf', ...tls, 'https://shop.example.test/');
    await until(`${name} serves "${expected}"`, async () => (await page()) === expected, 10_000);
  }
}

async function measureTool(prepare: (lab: ThreeTier) => Promise<() => Promise<unknown>>): Promise<Times> {
  const lab = await startThreeTier(ANSIBLE_PACKAGES);
  try {
    await lab.fleet.host('db-1').writeFile('/root/root.crt', lab.root);
    const deploy = await prepare(lab);
    const first = await secondsOf(deploy);
    await checkPage(lab, 'Welcome');
    const times: number[] = [];
    for (let release = 1; release <= Number(releases); release++) {
      await commitFiles(lab.fleet.host('services'), 'shop.git', {
        'migrate.py': `${shopFile('migrate.py')}    database.execute("alter table visits add column r${release} int")\n`,
        'shop.py': shopFile('shop.py').replace('.encode()', `.encode() + b" ${release}"`),
      });
      times.push(await secondsOf(deploy));
      await checkPage(lab, `Welcome ${release}`);
    }
    return { first, release: samplesOf(times).median };
  } finally {
    lab.site[Symbol.dispose]();
    await lab.fleet.remove();
  }
}

const directory = mkdtempSync(join(tmpdir(), 'rolecall-bench-'));
try {
  const ours = await measureTool(async (lab) => () => applySite(lab.fleet, lab.site.path));
  const bare = await measureBareInstall();
  const theirs = await measureTool(({ fleet }) => prepareAnsible(fleet, directory));
  const time = (what: string, seconds: number) => ({ what, measured: `${seconds.toFixed(1)} s`, budget: '' });
  const ratio = (what: string, value: number, budget = '') => ({ what, measured: `${value.toFixed(2)} ×`, budget });
  console.log(
    table([
      time('bare install', bare),
      time('first apply, Rolecall', ours.first),
      time('first apply, Ansible', theirs.first),
      time('release, Rolecall', ours.release),
      time('release, Ansible', theirs.release),
      ratio('first apply, Rolecall / bare install', ours.first / bare, 'at most 1.5 ×'),
      ratio('release, Ansible / Rolecall', theirs.release / ours.release, 'at least 5 ×'),
    ]),
  );
} finally {
  rmSync(directory, { recursive: true, force: true });
}
