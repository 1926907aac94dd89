import { globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const ROOT = join(import.meta.dirname, '../..');

/** Ubuntu installs GNU's programs with a prefix. `sync --data` is no substitute, because it may skip owners and modes. */
const PREFER_GNU_SYNC = 'if command -v gnusync >/dev/null; then sync() { gnusync "$@"; }; fi';
const SYNC_FILE = /(?<![\w-])sync +(-- +)?["$/.]/;
/** These forms start the program directly, so a shell function cannot replace it. */
const DIRECT_SYNC_FILE = /[[(]'sync', (["`]|'\/|\w)|\b(exec|xargs|command) sync\b/;
const OWNER_WITHOUT_GROUP = /\bchown\b[^;&|\n]*[\w}]:["'` ]/;

const sources = new Map(
  globSync('{packages,roles}/*/src/**/*.{sh,pl,ts}', { cwd: ROOT })
    .filter((file) => !/\.test\.ts$|\/generated\//.test(file))
    .map((file) => [file, readFileSync(join(ROOT, file), 'utf8').replace(/^\s*(#|\/?\*|\/\/).*/gm, '')]),
);

const filesMatching = (pattern: RegExp): readonly string[] =>
  [...sources].filter(([, text]) => pattern.test(text)).map(([file]) => file);

test.each([
  ['mv a b && sync "$dir"', SYNC_FILE],
  ["run(['sync', path])", DIRECT_SYNC_FILE],
  ['chown -R mysql: "$data"', OWNER_WITHOUT_GROUP],
  ['chown -h "$1:" "$file"', OWNER_WITHOUT_GROUP],
])('recognises %s', (code, pattern) => {
  expect(code).toMatch(pattern);
});

test('chown names the group, because uutils ignores a trailing colon', () => {
  expect(filesMatching(OWNER_WITHOUT_GROUP)).toEqual([]);
});

test("scripts that sync a file prefer GNU's sync, because uutils ignores write errors", () => {
  const scripts = filesMatching(SYNC_FILE).filter((file) => file.endsWith('.sh'));
  const prefersGnu = (file: string) => sources.get(file)?.includes(PREFER_GNU_SYNC);
  expect(scripts.length).toBeGreaterThan(20);
  expect(scripts.filter((file) => !prefersGnu(file) && !prefersGnu(join(dirname(file), 'common.sh')))).toEqual([]);
  expect(filesMatching(DIRECT_SYNC_FILE)).toEqual([]);
});
