import type { Facts, HostId, HostName, Input, Sha256 } from '@rolecall/protocol';
import { selectHosts } from '../query/select.ts';
import { commit } from '../store/core/commit.ts';
import { putDetails } from '../store/facts/details.ts';
import { putFacts } from '../store/facts/facts.ts';
import { enrolHost } from '../store/hosts/hosts.ts';
import { openSqlite } from '../store/sqlite/engine.ts';
import { queryWarningsHeader } from './query-warnings.ts';

test.each([
  [{ limit: 'updates.security > 0' }, {}, true],
  [{ where: '*', select: ['updates.security'] }, {}, true],
  [{ where: 'updates.security > 0' }, { unknown: true }, false],
  [{ where: 'updates.count > 0' }, {}, false],
])('%j with the row %j warns about unclassified updates: %s', async (input, row, isWarned) => {
  const header = await queryWarningsHeader(input, () => [{ host: 'a', values: {}, ...row }]);
  expect(header).toEqual(isWarned ? expect.stringContaining('without advisories') : undefined);
});

test.each([
  ['rocky', {}, true],
  ['rocky', { unclassified: 1 }, true],
  ['rocky', { unclassified: 0 }, false],
  ['debian', {}, false],
])('an update on %s with %j may be an uncounted security update: %s', async (id, counted, isWarned) => {
  const [database, host, hash] = [await openSqlite(':memory:'), 'a' as HostName, 'a' as Sha256];
  await commit(database, enrolHost(host, {}, { id: 'a' as HostId, serial: 'a', notAfter: 7, sealingKey: '' }));
  await commit(database, putFacts(host, hash, { os: { id } } as Facts));
  await commit(
    database,
    putDetails(host, hash, {
      updates: { lists: new Date().toISOString().slice(0, 10), count: 1, security: 0, packages: [], ...counted },
    }),
  );
  const header = await queryWarningsHeader({ where: 'updates.security > 0' }, async (_, input) =>
    (await selectHosts(database, () => true, (input as Input<'query'>).where)).map(() => ({ host, values: {} })),
  );
  await database.close();
  expect(header).toEqual(isWarned ? expect.stringContaining('without advisories') : undefined);
});
