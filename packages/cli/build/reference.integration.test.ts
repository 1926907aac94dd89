import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { commands } from '../src/commands.ts';
import { API_COMMENTS, apiComments } from './reference/api-comments.ts';
import { manPage } from './reference/man-page.ts';
import { MAN_PAGE, referencePages } from './reference.ts';

const REFERENCE_DIR = join(import.meta.dirname, '../../../docs/reference');

test('the reference pages are up to date (regenerate with npm run generate)', async () => {
  const pages = await referencePages();
  for (const [path, text] of pages)
    expect([path, readFileSync(join(REFERENCE_DIR, path), 'utf8')]).toEqual([path, text]);
  const found = readdirSync(REFERENCE_DIR, { recursive: true, encoding: 'utf8' }).filter((path) =>
    path.endsWith('.md'),
  );
  expect(found.sort()).toEqual([...pages.keys()].sort());
});

test('the descriptions of the OpenAPI document are up to date (regenerate with npm run generate)', async () => {
  expect(readFileSync(API_COMMENTS, 'utf8')).toBe(await apiComments());
});

test('the man page is up to date and renders without warnings', async () => {
  expect(readFileSync(MAN_PAGE, 'utf8')).toBe(await manPage());
  const { stdout, stderr, error } = renderManPage(MAN_PAGE);
  expect([error, stderr]).toEqual([undefined, '']);
  for (const { name } of commands) expect(stdout).toMatch(new RegExp(`^ +${name}\\b`, 'm'));
  expect(stdout).toContain('--limit <expression>');
});

/** Renders a man page with `man`, falling back to `groff` if `man` is not installed. */
function renderManPage(page: string) {
  const env = { ...process.env, MANWIDTH: '100', LC_ALL: 'C.UTF-8', MANPAGER: 'cat', MAN_KEEP_FORMATTING: undefined };
  const options = { encoding: 'utf8', env } as const;
  const manResult = spawnSync('man', ['--warnings', '-l', page], options);
  return manResult.error === undefined
    ? manResult
    : spawnSync('groff', ['-man', '-Tutf8', '-ww', '-P-cbou', page], options);
}
