import { randomBytes } from 'node:crypto';
import type { PackRow, Sha256 } from '@rolecall/protocol';
import { noteApplied } from '../../applied/applied.ts';
import {
  addArtifact,
  artifactOf,
  artifactsOfVersion,
  bytesTaken,
  isArtifact,
  isIncompleteBackup,
  listArtifacts,
  listUploads,
  noteUpload,
  operatorArtifactSizes,
  recordCatalogArtifacts,
  removeArtifact,
  removeUpload,
  renounceVersion,
  unusedArtifacts,
  uploadOf,
  versionStored,
} from '../../content/artifacts.ts';
import {
  blobHashesAfter,
  blobRow,
  blobRowSize,
  dropBlobRow,
  dropGrants,
  grantBlobs,
  isBlobGranted,
  isGrantedOrNamed,
  markBlobUnused,
  putBlobRow,
  requiredFiles,
  unmarkBlob,
  unusedSince,
} from '../../content/blobs.ts';
import { dropUnusedBases } from '../../content/deltas.ts';
import { recordDrill } from '../../content/drills.ts';
import { dropEvaluations, openEvaluations } from '../../content/evaluations.ts';
import { importedAgent, packagesOf, setImportedAgent, setPackages } from '../../content/offline.ts';
import {
  addPack,
  findPack,
  listPacks,
  nextListAt,
  packMadeFrom,
  recordPackList,
  setPackState,
} from '../../content/packs.ts';
import { recordWrite } from '../../instances/partial-writes.ts';
import { dropDrills, releasePages, storeSize, vacuum } from '../../retention/pruning.ts';
import { artifactVersions, stateTables, textsOf } from '../../retention/references.ts';
import { raiseRollbackLimit, retentionOf, rollbackLimitOf, setRetention } from '../../retention/retention.ts';
import { setDesired } from '../../versions/site-versions.ts';
import {
  a,
  b,
  created,
  database,
  finished,
  h1,
  h2,
  h3,
  NEVER,
  ODD_TEXT,
  r1,
  r2,
  r3,
  site,
  textOf,
  use,
  webA,
  write,
} from './fixture.ts';

export function contentContract(): void {
  const artifact = { sha256: h1, name: 'app', version: '1', size: 5e9, added: 1, operator: 'ann' };

  test('stores similar blobs against one base, and collects them', async () => {
    const text = randomBytes(2_000).toString('hex');
    const put = (hash: Sha256) => putBlobRow(hash, 'web', Buffer.from(text + hash));
    await write(put(h1), put(h1));
    await write(
      put(h1),
      put(h2),
      markBlobUnused(h1, 5),
      markBlobUnused(h1, 6),
      markBlobUnused(h2, 5),
      unmarkBlob(h2),
      grantBlobs(a, [h1, h1]),
    );
    await database.run('INSERT INTO small_blob VALUES (?, ?)', h3, Buffer.from('old'));
    expect([await blobRow(database, h2), await blobRow(database, h3)].map(textOf)).toEqual([text + h2, 'old']);
    expect([
      await blobRowSize(database, h2),
      await blobRowSize(database, h3),
      await unusedSince(database, h1),
      await unusedSince(database, h2),
    ]).toEqual([4_064, 3, 5, undefined]);
    expect(await blobHashesAfter(database, '', 2)).toEqual([h1, h2]);
    expect(
      await Promise.all([
        isBlobGranted(database, a, h1),
        isBlobGranted(database, b, h1),
        isGrantedOrNamed(database, h1),
        isGrantedOrNamed(database, h2),
      ]),
    ).toEqual([true, false, true, false]);
    expect(await write(dropGrants(0.5, 9), dropGrants(NEVER, 9), dropUnusedBases(9))).toEqual([0, 1, 0]);
    await write(dropBlobRow(h1), dropBlobRow(h2));
    expect(await write(dropUnusedBases(9))).toEqual([1]);
  });

  test('caches evaluations', async () => {
    for (const answer of ['replaced', ODD_TEXT]) {
      openEvaluations(database).keep(h1, 'web', answer);
      await database.writes.flush();
    }
    expect(await openEvaluations(database).find(h1)).toEqual(ODD_TEXT);
    expect(await write(dropEvaluations(0.5, 9), dropEvaluations(NEVER, 9))).toEqual([0, 1]);
  });

  test('lists artifacts with their uses', async () => {
    const upload = { sha256: h3, name: 'next', version: null, size: 1, at: 1, operator: 'ann' };
    const newer = { ...artifact, sha256: h2 };
    await write(
      addArtifact(artifact),
      renounceVersion(newer),
      addArtifact(newer),
      noteUpload(upload),
      recordCatalogArtifacts(h3, [h2, h2]),
      noteApplied({ site, instance: webA, catalog: h3, after: [], run: r1 }),
      recordDrill({ site, use, backup: h1, run: r1, at: 1, found: ODD_TEXT }),
    );
    expect(await listArtifacts(database)).toMatchObject([
      { version: null, uses: 0, drilled: { found: ODD_TEXT } },
      { uses: 1, usedBy: [{ site, instance: webA }], drilled: null },
    ]);
    expect([
      await artifactOf(database, h2),
      await artifactsOfVersion(database, '1'),
      await versionStored(database, 'app', '1'),
    ]).toEqual([newer, [newer], h2]);
    expect([await uploadOf(database, h3), await listUploads(database), await bytesTaken(database)]).toEqual([
      upload,
      [upload],
      1e10 + 1,
    ]);
    expect([await requiredFiles(database), await artifactVersions(database)]).toEqual([[h1, h2, h3], new Set(['1'])]);
    expect(await unusedArtifacts(database, NEVER)).toMatchObject([{ sha256: h1 }]);
    const agent = { bundle: { sha256: h3, size: 1 }, runtimes: [], hostFiles: [] };
    await write(setPackages(site, h1), setImportedAgent(agent));
    expect([
      await packagesOf(database, site),
      await importedAgent(database),
      await unusedArtifacts(database, NEVER),
    ]).toEqual([h1, agent, []]);
    expect(await operatorArtifactSizes(database)).toEqual(new Map([[h2, 5e9]]));
    expect(await write(dropDrills(1.5), removeArtifact(h1), dropDrills(1.5), removeUpload(h3))).toEqual([
      0,
      undefined,
      1,
      1,
    ]);
    expect(await isArtifact(database, h1)).toEqual(false);
  });

  test('an incomplete backup does not displace a complete one', async () => {
    await write(
      created(r3, { intent: { is: 'recipe', ticket: 't2' } }),
      ...[h1, h2, h3].map((sha256, i) =>
        addArtifact({ ...artifact, sha256, version: `t${i}`, added: i, operator: 'host a' }),
      ),
    );
    expect([await isIncompleteBackup(database, h3), await unusedArtifacts(database, 9)]).toMatchObject([
      true,
      [{ sha256: h1 }],
    ]);
    await write(finished(r3));
    expect([await isIncompleteBackup(database, h3), await unusedArtifacts(database, 9)]).toMatchObject([
      false,
      [{ sha256: h1 }, { sha256: h2 }],
    ]);
  });

  test('a pack keeps its state when it is added again', async () => {
    const pack = addPack(h2, { pack: h1, kind: 'x' as PackRow['kind'], package: 'x', version: '1', bytes: 1 });
    await write(pack, setPackState(h1, 'admitted', 'ann'), pack, recordPackList(9e12));
    expect(await findPack(database, h1)).toMatchObject({ state: 'admitted', by: 'ann' });
    expect([await listPacks(database), await packMadeFrom(database, h2), await nextListAt(database)]).toMatchObject([
      [{ pack: h1 }],
      h1,
      9e12 + 1,
    ]);
  });

  test('finds every reference in the state, across pages', async () => {
    const resources = Array.from({ length: 5_100 }, (_, i) => `file:${i}`);
    await write(
      ...resources.map((resource) => recordWrite({ site, instance: webA, resource, done: 0, catalog: null, run: r1 })),
      setDesired(site, { version: 1, run: r3, term: 0, action: 'apply', baselines: [] }),
    );
    const texts = new Set<string>();
    for (const table of await stateTables(database)) for await (const text of textsOf(database, table)) texts.add(text);
    expect([...resources, r1, r2, r3].filter((text) => !texts.has(text))).toEqual([r2]);
  });

  test('stores retention settings and reports its size', async () => {
    expect([await retentionOf(database), await rollbackLimitOf(database, site)]).toEqual([90 * 86_400_000, -1]);
    await write(setRetention(null), raiseRollbackLimit(site, 5), raiseRollbackLimit(site, 3));
    expect([await retentionOf(database), await rollbackLimitOf(database, site)]).toEqual([null, 5]);
    await vacuum(database);
    expect(await write(releasePages(9))).toEqual([0]);
    expect((await storeSize(database)).bytes).toBeGreaterThan(100_000);
  });
}
