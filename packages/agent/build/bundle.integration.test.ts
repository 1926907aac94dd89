import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { buildBundle, bundleCode } from './bundle.ts';
import { packagesIn } from './packages-in.ts';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'bundle-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

const path = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));

function entry(text: string): string {
  const file = join(directory, 'entry.ts');
  writeFileSync(file, text);
  return file;
}

/** The agent's entry point, if it exists, and the modules that pull in libraries. */
const MAINS = [
  '../src/main.ts',
  '../src/facts/index.ts',
  '../src/facts/hardware-main.ts',
  '../src/facts/probes/index.ts',
]
  .map(path)
  .filter((file) => existsSync(file));

test.each(MAINS)('%s is bundled without a schema library, and stays below 1.9 MB', async (main) => {
  const { code, sources } = await bundleCode(main);
  expect(packagesIn(sources)).not.toEqual(expect.arrayContaining([expect.stringMatching(/^(zod|pino|ajv)$/)]));
  expect(code.length).toBeLessThan(1_900_000);
  expect(String(code).slice(0, 40)).toMatch(/^(#!.*\n)?'use strict';/);
});

test('rejects a schema library and names the file that imports it', async () => {
  const main = entry(`import { Facts } from '${path('../../protocol/src/facts.ts')}';\nconsole.log(Facts);\n`);
  await expect(bundleCode(main)).rejects.toThrow(
    /^The agent bundle must not include zod, but packages\/protocol\/src\/\S+ imports it$/,
  );
});

test('reports a bundling error with its location', async () => {
  await expect(bundleCode(entry(`import './nowhere.ts';`))).rejects.toThrow(
    /^Failed to bundle the agent: \S+entry\.ts:1:8: Could not resolve/,
  );
});

test('appends the licenses of bundled packages', async () => {
  const { code } = await bundleCode(path('../src/facts/hardware-main.ts'));
  expect(code.toString()).toMatch(/\/\*\nsysteminformation\n[^*]*MIT License[\s\S]*\*\/\n$/);
});

test('rebuilds the bundle only when a source changes', async () => {
  const main = entry('console.log(1);\n');
  const first = await buildBundle(directory, main);
  expect(await buildBundle(directory, main)).toEqual(first);
  writeFileSync(main, 'console.log(22);\n');
  expect((await buildBundle(directory, main)).sha256).not.toBe(first.sha256);
});

test('embeds shell scripts without their header comments', async () => {
  const { code } = await bundleCode(path('../../resources/src/generated/programs.ts'));
  expect(String(code)).toContain('#!/bin/sh\nset -eu\npattern=');
  expect(String(code)).not.toContain('#!/bin/sh\n#');
});
