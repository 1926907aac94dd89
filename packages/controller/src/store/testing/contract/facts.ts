import type { Facts } from '@rolecall/protocol';
import { defineWrite } from '../../core/write.ts';
import { detailsHashOf, detailsOf, putDetails } from '../../facts/details.ts';
import { factGroupOn } from '../../facts/fact-groups.ts';
import {
  changesByHost,
  changesOf,
  differencesOn,
  dropOldChanges,
  firstReportedAt,
  historyCompleteSince,
  lastBatches,
} from '../../facts/fact-history.ts';
import { hostsInRange, hostsWithValue, scalarsAt } from '../../facts/fact-index.ts';
import { BOUNDS, trimHostHistory } from '../../facts/fact-retention.ts';
import { factsAt, factsHashOf, factsOf, putFacts, sharedFactsOf } from '../../facts/facts.ts';
import { packagesHashOf, packagesOf, putPackages, versionsOf, versionsOn } from '../../facts/packages.ts';
import { ALL_TIME, a, b, database, h1, h2, h3, ODD_TEXT, write } from './fixture.ts';

export function factsContract(): void {
  const facts = (count: number) => ({ hostname: ODD_TEXT, cpu: { count } }) as unknown as Facts;

  test('shares parsed facts until they change, even under the same hash', async () => {
    await write(putFacts(a, h1, facts(1)));
    expect(await sharedFactsOf(database, a)).toBe(await sharedFactsOf(database, a));
    await write(putFacts(a, h1, facts(2)));
    expect(await sharedFactsOf(database, a)).toEqual(facts(2));
    expect(await sharedFactsOf(database, b)).toBeUndefined();
  });

  test('indexes facts and records their changes', async () => {
    await write(putFacts(a, h1, facts(1)), putFacts(b, h1, facts(1)), putFacts(a, h2, facts(2.5)));
    expect(await factsOf(database, a)).toEqual({ hash: h2, at: await factsAt(database, a), facts: facts(2.5) });
    expect(await factsHashOf(database, b)).toEqual(h1);
    expect(await scalarsAt(database, [a], 'hostname')).toEqual(new Map([[a, ODD_TEXT]]));
    expect(await factGroupOn(database, [a], 'hostname')).toEqual(new Map([[a, { hostname: ODD_TEXT }]]));
    expect(await hostsWithValue(database, 'cpu.count', '1', 1)).toEqual(new Set([b]));
    expect(await hostsInRange(database, 'cpu.count', '>', 1.5)).toEqual(new Set([a]));
    const change = { path: 'cpu.count', before: 1, after: 2.5 };
    expect(await changesOf(database, a, { ...ALL_TIME, path: 'cpu', most: 1 })).toMatchObject([
      { ...change, together: (await lastBatches(database, [a], 0.5)).get(a) },
    ]);
    expect(await differencesOn(database, a, ALL_TIME, 9)).toMatchObject([{ count: 1, changes: [change] }]);
    expect(await firstReportedAt(database, a, 'cpu')).toBeGreaterThan(0);
    await write(defineWrite(trimHostHistory)(a, 1e6), dropOldChanges({ ...BOUNDS, maxBytes: 0 }));
    expect(await changesByHost(database, [a, b], { after: 0 })).toEqual(new Map());
    expect(await historyCompleteSince(database, b)).toBeGreaterThan(0);
  });

  test('stores details and packages', async () => {
    const details = { local: { note: ODD_TEXT } };
    await write(
      putDetails(a, h1, details),
      putPackages(a, h1, { curl: '1' }),
      putPackages(b, h3, {}),
      putPackages(a, h2, { curl: '2' }),
    );
    expect([await detailsOf(database, a), await detailsHashOf(database, a)]).toEqual([details, h1]);
    expect([await packagesOf(database, a), await packagesOf(database, b), await packagesHashOf(database, a)]).toEqual([
      { curl: '2' },
      {},
      h2,
    ]);
    expect(await versionsOf(database, 'curl')).toEqual(new Map([[a, '2']]));
    expect(Object.fromEntries(await versionsOn(database, [a, b], 'curl'))).toEqual({ a: '2', b: null });
  });
}
