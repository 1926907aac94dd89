import { updateReport } from './report.ts';

test("a host's report names the catalog entries that it cannot read", async () => {
  const written: string[] = [];
  await updateReport({
    settings: { repository: {}, home: '/ledger' },
    clock: { date: () => new Date() },
    storage: { location: '/mnt', list: async () => ['damaged.json'], read: async () => '{' },
    files: { read: async () => undefined, write: async (_: string, text: string) => written.push(text) },
  } as never);
  expect(JSON.parse(written.join(''))).toMatchObject({ parts: [], unreadable: ['catalog/damaged.json'] });
});
