import { join } from 'node:path';
import { nothingDiffersAfterBoot } from '../harness/boot.ts';
import { changedSite } from '../harness/changed-site.ts';
import { addArtifacts, apply, failToApply, runIn, succeed, tryToApply } from '../harness/commands.ts';
import { type Fleet, out, startFleet, until } from '../harness/fleet.ts';
import { untilServing } from '../harness/minio/checks.ts';
import { AUDITOR, CARGOHOLD, ROOT, startMinioInstances } from '../harness/minio/instances.ts';
import { plainS3Client, type S3Client, s3Client } from '../harness/s3-client.ts';
import { unpackedProgram } from '../harness/unpacked-program.ts';

/** Takes over Wire's layout of two instances on each host, from the release 2023-08-23 to 2025-01-20. */
const SITE = join(import.meta.dirname, '../sites/minio-instances.ts');
const HOSTS = ['minio1', 'minio2', 'minio3'];
const OLD_UNITS = ['minio-server1', 'minio-server2'];
const REPLACES = "replaces: ['minio-server1.service', 'minio-server2.service'],";
const MEMBER = '/usr/local/lib/rolecall/minio-member';
const SLOW_MS = 900_000;

let fleet: Fleet;
let multipartChecksum: string;
/** The objects from 0 up to this number were acknowledged. */
let written = 0;

/** Every tenth object is too large for MinIO to store inside its metadata. */
const contentOf = (index: number): string => `object ${index}\n`.repeat(index % 10 === 0 ? 60_000 : 1);
const cargohold = (hosts = HOSTS) => plainS3Client(fleet, hosts, 'assets', CARGOHOLD, 300_000);
const oldServers = (property: string) =>
  Promise.all(fleet.lab.hosts.map((host) => out(host, 'systemctl', 'show', '-P', property, ...OLD_UNITS)));

/** A starting server that cannot read a service account yet reports it as unknown (`LoadUser` in cmd/iam-store.go). */
async function writeWhile(shouldContinue: () => boolean, { maxRejections = 0 } = {}): Promise<void> {
  using client = cargohold();
  let rejections = 0;
  while (shouldContinue()) {
    try {
      await client.put(`v3/${written}`, contentOf(written));
      written += 1;
    } catch (error) {
      if (!String(error).includes('InvalidAccessKeyId') || ++rejections > maxRejections) throw error;
    }
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}

async function expectAllObjects(connection: S3Client): Promise<void> {
  using client = connection;
  const lost: number[] = [];
  for (let index = 0; index < written; index++)
    if ((await client.get(`v3/${index}`)) !== contentOf(index)) lost.push(index);
  expect(lost).toEqual([]);
}

beforeAll(async () => {
  using server = await unpackedProgram('minio-2025-01', 'minio');
  using client = await unpackedProgram('mc-2025-08', 'mc');
  multipartChecksum = client.sha256;
  fleet = await startFleet({ hosts: HOSTS });
  await addArtifacts(fleet, server.path, client.path);
  for (const [name, input] of Object.entries(ROOT))
    await succeed(fleet, ['secrets', 'set', `minio/root-${name}`], { input });
  await startMinioInstances(fleet.lab.hosts, client.path);
  await writeWhile(() => written < 50);
}, 1_200_000);

afterAll(() => fleet?.remove(), 120_000);

test.each([
  ['no `replaces`', REPLACES, '', "add 'minio-server1.service', 'minio-server2.service' to `replaces`"],
  [
    'a wrong second drive',
    '/var/lib/minio-server2',
    '/var/lib/other',
    "set drives: ['/var/lib/minio-server1', '/var/lib/minio-server2']",
  ],
  [
    'a wrong host order',
    'parity: 3',
    "parity: 3, pools: [{ hosts: ['minio2', 'minio1', 'minio3'] }]",
    "set pools: [{ hosts: ['minio1', 'minio2', 'minio3'] }]",
  ],
  ['TLS', 'tls: false,', '', 'set tls: false'],
  ['no `onSystemDisk`', 'onSystemDisk: true,', '', 'set onSystemDisk: true'],
  ['a missing setting', ", MINIO_API_REQUESTS_MAX: '400'", '', 'lacks or changes: MINIO_API_REQUESTS_MAX.'],
  ['another root password', "'minio/root-password'", "'other', { generate: 32 }", 'root.password differs'],
])('a site with %s is refused before any server stops', async (_, from, to, advice) => {
  const before = await oldServers('MainPID');
  expect(await failToApply(fleet, changedSite(SITE, [from, to]))).toContain(advice);
  expect(await oldServers('MainPID')).toEqual(before);
});

test('no host is taken over alone, with --limit or because another fails its checks', async () => {
  const before = await oldServers('MainPID');
  const limited = await tryToApply(fleet, SITE, '--limit', 'minio1');
  expect(limited.stdout + limited.stderr).toContain('must get this change together');
  const host = fleet.host('minio3');
  await out(host, 'sh', '-ec', 'cd /usr/local/bin; cp minio next; mv next minio');
  const failed = await tryToApply(fleet, SITE);
  expect(failed.stdout).toContain('still runs a binary that has been replaced');
  expect(await oldServers('MainPID')).toEqual(before);
  await out(host, 'systemctl', 'restart', ...OLD_UNITS);
});

test(
  'one apply takes the cluster over while a service account writes, and loses no object',
  async () => {
    let isApplying = true;
    const applied = apply(fleet, SITE).finally(() => {
      isApplying = false;
    });
    await Promise.all([applied, writeWhile(() => isApplying, { maxRejections: 20 })]);
    for (const host of HOSTS) await expectAllObjects(cargohold([host]));
    await succeed(fleet, ['plan', SITE, '--detailed-exitcode']);
  },
  SLOW_MS,
);

test('keeps the users, policies and anonymous access that the site does not declare', async () => {
  using auditor = plainS3Client(fleet, HOSTS, 'assets', AUDITOR);
  expect(await auditor.get('v3/1')).toBe(contentOf(1));
  await expect(auditor.put('denied', 'x')).rejects.toThrow('AccessDenied');
  using client = cargohold();
  await expect(client.delete('v3/1')).rejects.toThrow('AccessDenied');
  const download = 'curl -fsS --noproxy "*" http://minio3:9000/public/multipart | sha256sum';
  expect(await out(fleet.host('minio1'), 'sh', '-c', download)).toContain(multipartChecksum);
});

test(
  'after a reboot, all objects are there and the old units stay down, even if they were enabled again',
  async () => {
    const host = fleet.host('minio1');
    expect((await host.exec(['systemctl', 'enable', '--now', ...OLD_UNITS])).stderr).toContain('Assertion failed');
    await nothingDiffersAfterBoot(fleet, SITE, {
      between: () => host.exec(['systemctl', 'start', '--no-block', 'minio-heal']),
    });
    expect((await oldServers('MainPID')).join('')).toMatch(/^[0\s]+$/);
    await expectAllObjects(cargohold());
    expect(await host.readFile('/var/cache/minio-healed.reconnections')).toMatch(/^\d+\n$/);
  },
  SLOW_MS,
);

test(
  'the start guard asks the peers over HTTP, and lets MinIO refill two blank drives',
  async () => {
    const host = fleet.host('minio3');
    await out(
      host,
      'sh',
      '-ec',
      'systemctl stop minio; find /var/lib/minio-server[12] -mindepth 1 -delete; systemctl start --no-block minio',
    );
    await untilServing(host);
    await until(
      'all drives are online',
      async () => (await out(host, MEMBER, 'whole')).match(/^drive ok/gm)?.length === 6,
    );
    await apply(fleet, SITE);
    const count = 'find /var/lib/minio-server[12]/assets -name xl.meta | wc -l';
    expect(Number(await out(host, 'sh', '-c', count))).toBe(2 * written);
  },
  SLOW_MS,
);

test(
  'switches to TLS and back with a warning, and no longer needs `replaces`',
  async () => {
    using withTls = changedSite(SITE, [REPLACES, ''], ['tls: false,', '']);
    expect(await apply(fleet, withTls.path)).toContain('MinIO will switch from http to https');
    await expectAllObjects(await s3Client(fleet, HOSTS, 'assets', CARGOHOLD));
    expect(await apply(fleet, SITE)).toContain('MinIO will switch from https to http');
    await expectAllObjects(cargohold());
    await succeed(fleet, ['plan', SITE, '--detailed-exitcode']);
  },
  SLOW_MS,
);

test(
  'a rollback undoes a switch to TLS',
  async () => {
    using withTls = changedSite(SITE, ['tls: false,', '']);
    const run = runIn(await apply(fleet, withTls.path));
    await succeed(fleet, ['rollback', run, '-y'], { timeoutMs: SLOW_MS });
    await expectAllObjects(cargohold());
  },
  SLOW_MS,
);
