import { randomBytes } from 'node:crypto';
import type { Sha256 } from '@rolecall/protocol';
import { Database } from './database.ts';
import { dropUnusedBases } from './deltas.ts';
import { openEvaluations } from './evaluations.ts';
import { storeSize } from './pruning.ts';

test('the cache stays within its size limit by evicting the oldest entries', async () => {
  const database = new Database(':memory:');
  const used = () => storeSize(database).bytes - storeSize(database).freeBytes;
  const empty = used();
  const answers = Array.from({ length: 300 }, () => randomBytes(3_000).toString('base64'));
  const cache = openEvaluations(database, 100_000);
  for (const [i, answer] of answers.entries()) cache.keep(`${i}` as Sha256, 'resources web', answer);
  await database.together(() => {});
  dropUnusedBases(1_000).applyTo(database);

  const reopened = openEvaluations(database);
  expect([reopened.find('0' as Sha256), reopened.find('299' as Sha256)]).toEqual([undefined, answers[299]]);
  expect(used() - empty).toBeLessThan(200_000);
  database.close();
});
