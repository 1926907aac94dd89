import { existsSync, readdirSync } from 'node:fs';
import { build } from 'esbuild';
import { type KnownKind, kinds } from './kinds.ts';
import { providers } from './providers.ts';

const here = new URL('./', import.meta.url);
const directories = readdirSync(here, { withFileTypes: true })
  .filter((entry) => entry.isDirectory() && existsSync(new URL(`${entry.name}/resource.ts`, here)))
  .map((entry) => entry.name)
  .sort();

test('every directory with a declaration is a listed kind and has a provider', () => {
  expect(Object.keys(kinds).sort()).toEqual(directories);
  expect(Object.keys(providers).sort()).toEqual(directories);
  expect(Object.entries(kinds).filter(([name, { kind }]) => name !== kind)).toEqual([]);
});

test.each(directories)('%s has at least three cases with descriptive names', (name) => {
  const cases = readdirSync(new URL(`${name}/cases/`, here));
  expect(cases.length).toBeGreaterThanOrEqual(3);
  expect(cases.filter((name) => !/^[a-z0-9]+(-[a-z0-9]+)+\.json$/.test(name))).toEqual([]);
});

test.each(directories)('%s agrees with its provider on holdsData and pairs capture with restore', (name) => {
  const { holdsData, capture, restore, action } = providers[name as KnownKind];
  expect(holdsData ?? false).toBe(kinds[name as KnownKind].holdsData);
  expect(restore === undefined).toBe(capture === undefined);
  if (action !== 'run') expect(capture).toBeDefined();
});

test('no kind has a parameter that collides with a common option', () => {
  expect(Object.values(kinds).filter(({ params }) => 'remove' in params.shape)).toEqual([]);
});

/** Returns the files included in a bundle of `file`, relative to the package. */
async function bundled(file: string): Promise<readonly string[]> {
  const { metafile } = await build({
    entryPoints: [new URL(file, here).pathname],
    bundle: true,
    write: false,
    metafile: true,
    platform: 'node',
    format: 'esm',
  });
  return Object.keys(metafile.inputs);
}

test.each(['providers.ts', 'path-conflicts.ts', 'contract/compare.ts', 'contract/error.ts'])(
  '%s does not pull the schema library into the agent',
  async (file) => {
    const files = await bundled(file);
    expect(files.length).toBeGreaterThan(0);
    expect(files.filter((path) => /node_modules\/zod\/|resource\.ts$|schema\.ts$/.test(path))).toEqual([]);
  },
);
