import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { checksum } from '../cache.ts';
import { goBuild } from './go.ts';
import { projectWith } from './maven.ts';
import { pack } from './pack.ts';
import { differences, readPins, writePins } from './pins.ts';

const sum = fc.stringMatching(/^[0-9a-f]{64}$/);
const pins = fc
  .dictionary(fc.stringMatching(/^[a-z][a-z0-9.-]{0,20}\.jar$/), sum)
  .map((all) => new Map(Object.entries(all)));

describe('pinned checksums', () => {
  test('round-trip through writePins and readPins', async () => {
    await fc.assert(fc.property(pins, (all) => expect([...readPins(writePins(all))].sort()).toEqual([...all].sort())));
  });

  test('report extra, missing and changed files, and nothing for identical lists', async () => {
    await fc.assert(
      fc.property(pins, sum, (all, other) => {
        expect(differences(all, all)).toEqual([]);
        const more = new Map([...all, ['more.jar.new', other]]);
        expect(differences(all, more)).toEqual(['more.jar.new is not pinned']);
        expect(differences(more, all)).toEqual(['more.jar.new is missing']);
      }),
    );
    expect(differences(new Map([['a.jar', '1']]), new Map([['a.jar', '2']]))).toEqual(['a.jar has the checksum 2']);
  });
});

test('an archive is byte-identical regardless of file order, times and modes', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'rolecall-pack-'));
  try {
    const sums: string[] = [];
    for (const names of [
      ['b', 'a', 'c'],
      ['c', 'b', 'a'],
    ]) {
      const tree = join(folder, names.join(''));
      mkdirSync(tree);
      for (const [index, name] of names.entries()) {
        writeFileSync(join(tree, name), name, { mode: index === 0 ? 0o600 : 0o664 });
        utimesSync(join(tree, name), index, index);
      }
      await pack(tree, `${tree}.tar.gz`);
      sums.push(await checksum(`${tree}.tar.gz`));
    }
    expect(sums[1]).toBe(sums[0]);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});

test('a Go build includes no details of the build machine', () => {
  const argv = goBuild('/build', '/build/out', 'example.org/server', { variables: { 'main.Version': '1.2' } });
  expect(argv).toEqual(expect.arrayContaining(['-mod=readonly', '-trimpath', '-buildvcs=false']));
  expect(argv).toContain('-s -w -X main.Version=1.2');
  expect(argv.at(-1)).toBe('example.org/server');
});

test('a Go build passes -tags only if the recipe has tags', () => {
  const build = (recipe: { readonly tags?: readonly string[] }) =>
    goBuild('/build', '/build/out', 'example.org', recipe);
  expect(build({ tags: ['small', 'fast'] }).join(' ')).toContain(' -tags small,fast ');
  expect(build({})).not.toContain('-tags');
});

test('a Maven project declares its dependency and no repository', () => {
  const project = projectWith('org.example:server:1.2');
  expect(project).toContain('<groupId>org.example</groupId><artifactId>server</artifactId><version>1.2</version>');
  expect(project).not.toMatch(/repositor|http/);
});
