import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { apply, CHANGED, LONG_MS, longTest, outputOf } from '../harness/commands.ts';
import { type Fleet, out } from '../harness/fleet.ts';
import { type BackupFleet, listBackups, loseHosts, runTimers, startBackupFleet } from './backup-fleet.ts';
import type { BackupSubject } from './subject.ts';

/** BACKUP_SUBJECTS=redis,etcd selects rows. The tests of a row build on each other. */
const SUBJECTS =
  process.env.BACKUP_SUBJECTS?.split(',') ??
  readdirSync(join(import.meta.dirname, 'subjects')).map((file) => basename(file, '.ts'));

describe.each(SUBJECTS)('%s', (name) => {
  let subject: BackupSubject;
  let lab: BackupFleet;
  let fleet: Fleet;
  let site: string;
  let first = '';
  const hosts = (prefix: string) => Array.from({ length: subject.size }, (_, index) => `${prefix}-${index + 1}`);
  const backups = () => listBackups(fleet, subject.use);
  const backUp = () => outputOf(fleet, 'backup', subject.use, '-y');

  beforeAll(async () => {
    ({ subject } = await import(`./subjects/${name}.ts`));
    const all = [...hosts('old'), ...hosts('new'), 'spare'];
    lab = await startBackupFleet(all, subject);
    fleet = lab.fleet;
    await subject.prepare?.(fleet, all);
    await apply(fleet, await lab.writeSite([[subject, hosts('old')]], 'keep: 2'));
  }, LONG_MS);
  afterAll(() => lab?.[Symbol.asyncDispose]());

  longTest('backs up on its timer and on request, and keeps the last two backups', async () => {
    await subject.fill(fleet, hosts('old'));
    expect(await subject.count(fleet, hosts('old'))).toEqual(subject.filled);
    await runTimers(fleet, subject.use, hosts('old'));
    await backUp();
    const complete = { state: 'complete', bytes: expect.any(Number) };
    const listed = await backups();
    first = listed[0]?.id ?? '';
    expect(listed).toMatchObject([complete, { ...complete, id: expect.stringMatching(/-timer$/) }]);
    await subject.change(fleet, hosts('old'));
    expect(await subject.count(fleet, hosts('old'))).not.toEqual(subject.filled);
    await backUp();
    expect(await backups()).toMatchObject([complete, { ...complete, id: first }]);
  });

  longTest('drills the earlier backup, and leaves no key on the spare host', async () => {
    expect(await outputOf(fleet, 'drill', subject.use, '--from', first, '--on', 'spare', '-y')).toMatch(
      subject.drilled,
    );
    expect(await out(fleet.host('spare'), 'find', '/usr/local/lib', '-name', '*.secret')).toBe('');
    expect(await backups()).toMatchObject([{ drilled: null }, { drilled: expect.any(Number) }]);
  });

  longTest('restores it on new hosts, including data that was deleted since', async () => {
    const check = await subject.watchRestore?.(fleet, (await backups()).find(({ id }) => id === first)?.bytes ?? 0);
    await loseHosts(fleet, hosts('old'));
    site = await lab.writeSite([[subject, hosts('new')]], 'keep: 2');
    await outputOf(
      fleet,
      'restore',
      subject.use,
      '--from',
      first,
      '--site',
      site,
      '-y',
      ...(subject.restoreArgs ?? []),
    );
    expect(await subject.count(fleet, hosts('new'))).toEqual(subject.filled);
    await check?.();
  });

  longTest('continues its backups there', async () => {
    await apply(fleet, site);
    expect(await apply(fleet, site)).not.toMatch(CHANGED);
    const before = (await backups()).map(({ id }) => id);
    const output = await backUp();
    if (subject.holdsLaterBackups) expect(output).toContain(`the backup ${before[0]} will not expire`);
    expect((await backups()).filter(({ id }) => !before.includes(id))).toMatchObject([{ state: 'complete' }]);
  });
});
