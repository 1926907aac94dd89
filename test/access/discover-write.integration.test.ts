import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Client, connect } from '../../packages/cli/src/client/client.ts';
import type { GeneratedSite } from '../../packages/cli/src/discover/generate.ts';
import { newSiteName, writeSite } from '../../packages/cli/src/discover/write-site.ts';
import { Environments, STAGING } from './environments.ts';

let fleet: Environments;
let directory: string;
let limited: Client;

const clientFor = (token = fleet.controller.operator): Client =>
  connect({ by: 'https', url: new URL(fleet.controller.url), ca: fleet.controller.ca, token });

const siteWith = (...secrets: readonly string[]): GeneratedSite => ({
  files: new Map([['roles/found.ts', '']]),
  secrets: new Map(secrets.map((name) => [name, 'a long value'])),
  skipped: new Set(),
  suggestions: new Set(),
});

beforeAll(async () => {
  fleet = await Environments.open();
  limited = clientFor(await fleet.token('ann', { access: 'operate', where: STAGING }));
});
afterAll(() => fleet?.close());
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'found-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

test('a write that fails halfway leaves no files or secrets, and can be repeated', async () => {
  await expect(writeSite(clientFor(), directory, siteWith('found/a', 'not a name'))).rejects.toThrow();
  expect(readdirSync(directory)).toEqual([]);
  expect(await fleet.call('secrets.list', {})).toEqual([]);
  await writeSite(clientFor(), directory, siteWith('found/a'));
  expect(readdirSync(directory)).toEqual(['package.json', 'roles']);
  expect(await fleet.call('secrets.list', {})).toMatchObject([{ name: 'found/a' }]);
});

test('an operator who may not store secrets gets no files', async () => {
  await expect(writeSite(limited, directory, siteWith('found/b'))).rejects.toMatchObject({ code: 'not_allowed' });
  expect(readdirSync(directory)).toEqual([]);
});

test("refuses the name of a site whose hosts are outside the operator's scope", async () => {
  await fleet.apply(await fleet.upload('production'));
  await expect(newSiteName(limited, join(directory, 'production'))).rejects.toThrow('already applied');
  expect(await newSiteName(limited, join(directory, 'other'))).toBe('other');
});
