import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { artifact } from '../../artifacts/artifact.ts';
import {
  addArtifacts,
  apply,
  CHANGED,
  failToApply,
  failureOf,
  LONG_MS,
  longTest,
  outputOf,
} from '../harness/commands.ts';
import { type Fleet, out } from '../harness/fleet.ts';
import { type BackupFleet, listBackups, type Placement, runTimers, startBackupFleet } from './backup-fleet.ts';
import { addAccount, addBucket, inBucket } from './buckets.ts';
import type { S3Server } from './s3-server.ts';
import { subject as minio } from './subjects/minio.ts';
import { subject as ledger } from './subjects/own-directory.ts';
import { subject as postgresql, sql } from './subjects/postgresql.ts';

/** The tests build on each other. db-1 starts with Debian's restic 0.14, and db-2 with 0.16. */
const HOSTS = ['db-1', 'db-2'];
const STAGING = ['staging-1', 'staging-2'];

let lab: BackupFleet;
let fleet: Fleet;
let s3: S3Server;
let site: string;

async function siteWith(backups: string, ...more: readonly Placement[]): Promise<string> {
  site = await lab.writeSite([[ledger, HOSTS], ...more], `keep: 1, ${backups}`);
  return site;
}
const backUp = (use = 'ledger') => outputOf(fleet, 'backup', use, '-y');

async function expectRestore(): Promise<void> {
  await ledger.change(fleet, HOSTS);
  await outputOf(fleet, 'restore', 'ledger', '--from', 'latest', '-y');
  expect(await ledger.count(fleet, HOSTS)).toEqual(ledger.filled);
}

/** Puts another restic in front of the distribution's. */
async function useRestic(host: string, name: 'restic-0.12' | 'restic-0.16'): Promise<void> {
  await fleet.host(host).copyTo((await artifact(name)).path, '/root/restic.tar.gz');
  await out(fleet.host(host), 'tar', '-C', '/usr/local', '--no-overwrite-dir', '-xf', '/root/restic.tar.gz');
}

/** Packs a tool as upstream does, uploads it, and returns the code that names it in `backups`. */
async function named(tool: 'restic' | 'rclone', version: string): Promise<string> {
  const cwd = dirname(site);
  execFileSync('tar', ['-xf', (await artifact(tool === 'restic' ? 'restic-0.16' : tool)).path], { cwd });
  if (tool === 'restic') execFileSync('bzip2', ['-1', 'bin/restic'], { cwd });
  else execFileSync('zip', ['-0', 'bin/rclone.zip', 'bin/rclone'], { cwd });
  const path = join(cwd, tool === 'restic' ? 'bin/restic.bz2' : 'bin/rclone.zip');
  await addArtifacts(fleet, path);
  return `${tool}: { version: '${version}', sha256: '${createHash('sha256').update(readFileSync(path)).digest('hex')}' }`;
}

beforeAll(async () => {
  const packages = ['bzip2', ...[minio, postgresql].flatMap((subject) => subject.packages ?? [])];
  lab = await startBackupFleet([...HOSTS, ...STAGING], { packages });
  ({ fleet, s3 } = lab as Required<BackupFleet>);
  await addBucket(s3, 'limited');
  await addBucket(s3, 'versioned', '--with-versioning');
  await addBucket(s3, 'locked', '--with-lock');
  await addAccount(s3, 'reader', 'versioned', 'restore-into-a-copy.md');
  await useRestic('db-2', 'restic-0.16');
  await apply(fleet, await siteWith(inBucket('limited')));
  await ledger.fill(fleet, HOSTS);
}, LONG_MS);
afterAll(() => lab?.[Symbol.asyncDispose]());

test.each(['limited', 'locked', 'versioned'])(
  "backs up, expires and restores with the manual's policy: %s",
  async (bucket) => {
    await apply(fleet, await siteWith(inBucket(bucket)));
    expect(await s3.mc('find', `store/${bucket}`)).not.toContain('probe');
    await runTimers(fleet, 'ledger', HOSTS);
    expect(await backUp()).toMatch(/deleted the backup \S+-timer/);
    expect(await listBackups(fleet, 'ledger')).toMatchObject([{ state: 'complete' }]);
    await expectRestore();
  },
  LONG_MS,
);

longTest('a second start of the timer says that it takes no backup', async () => {
  await expect(runTimers(fleet, 'ledger', ['db-1'])).rejects.toThrow('all members need the same id');
  await out(fleet.host('db-1'), 'systemctl', 'reset-failed');
});

longTest('rclone and pgBackRest prove a versioned bucket once, and back up there', async () => {
  await minio.prepare?.(fleet, []);
  const more: readonly Placement[] = [
    [minio, ['db-1']],
    [postgresql, ['db-2']],
  ];
  const output = await apply(fleet, await siteWith(inBucket('versioned'), ...more));
  expect(output).toContain('check that rclone can use');
  expect(output).toContain('check that pgBackRest can write');
  expect(await apply(fleet, await siteWith(inBucket('versioned'), ...more))).not.toMatch(CHANGED);
  await minio.fill(fleet, ['db-1']);
  await postgresql.fill(fleet, ['db-2']);
  await backUp('minio');
  await backUp('postgresql');
  expect(
    await apply(fleet, await siteWith(`${inBucket('versioned')}, ${await named('rclone', '1.73.3')}`, ...more)),
  ).toContain('check that rclone can use');
  await out(fleet.host('db-1'), 'rm', '/usr/bin/rclone');
  expect(await backUp('minio')).toContain('deleted the backup');
});

longTest('staging restores with read-only credentials, and leaves the bucket as it was', async () => {
  await out(fleet.host('db-2'), 'systemctl', 'stop', 'postgresql@*');
  const listing = () => s3.mc('ls', '--recursive', '--versions', 'store/versioned');
  const before = await listing();
  const placements: readonly Placement[] = [
    [ledger, STAGING],
    [postgresql, ['staging-1']],
  ];
  const path = await lab.writeSite(placements, `${inBucket('versioned', 'reader')}, readOnly: true, site: 'shop'`);
  writeFileSync(path, readFileSync(path, 'utf8').replace("name: 'shop'", "name: 'staging'"));
  const restore = (use: string) => outputOf(fleet, 'restore', use, '--from', 'latest', '--site', path, '-y');
  const outputs = [await restore('ledger'), await restore('postgresql'), await apply(fleet, path)];
  expect(await ledger.count(fleet, STAGING)).toEqual(ledger.filled);
  await postgresql.change(fleet, STAGING);
  outputs.push(await restore('postgresql'));
  expect(await postgresql.count(fleet, STAGING)).toEqual(postgresql.filled);
  expect(await sql(fleet, 'staging-1', 'show archive_mode')).toBe('off');
  expect(outputs.join('\n')).not.toMatch(/adopt|will fail|not archived/i);
  expect(await failureOf(fleet, 'backup', 'ledger', '--site', path, '-y')).toContain('a `repository` of its own');
  await expect(out(fleet.host('staging-1'), '/usr/local/lib/rolecall/backups-ledger', 'adopt')).rejects.toThrow(
    'only reads',
  );
  const { uses } = JSON.parse((await fleet.cli(['backups', '--json'])).stdout);
  expect(uses.filter((use: { site: string }) => use.site === 'staging')).toMatchObject([
    { problems: [] },
    { problems: [] },
  ]);
  expect(await listing()).toBe(before);
});

describe("with Ubuntu 22.04's restic", () => {
  const ONLY = ['--tags', 'ledger'];
  const withSite = (...args: readonly string[]) => outputOf(fleet, ...args, '--site', site, '-y');

  async function backUpAndRestore(backups: string, beforeRestore: () => Promise<unknown>): Promise<void> {
    await apply(fleet, await siteWith(backups), ...ONLY);
    await withSite('backup', 'ledger');
    await beforeRestore();
    await ledger.change(fleet, HOSTS);
    await withSite('restore', 'ledger', '--from', 'latest');
    expect(await ledger.count(fleet, HOSTS)).toEqual(ledger.filled);
  }

  longTest('the apply says that it is too old for existing backups', async () => {
    await useRestic('db-2', 'restic-0.12');
    expect(await failToApply(fleet, await siteWith(inBucket('versioned')), ...ONLY)).toMatch(
      /restic is too old: set `restic: /,
    );
  });

  longTest('newer members create repositories that it can restore', async () => {
    await addBucket(s3, 'mixed');
    await backUpAndRestore(inBucket('mixed'), () => useRestic('db-1', 'restic-0.12'));
  });

  longTest('a release that the site names replaces it', async () => {
    await backUpAndRestore(`${inBucket('locked')}, ${await named('restic', '0.16.4')}`, async () => undefined);
  });
});
