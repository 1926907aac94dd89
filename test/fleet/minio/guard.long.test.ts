import type { LabHost } from '../../lab/lab.ts';
import { apply, failureOf, succeed, textOf } from '../harness/commands.ts';
import { type Fleet, out, until } from '../harness/fleet.ts';
import {
  lostObjects,
  objectsOnDrives,
  serverInvocations,
  untilConnected,
  untilServing,
  writeObjects,
} from '../harness/minio/checks.ts';
import { HOSTS, type MinioFleet, startMinioFleet } from '../harness/minio/fleet.ts';
import { rootOf, s3Client } from '../harness/s3-client.ts';

// Boots members with blank or outdated drives. The tests in each group run in order and share their servers.
const BLANK = 'mv /var/lib/minio /var/lib/minio.kept && install -d -o minio /var/lib/minio/1 /var/lib/minio/2';
const RESTORE = 'mv /var/lib/minio /var/lib/minio.$$ && mv /var/lib/minio.kept /var/lib/minio';
const COPY = 'cp -a /var/lib/minio /var/lib/minio.kept';
const MINUTES = 60_000;

let minio: MinioFleet;
let fleet: Fleet;

const members = (): readonly LabHost[] => HOSTS.map(fleet.host);
const whileStopped = (host: LabHost, script: string) => out(host, 'sh', '-c', `systemctl stop minio && ${script}`);

async function powerCut(hosts: readonly LabHost[]): Promise<void> {
  await Promise.all(hosts.map((host) => host.kill()));
  // A server that the guard has admitted waits for a quorum, and holds up the boot for five minutes without one.
  await Promise.all(hosts.map((host) => host.start({ untilActive: 'rolecall-agent' })));
}

const untilRefused = (host: LabHost, reason: RegExp): Promise<void> =>
  until(
    `the guard refuses ${host.name}`,
    async () => {
      const journal = await out(host, 'journalctl', '-b', '-u', 'minio', '-n', '25', '--no-pager');
      if (reason.test(journal)) return true;
      throw new Error(journal);
    },
    90_000,
  );

const formatFiles = (host: LabHost): Promise<string> => out(host, 'find', '/var/lib/minio', '-name', 'format.json');

beforeAll(async () => {
  minio = await startMinioFleet([...HOSTS, 'single']);
  fleet = minio.fleet;
}, 30 * MINUTES);

afterAll(() => fleet?.remove(), 2 * MINUTES);

describe('a cluster of three', () => {
  async function plan() {
    using site = minio.site();
    const done = await fleet.cli(['plan', site.path], { timeoutMs: 8 * MINUTES });
    return { exitCode: done.exitCode, output: textOf(done) };
  }

  beforeAll(async () => {
    await apply(fleet, minio.site());
    await writeObjects(fleet, HOSTS);
  }, 10 * MINUTES);

  afterAll(() => Promise.all(members().map((host) => host.kill())), 3 * MINUTES);

  test(
    'gains the guard without a restart',
    async () => {
      const remove = `systemctl disable --now rolecall-guard-minio && rm -r /var/lib/rolecall-guard /var/lib/minio/*/.rolecall-member \
      /usr/local/sbin/rolecall-guard-minio /etc/systemd/system/minio.service.d/start-guard.conf && systemctl daemon-reload`;
      for (const host of members()) await out(host, 'sh', '-c', remove);
      const before = await serverInvocations(fleet, HOSTS);
      await apply(fleet, minio.site());
      expect(await serverInvocations(fleet, HOSTS)).toEqual(before);
      for (const host of members()) expect(await host.readFile('/var/lib/rolecall-guard/minio')).toMatch(/^member /);
    },
    5 * MINUTES,
  );

  test('reports objects that have less parity than the guard assumes', async () => {
    const host = fleet.host('m-1');
    const mc = (...args: string[]) => out(host, '/opt/mc/current/mc', '--config-dir', '/etc/minio/mc', ...args);
    const check = async () => (await host.exec(['systemctl', 'start', 'minio-redundancy'])).exitCode;
    expect(await check()).toBe(0);
    await mc('mb', 'here/thumbnails');
    await mc('cp', '--storage-class', 'REDUCED_REDUNDANCY', '/etc/hostname', 'here/thumbnails/');
    expect(await check()).toBe(1);
    await mc('rb', '--force', 'here/thumbnails');
    expect(await check()).toBe(0);
  });

  test(
    'formats nothing if all drives are blank after a power cut, and starts once they are back',
    async () => {
      await Promise.all(members().map((host) => whileStopped(host, BLANK)));
      await powerCut(members());
      for (const host of members())
        await untilRefused(host, /must not start: .*it is gone.*could not check the drives/);
      for (const host of members()) expect(await formatFiles(host)).toBe('');
      await untilConnected(fleet);
      expect(await plan()).toEqual({
        exitCode: 1,
        output: expect.stringMatching(/drives of all MinIO members .* empty/),
      });
      expect((await fleet.cli(['doctor'])).stdout).toMatch(/m-2.*must not start/s);
      await Promise.all(members().map((host) => out(host, 'sh', '-c', RESTORE)));
      await Promise.all(members().map(untilServing));
      expect(await lostObjects(fleet, HOSTS)).toEqual([]);
    },
    8 * MINUTES,
  );

  test(
    'starts by itself after a power cut, and refills a member that came back blank',
    async () => {
      const blank = fleet.host('m-1');
      await whileStopped(blank, `${BLANK} && rm -r /var/lib/minio.kept`);
      await powerCut(members());
      await Promise.all(members().map(untilServing));
      await untilConnected(fleet);
      await apply(fleet, minio.site());
      expect([await objectsOnDrives(blank), await lostObjects(fleet, HOSTS)]).toEqual([[50, 50], []]);
    },
    10 * MINUTES,
  );

  test(
    'keeps every object if members boot together with more blank drives than the parity',
    async () => {
      const drivesOf = ({ name }: LabHost): string => (name === 'm-1' ? '1 2' : '1');
      const forEachDrive = (script: string) =>
        Promise.all(
          members().map((host) =>
            whileStopped(host, `cd /var/lib/minio && for d in ${drivesOf(host)}; do ${script}; done`),
          ),
        );
      await forEachDrive('mv $d $d.real && install -d -o minio -g minio -m 700 $d');
      await powerCut(members());
      await untilRefused(fleet.host('m-1'), /must not start: .*more than 3 drives/);
      await untilConnected(fleet);
      expect(await plan()).toEqual({ exitCode: 1, output: expect.stringMatching(/4 .*drives .* empty/) });
      await forEachDrive('rm -r $d && mv $d.real $d');
      await powerCut(members());
      await Promise.all(members().map(untilServing));
      await untilConnected(fleet);
      await apply(fleet, minio.site());
      expect(await lostObjects(fleet, HOSTS)).toEqual([]);
    },
    10 * MINUTES,
  );

  test(
    'heals a member that comes back with an older copy of its drives',
    async () => {
      const host = fleet.host('m-3');
      using client = await s3Client(fleet, ['m-1'], 'assets', await rootOf(fleet, 'm-1'));
      await whileStopped(host, `${COPY} && systemctl start minio`);
      await client.put('kept/later', 'later');
      await whileStopped(host, RESTORE);
      await powerCut([host]);
      await untilServing(host);
      expect(await out(host, 'journalctl', '-b', '-u', 'minio')).toMatch(/rejoins .* older copy/);
      await untilConnected(fleet);
      await apply(fleet, minio.site());
      expect(await objectsOnDrives(host)).toEqual([51, 51]);
    },
    10 * MINUTES,
  );

  test(
    'fills a replacement at another address, and keeps the replaced host down when it returns',
    async () => {
      const old = fleet.host('m-2');
      await old.kill();
      await fleet.lab.addHosts(['spare']);
      const spare = fleet.host('spare');
      await succeed(fleet, ['hosts', 'revoke', 'm-2']);
      const line = await succeed(fleet, ['enroll', '--host', 'm-2']);
      await out(spare, 'sh', '-c', line.stdout.trim());
      await untilConnected(fleet);
      using site = minio.site(["'m-2': {", `'m-2': { address: '${spare.address}',`]);
      await succeed(fleet, ['replace', 'minio@m-2', '--site', site.path, '-y'], { timeoutMs: 6 * MINUTES });
      expect(await objectsOnDrives(spare)).toEqual(await objectsOnDrives(fleet.host('m-1')));
      await old.start();
      await untilRefused(old, /must not start: .*another machine serves as m-2/);
      await out(spare, 'systemctl', 'stop', 'minio');
      await untilRefused(old, /must not start: .*another machine has served as m-2/);
    },
    10 * MINUTES,
  );
});

describe('a single member', () => {
  const site = () =>
    minio.site(
      ["['m-1', 'm-2', 'm-3']", "['single']"],
      ["name: 'minio-example',\n  hosts: {", "name: 'minio-single',\n  hosts: { single: {},"],
      // Its address has changed, which preflight refuses.
      ["'m-2': { labels: { server: 'rack-b' } },", ''],
    );
  let host: LabHost;

  beforeAll(async () => {
    host = fleet.host('single');
    await apply(fleet, site());
    await writeObjects(fleet, ['single']);
  }, 10 * MINUTES);

  test(
    'stays down with older drives until the guard is reset',
    async () => {
      await whileStopped(host, `${COPY} && systemctl start minio`);
      await whileStopped(host, `${RESTORE} && systemctl start --no-block minio`);
      await untilRefused(host, /must not start: .* older copy/);
      using single = site();
      expect(await failureOf(fleet, 'plan', single.path)).toContain('older copy');
      await out(host, '/usr/local/sbin/rolecall-guard-minio', 'reset');
      await untilServing(host);
    },
    5 * MINUTES,
  );

  test(
    'starts with one blank drive of two, and refills it',
    async () => {
      await whileStopped(host, 'rm -r /var/lib/minio/1 && install -d -o minio /var/lib/minio/1');
      await powerCut([host]);
      await untilServing(host);
      await until('the drive is full', async () => (await objectsOnDrives(host)).join() === '50,50');
    },
    5 * MINUTES,
  );

  test(
    'does not format blank drives, except after destroy',
    async () => {
      await whileStopped(host, BLANK);
      await powerCut([host]);
      await untilRefused(host, /must not start: .*no other member/);
      expect(await formatFiles(host)).toBe('');
      // The cluster's hosts are switched off.
      await until('it is connected', async () => (await fleet.cli(['run', 'single', '--', 'true'])).exitCode === 0);
      using single = site();
      await succeed(fleet, ['destroy', single.path, '-y'], { timeoutMs: 3 * MINUTES });
      await apply(fleet, single.path);
      expect(await formatFiles(host)).not.toBe('');
    },
    10 * MINUTES,
  );
});
