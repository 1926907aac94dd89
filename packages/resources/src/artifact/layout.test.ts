import { spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, renameSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Asker, Host } from '../contract/host.ts';
import { reasonToKeep } from './added-files.ts';
import { changedFilesWarning } from './changed-files.ts';
import { refuseLosingFiles } from './layout.ts';
import { ARTIFACT_RECORD, MAX_RECORDED, recordedEntries } from './record.ts';

const host = {
  async query([program = '', ...args]: readonly string[], as?: Asker) {
    const { status, stdout, stderr } = spawnSync(program, args, {
      encoding: 'utf8',
      cwd: as?.directory,
      input: as?.input,
    });
    return { exitCode: status, signal: null, timedOut: false, stdout, stderr };
  },
} as Host;

const root = mkdtempSync(`${tmpdir()}/layout-`);
afterAll(() => rmSync(root, { recursive: true }));

/** Creates a version with the entry bin/file, and a directory `data` outside it. */
async function unpacked(version: string): Promise<void> {
  for (const directory of ['data', `${version}/bin`]) {
    mkdirSync(`${root}/${directory}`, { recursive: true });
    writeFileSync(`${root}/${directory}/file`, '');
  }
  const record = `${root}/${version}/${ARTIFACT_RECORD}`;
  writeFileSync(record, '');
  // File times are coarse, so wait until they have advanced.
  do {
    await sleep(10);
    writeFileSync(`${root}/clock`, 'x');
  } while (statSync(`${root}/clock`).ctimeMs <= statSync(record).mtimeMs);
}

test('a directory of older files that was moved into a version is not discarded', async () => {
  await unpacked('1');
  renameSync(`${root}/1`, `${root}/2`);
  await expect(refuseLosingFiles(host, `${root}/2`)).resolves.toBeUndefined();

  renameSync(`${root}/data`, `${root}/2/data`);
  await expect(refuseLosingFiles(host, `${root}/2`)).rejects.toThrow(`${root}/2/data was added`);
});

test('a version with a missing entry is unpacked again, unless that would discard an added file', async () => {
  await unpacked('3');
  rmSync(`${root}/3/bin/file`);
  await expect(refuseLosingFiles(host, `${root}/3`, ['bin/file'])).resolves.toBeUndefined();

  writeFileSync(`${root}/3/bin/state.db`, 'rows');
  await expect(refuseLosingFiles(host, `${root}/3`, ['bin/file'])).rejects.toThrow(
    `because bin/file is missing, but ${root}/3/bin/state.db was added`,
  );
});

test('a version with too many entries to list is kept once older files were moved into it', async () => {
  await unpacked('4');
  const version = { name: '4', record: { sha256: '', at: '', entries: Array(MAX_RECORDED).fill('bin/file') } };
  chmodSync(`${root}/4/bin/file`, 0o600);
  expect(await reasonToKeep(host, root, version)).toBeUndefined();

  renameSync(`${root}/data`, `${root}/4/data`);
  expect(await reasonToKeep(host, root, version)).toContain(`${root}/4 was added or changed`);
});

test.each<[string, (path: string) => void]>([
  ['edited', (path) => writeFileSync(path, 'patched')],
  ['deleted', (path) => rmSync(path)],
  ['unprotected', (path) => chmodSync(path, 0o777)],
  ['backdated', (path) => utimesSync(path, 1, 1)],
])('warns about a file beyond the first 1,000 that was %s, unless the role declares it', async (version, change) => {
  mkdirSync(`${root}/${version}`);
  writeFileSync(`${root}/${version}/-last one`, '');
  await unpacked(version);
  const names = [...Array(MAX_RECORDED).fill('bin/file'), '-last one'];
  const record = { sha256: '', at: new Date().toISOString(), ...recordedEntries(names) };
  const warning = (...managed: string[]) => changedFilesWarning(host, { path: root, version, managed }, record);
  writeFileSync(`${root}/${version}/plugin`, '');
  expect(await warning()).toBeUndefined();

  change(`${root}/${version}/-last one`);
  expect(await warning()).toContain('changed or deleted after unpacking: -last one [hint: ');
  expect(await warning(`${root}/current/-last one`)).toBeUndefined();
  const { rest: _, ...truncated } = record;
  expect(await changedFilesWarning(host, { path: root, version }, truncated)).toMatch(
    /may differ from its archive.* move \S+ away\] \[code: artifact_changed\]$/,
  );
});
