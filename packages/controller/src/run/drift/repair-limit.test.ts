import { openSqlite } from '../../store/sqlite/engine.ts';
import { countRepair } from './repair-limit.ts';

test('allows three repairs of each host in any hour', async () => {
  const database = await openSqlite(':memory:');
  try {
    const allowed: boolean[] = [];
    for (const minute of [0, 10, 20, 30, 60, 61]) allowed.push(await countRepair(database, 'a', minute * 60_000));
    expect(allowed).toEqual([true, true, true, false, true, false]);
    expect(await countRepair(database, 'b', 61 * 60_000)).toBe(true);
  } finally {
    await database.close();
  }
});
