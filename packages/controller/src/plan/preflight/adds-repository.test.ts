import { addsRepository } from './adds-repository.ts';

const catalog = (kind: string) =>
  Buffer.from(
    JSON.stringify({
      schema: 'rolecall/catalog/1',
      instance: 'app@a',
      formerly: [],
      undo: null,
      resources: [{ kind, key: 'redis', params: {}, source: { file: 'site.ts', line: 1, column: 1 } }],
      secrets: [],
    }),
  );

test('counts only a repository on the same host', async () => {
  const stored: Readonly<Record<string, Buffer>> = { one: catalog('aptRepository'), two: catalog('file') };
  const blobs = { get: (hash: string) => stored[hash] };
  const instances = [
    { host: 'a', catalog: 'one' },
    { host: 'b', catalog: 'two' },
    { host: 'c', catalog: null },
    { host: 'd', catalog: 'forgotten' },
  ];
  const brings = async (host: string) => addsRepository(blobs as never, instances as never, host as never);
  expect(await Promise.all(['a', 'b', 'c', 'd', 'e'].map(brings))).toEqual([true, false, false, false, false]);
});
