import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { linkFile } from './link-file.ts';

let directory: string;
let source: string;
let target: string;
beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), 'link-file-'));
  source = join(directory, 'source');
  target = join(directory, 'target');
  writeFileSync(source, 'first');
  await linkFile(source, target);
});
afterEach(() => rmSync(directory, { recursive: true }));

const contents = () =>
  Object.fromEntries(readdirSync(directory).map((name) => [name, readFileSync(join(directory, name), 'utf8')]));

test('names a source that cannot be linked', async () => {
  await expect(linkFile(directory, `${target}-2`)).rejects.toThrow(`cannot back up ${directory}`);
});

test('the target is kept if the source has been deleted', async () => {
  rmSync(source);
  await linkFile(source, target);
  expect(contents()).toEqual({ target: 'first' });
});

test('the target is kept if the source is deleted right after link() returns', () => {
  const script = `
    import fs from 'node:fs/promises';
    import { syncBuiltinESMExports } from 'node:module';
    const { link } = fs;
    fs.link = (from, to) => link(from, to).finally(() => fs.rm(from, { force: true }));
    syncBuiltinESMExports();
    const { linkFile } = await import(process.argv[1]);
    await linkFile('source', 'target');
  `;
  execFileSync(process.execPath, ['--input-type=module', '-e', script, join(import.meta.dirname, 'link-file.ts')], {
    cwd: directory,
  });
  expect(contents()).toEqual({ target: 'first' });
});
