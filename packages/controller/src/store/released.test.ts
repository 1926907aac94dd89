import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { RunEvent } from '@rolecall/protocol';
import { Audit } from '../audit/audit.ts';
import { driftOf } from '../drift/drift.ts';
import { appliedOf } from './applied.ts';
import { appliedStates } from './applied-state.ts';
import { Database } from './database.ts';
import { factsOf } from './facts.ts';
import { listHosts } from './hosts.ts';
import { operatorNamed } from './operators.ts';
import { clusterRecord } from './records.ts';
import { createdOf, eventsOf, listRuns } from './runs.ts';
import { currentSecrets } from './secrets.ts';
import { openTokens } from './tokens.ts';

/** Written by release 0.1.0: four hosts, a plan and its apply. */
const RELEASED = readFileSync(new URL('./fixtures/0.1.0.sql', import.meta.url), 'utf8');

test('a store that release 0.1.0 wrote opens whole', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'rolecall-released-'));
  const file = join(folder, 'store.db');
  const before = new DatabaseSync(file);
  before.exec(RELEASED);
  before.close();
  const database = new Database(file);
  try {
    const written = [...RELEASED.matchAll(/^INSERT INTO "(\w+)"/gm)].map(([, table = '']) => table);
    for (const [table, rows] of Map.groupBy(written, (one) => one)) {
      const count = database.get<{ n: number }>(`SELECT count(*) AS n FROM "${table}"`)?.n ?? 0;
      expect({ table, isWhole: count >= rows.length }).toEqual({ table, isWhole: true });
    }
    expect(listHosts(database).map(({ name }) => name)).toEqual(['a', 'b', 'c', 'd']);
    expect(listRuns(database, 9).map(({ mode, outcome }) => [mode, outcome])).toEqual([
      ['apply', 'changed'],
      ['plan', 'changed'],
    ]);
    for (const { run } of listRuns(database, 9))
      for (const { body } of eventsOf(database, run)) expect(RunEvent.safeParse(body).error).toBeUndefined();
    expect(appliedOf(database, 'fleet').size).toBe(6);
    const [apply] = listRuns(database, 1);
    const version = { sourceRun: apply?.run, bundle: apply && createdOf(database, apply.run)?.bundle, mismatch: 0 };
    expect(appliedStates(database, 'fleet')).toEqual(Array(6).fill(expect.objectContaining(version)));
    expect(await driftOf(database)).toMatchObject([{ site: 'fleet', checked: null, unknown: [], drifted: [] }]);
    expect(clusterRecord(database, 'fleet', 'store')).toMatchObject({ formed: true });
    expect(factsOf(database, 'a' as never)?.facts).toMatchObject({ hostname: 'a' });
    expect(currentSecrets(database).map(({ name }) => name)).toEqual(['store/password']);
    expect(operatorNamed(database, 'ops')).toMatchObject({ access: 'operate', revoked: null });
    expect(openTokens(database, 0)).toMatchObject([{ labels: { tier: 'web' }, usesLeft: 3 }]);
    expect(await new Audit(database).verify()).toMatchObject({ rows: 2, broken: null });
  } finally {
    database.close();
    rmSync(folder, { recursive: true });
  }
});
