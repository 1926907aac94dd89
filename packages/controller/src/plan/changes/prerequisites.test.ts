import { openSqlite } from '../../store/sqlite/engine.ts';
import { withoutProvided } from './prerequisites.ts';

test.each([
  [['directory', 'file'], []],
  [['file', 'directory'], ['missing_prerequisite']],
  [['cron', 'file'], ['missing_prerequisite']],
])('roles with a %j warn about a missing directory: %j', async (kinds, codes) => {
  const database = await openSqlite(':memory:');
  const catalogOf = (hash: string) => {
    const resources = [
      { kind: hash.replace(/0+$/, ''), key: '/srv', params: {}, source: { file: 's.ts', line: 1, column: 1 } },
    ];
    return JSON.stringify({
      schema: 'rolecall/catalog/1',
      instance: 'a@h',
      formerly: [],
      undo: null,
      secrets: [],
      resources,
    });
  };
  const blobs = { get: async (hash: string) => Buffer.from(catalogOf(hash)) };
  const instances = kinds.map((kind) => ({
    instance: `${kind}@h`,
    host: 'h',
    job: null,
    catalog: kind.padEnd(64, '0'),
  }));
  const warnings = await withoutProvided(
    { database, blobs } as never,
    { site: { name: 's' }, instances } as never,
    instances[kinds.indexOf('file')] as never,
    [{ code: 'missing_prerequisite' }] as never,
  ).finally(() => database.close());
  expect(warnings.map(({ code }) => code)).toEqual(codes);
});
