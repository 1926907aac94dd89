import { createHash } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Declared, Sha256 } from '@rolecall/protocol';
import { kinds } from '@rolecall/resources';
import { Blobs } from '../../content/blobs/blobs.ts';
import { setPackages } from '../../store/content/offline.ts';
import { commit } from '../../store/core/commit.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { withPackages } from './packages.ts';

const source = { file: 'site.ts', line: 1, column: 1 };
const declared = (kind: string, key: string): Declared =>
  ({ kind, key, params: kind === 'package' ? { name: key } : { path: key }, source }) as unknown as Declared;

test('adds the imported repository before the first package, only for its own site', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'packages-'));
  const database = await openSqlite(':memory:');
  const blobs = new Blobs(database, dir);
  const content = Buffer.from('a repository');
  const sha256 = createHash('sha256').update(content).digest('hex') as Sha256;
  const resources = [declared('directory', '/srv'), declared('package', 'jq'), declared('package', 'redis')];
  const kindsWith = async (site: string) =>
    (await withPackages({ database, blobs }, site, resources)).map(({ kind }) => kind);
  await commit(database, setPackages('shop', sha256));
  expect(await kindsWith('shop')).toEqual(['directory', 'package', 'package']);
  await blobs.put(content);
  expect(await kindsWith('shop')).toEqual(['directory', 'artifact', 'aptRepository', 'package', 'package']);
  expect(await kindsWith('other')).toEqual(['directory', 'package', 'package']);
  expect(await withPackages({ database, blobs }, 'shop', resources.slice(0, 1))).toEqual(resources.slice(0, 1));
  const [, artifact, repository] = await withPackages({ database, blobs }, 'shop', resources);
  expect(kinds.artifact.params.parse(artifact?.params)).toMatchObject({ sha256, version: sha256.slice(0, 12) });
  expect(kinds.aptRepository.params.parse(repository?.params)).toMatchObject({ trusted: true });
  await database.close();
  rmSync(dir, { recursive: true });
});

test('trusts a repository without a key only if it is local', () => {
  const given = { name: 'a', uris: ['https://a.example/'], suites: ['./'], trusted: true };
  expect(kinds.aptRepository.params.safeParse(given).error?.issues[0]?.message).toBe(
    '`trusted` is only allowed for `file:` repositories',
  );
});
