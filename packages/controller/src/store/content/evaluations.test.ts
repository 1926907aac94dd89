import { randomBytes } from 'node:crypto';
import type { Sha256 } from '@rolecall/protocol';
import { commit } from '../core/commit.ts';
import { storeSize } from '../retention/pruning.ts';
import { openSqlite } from '../sqlite/engine.ts';
import { dropUnusedBases } from './deltas.ts';
import { openEvaluations } from './evaluations.ts';

test('the cache stays within its size limit by evicting the oldest entries', async () => {
  const database = await openSqlite(':memory:');
  const used = async () => (await storeSize(database)).bytes - (await storeSize(database)).freeBytes;
  const empty = await used();
  const answers = Array.from({ length: 300 }, () => randomBytes(3_000).toString('base64'));
  const cache = openEvaluations(database, 100_000);
  for (const [i, answer] of answers.entries()) cache.keep(`${i}` as Sha256, 'resources web', answer);
  await database.writes.flush();
  await commit(database, dropUnusedBases(1_000));

  const reopened = openEvaluations(database);
  expect([await reopened.find('0' as Sha256), await reopened.find('299' as Sha256)]).toEqual([undefined, answers[299]]);
  expect((await used()) - empty).toBeLessThan(200_000);
  await database.close();
});
