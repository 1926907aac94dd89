import type { Input } from '@rolecall/protocol';
import type { Client } from '../client/client.ts';
import { columnsOf } from './columns.ts';
import { type QueryOutputOptions, showStored } from './show-stored.ts';

const FACTS: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  a: { 'mem.total': 2 ** 34, 'cpu.count': 8 },
  b: { 'mem.total': 2 ** 33, 'cpu.count': 8 },
};

const shown = async (select: string, options: Partial<QueryOutputOptions> = {}) => {
  const client = {
    call: async (_: string, { select: paths }: Input<'query'>) =>
      Object.entries(FACTS).map(([host, facts]) => ({
        host,
        values: Object.fromEntries(paths.map((path) => [path, facts[path] ?? null])),
      })),
  } as unknown as Client;
  return (await showStored(client, '*', { columns: columnsOf(select), ...options })).text;
};

test.each<[string, Partial<QueryOutputOptions>, string]>([
  ['mem.total,cores=cpu.count', {}, 'HOST  mem.total  cores\na     16 GiB     8\nb     8 GiB      8\n'],
  ['memory=mem.total', { sort: 'memory' }, 'HOST  memory\nb     8 GiB\na     16 GiB\n'],
  ['memory=mem.total', { csv: true }, 'HOST,memory\r\na,17179869184\r\nb,8589934592\r\n'],
  ['package.none', { csv: true }, 'HOST,package.none\r\na,\r\nb,\r\n'],
  ['cores=cpu.count', { groupBy: 'cores' }, 'cores  HOSTS\n8      2\n'],
  ['', { count: true }, '2\n'],
])('--select "%s" with %j', async (select, options, text) => {
  expect(await shown(select, options)).toBe(text);
});

test.each([
  [true, `HOST  role\na     ${'x'.repeat(49)}…\n`],
  [false, 'HOST\na\n'],
])('shows the mentioned facts if the controller can find them: %s', async (isSupported, text) => {
  const call = async (_: string, { withMentioned }: Input<'query'>) => {
    if (withMentioned && !isSupported) throw new Error('unknown key');
    return [{ host: 'a', values: withMentioned ? { role: 'x'.repeat(80) } : {} }];
  };
  expect(await showStored({ call } as never, 'role exists', { columns: [], showsMentioned: true })).toMatchObject({
    text,
  });
});

test('JSON output has exact values, keyed by alias or path', async () => {
  expect(JSON.parse(await shown('memory=mem.total,cpu.count', { json: true }))).toEqual({
    schema: 'rolecall/query/1',
    where: '*',
    hosts: [
      { host: 'a', values: { memory: 2 ** 34, 'cpu.count': 8 } },
      { host: 'b', values: { memory: 2 ** 33, 'cpu.count': 8 } },
    ],
  });
});

describe('history queries', () => {
  const calls: unknown[] = [];
  const hosts = [
    { host: 'a', changed: 2_000, values: { 'mem.total': 1_024 } },
    { host: 'b', changed: 1_000, values: { 'mem.total': 2_048 } },
  ];
  const client = {
    call: async (...args: unknown[]) => {
      calls.push(args);
      return { hosts, unknown: 3 };
    },
  } as unknown as Client;
  const columns = columnsOf('mem.total');

  test('shows and sorts by the time of change, and reports unknown hosts', async () => {
    await showStored(client, '*', { columns, groupBy: 'os.id' }, { changedSince: 500 });
    expect(calls.pop()).toEqual([
      'query.changed',
      { where: '*', select: ['mem.total', 'os.id'], about: ['mem.total'], since: 500 },
    ]);
    const { text, note } = await showStored(client, '*', { columns, sort: 'changed' }, { changedSince: 500 });
    expect(text).toBe(`HOST  changed               mem.total
b     1970-01-01T00:00:01Z  2 KiB
a     1970-01-01T00:00:02Z  1 KiB
`);
    expect(note).toMatch(/^the result is unknown for 3 hosts: no change is recorded/);
  });

  test('JSON output includes the time and the number of unknown hosts', async () => {
    const { text, note } = await showStored(client, '*', { columns, json: true }, { at: 500 });
    expect(calls.pop()).toEqual(['query.at', { where: '*', select: ['mem.total'], at: 500 }]);
    expect([JSON.parse(text), note]).toEqual([expect.objectContaining({ at: 500, unknown: 3 }), '']);
  });
});
