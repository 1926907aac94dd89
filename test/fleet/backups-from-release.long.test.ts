import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { listBackups, loseHosts, MOUNT, runTimers } from './backups/backup-fleet.ts';
import { subject as etcd } from './backups/subjects/etcd.ts';
import { subject as mariadb } from './backups/subjects/mariadb.ts';
import { subject as redis } from './backups/subjects/redis.ts';
import { succeed } from './harness/commands.ts';
import { out } from './harness/fleet.ts';
import { CHANGED, LONG_MS, longTest, outputOf } from './harness/one-role.ts';
import { type ReleasedFleet, startReleasedFleet } from './harness/released-fleet.ts';
import { shareDirectory } from './harness/shared-directory.ts';

/** A site that 0.2.0 built and backed up gains a repository. Each test continues from the previous one. */
const ROLES = [
  { ...redis, timer: 'redis-backup', artifact: 'redis.rdb' },
  { ...etcd, timer: 'etcd-snapshot', artifact: 'etcd.db' },
  { ...mariadb, timer: 'mariadb-backup', artifact: 'mariadb.xb.zst' },
];
const IN_TWELVE_HOURS = new Date(Date.now() + 12 * 3_600_000).toISOString().slice(11, 16);
const BACKUPS = `backups: { repository: { type: 'directory', path: '${MOUNT}' }, schedule: '${IN_TWELVE_HOURS}' },`;
const SITE = join(import.meta.dirname, `../../.cache/backups-from-release-${process.pid}.ts`);

let fleet: ReleasedFleet;
const onOld = (...argv: readonly string[]) => out(fleet.host('old'), ...argv);

async function siteText(host: string, backups = ''): Promise<string> {
  const parts = await Promise.all(ROLES.map(({ site }) => site(fleet, [host])));
  return `import { defineSite } from '@rolecall/roles';
${parts.flatMap(({ imports }) => imports).join('\n')}
export default defineSite({
  name: 'shop',
  hosts: { ${host}: {} },
  ${backups}
  use: ({ secret }) => { ${parts.map(({ use }) => use).join('\n')} },
});`;
}

/** Returns the names of the local copies, after comparing the catalog with the disk. */
async function localCopies(use: string): Promise<readonly string[]> {
  const files = (await onOld('ls', `/var/backups/${use}`)).trim().split('\n');
  const { stdout } = await succeed(fleet, ['backups', use, '--json']);
  expect(new Set(stdout.match(/\w+-\d{8}T\d{6}Z[.\w]+/g))).toEqual(new Set(files));
  return files;
}

beforeAll(async () => {
  const cachedPackages = ['restic', ...ROLES.flatMap(({ packages = [] }) => packages)];
  fleet = await startReleasedFleet({ hosts: ['old', 'new'], cachedPackages });
  await shareDirectory(fleet, MOUNT);
  for (const { prepare } of ROLES) await prepare?.(fleet, ['old', 'new']);
  await outputOf(fleet, 'apply', fleet.writeReleasedSite(await siteText('old')), '-y');
  for (const { use, timer, fill, change } of ROLES) {
    await fill(fleet, ['old']);
    await outputOf(fleet, 'backup', use, '-y');
    await onOld('systemctl', 'start', timer);
    await change(fleet, ['old']);
  }
  await fleet.upgradeController();
}, LONG_MS);

afterAll(async () => {
  rmSync(SITE, { force: true });
  await fleet?.remove();
});

longTest('the upgrade restarts no service', async () => {
  const invocations = () =>
    onOld('systemctl', 'show', '-P', 'InvocationID', 'redis-server', 'redis-sentinel', 'etcd', 'mariadb');
  const before = await invocations();
  writeFileSync(SITE, await siteText('old', BACKUPS));
  await outputOf(fleet, 'apply', SITE, '-y');
  expect(await invocations()).toBe(before);
  expect(await outputOf(fleet, 'apply', SITE, '-y')).not.toMatch(CHANGED);
});

for (const { use, timer } of ROLES)
  longTest(`${use} takes a local copy during a backup to the repository, and lists both`, async () => {
    const before = await localCopies(use);
    await Promise.all([runTimers(fleet, use, ['old']), onOld('systemctl', 'start', timer)]);
    const after = await localCopies(use);
    expect(after).toContain(before.at(-1));
    expect(before).not.toContain(after.at(-1));
    expect(await listBackups(fleet, use)).toMatchObject([{ state: 'complete' }]);
  });

describe('on a new host', () => {
  beforeAll(async () => {
    await loseHosts(fleet, ['old']);
    writeFileSync(SITE, await siteText('new', BACKUPS));
  });

  for (const { use, artifact, count, filled } of ROLES)
    longTest(`${use} restores the backup of 0.2.0, and backs it up to the repository`, async () => {
      await outputOf(fleet, 'restore', use, '--from', artifact, '--site', SITE, '-y');
      expect(await count(fleet, ['new'])).toEqual(filled);
      await outputOf(fleet, 'backup', use, '--site', SITE, '-y');
      expect(await listBackups(fleet, use)).toMatchObject([{ state: 'complete' }, { state: 'complete' }]);
    });
});
