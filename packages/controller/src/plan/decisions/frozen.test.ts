import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { InstanceId, JsonObject, RunId, Sha256 } from '@rolecall/protocol';
import { appliedChanges } from '../../run/drive/applied-changes.ts';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { rejectFrozenChanges } from './frozen.ts';

const id = (name: string) => name as InstanceId;
const created = { site: 'wire', run: 'r-1' as RunId, intent: { is: 'apply' } } as never;

let dir: string;
let database: Database;
beforeEach(async () => {
  dir = mkdtempSync(join(tmpdir(), 'rolecall-frozen-'));
  database = await openSqlite(join(dir, 'store.db'));
});
afterEach(async () => {
  await database.close();
  rmSync(dir, { recursive: true });
});

const started = async (instance: string, frozen: JsonObject | null, formerly: readonly string[] = []) => {
  const changes = await appliedChanges(
    database,
    { created },
    { instance: id(instance), after: [], becomes: 'a'.repeat(64) as Sha256, formerly: formerly.map(id) },
    { frozen },
  );
  await commit(database, ...changes);
};
const check = async (desired: JsonObject | null, ...names: readonly string[]) =>
  rejectFrozenChanges(database, { site: 'wire', names: names.map(id), at: null }, desired);

describe('frozen settings', () => {
  test('can have any value before the first start', async () => {
    await expect(check({ clusterName: 'wire' }, 'cassandra@db-1')).resolves.toBeUndefined();
  });

  test('cannot change afterwards, and the error shows both values', async () => {
    await started('cassandra@db-1', { clusterName: 'wire', rack: 'a' });
    await expect(check({ clusterName: 'wire', rack: 'a' }, 'cassandra@db-1')).resolves.toBeUndefined();
    await expect(check({ clusterName: 'wire', rack: 'b' }, 'cassandra@db-1')).rejects.toThrow(
      'cannot change rack of cassandra@db-1 from "a" to "b" after its first start',
    );
  });

  test('are compared ignoring key order but not array order', async () => {
    await started('cassandra@db-1', { seeds: { a: 1, b: [1, 2] } });
    await expect(check({ seeds: { b: [1, 2], a: 1 } }, 'cassandra@db-1')).resolves.toBeUndefined();
    await expect(check({ seeds: { a: 1, b: [2, 1] } }, 'cassandra@db-1')).rejects.toThrow('seeds');
  });

  test('keep their first recorded value, although a role may add new ones', async () => {
    await started('cassandra@db-1', { rack: 'a' });
    await started('cassandra@db-1', { rack: 'b', tokens: 16 });
    await started('cassandra@db-1', null);
    await expect(check({ rack: 'b' }, 'cassandra@db-1')).rejects.toThrow('"a"');
    await expect(check({ rack: 'a', tokens: 8 }, 'cassandra@db-1')).rejects.toThrow('tokens');
  });

  test('follow an instance that is renamed', async () => {
    await started('cassandra@db-1', { rack: 'a' });
    await expect(check({ rack: 'b' }, 'store@db-1', 'cassandra@db-1')).rejects.toThrow('"a"');
    await started('store@db-1', { rack: 'a' }, ['cassandra@db-1']);
    await expect(check({ rack: 'b' }, 'store@db-1')).rejects.toThrow('"a"');
    await expect(check({ rack: 'b' }, 'cassandra@db-1')).resolves.toBeUndefined();
  });
});
