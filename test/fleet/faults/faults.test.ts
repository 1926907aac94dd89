import { History } from './history.ts';
import { advisedCommands } from './operator.ts';
import { scheduleOf } from './schedule.ts';
import { FAULTS, PROCEDURES, type Store } from './subject.ts';

const seeds = (count: number) => [...Array(count).keys()];

test.each([3, 7, 8])('with %i procedures, eight seeds cover everything, and enough seeds every pair', (count) => {
  const subject = { procedures: PROCEDURES.slice(0, count), sizes: [3, 5] as const };
  const first = seeds(8).map((seed) => scheduleOf(seed, subject));
  expect(new Set(first.map(({ fault }) => fault))).toEqual(new Set(FAULTS));
  expect(new Set(first.map(({ procedure }) => procedure))).toEqual(new Set(subject.procedures));
  const pairs = seeds(8 * count).map((seed) => scheduleOf(seed, subject));
  expect(new Set(pairs.map(({ procedure, fault }) => `${procedure} ${fault}`)).size).toBe(8 * count);
});

test('six seeds cover the procedures of a single server, and every fault of its host', () => {
  const subject = { procedures: ['setting', 'rollback', 'upgrade', 'restore'], sizes: [1, 1] } as const;
  const first = seeds(6).map((seed) => scheduleOf(seed, subject));
  expect(new Set(first.map(({ procedure }) => procedure))).toEqual(new Set(subject.procedures));
  expect(FAULTS.filter((name) => !first.some(({ fault }) => fault === name))).toEqual(['partition', 'returning host']);
});

describe('the history', () => {
  const storeOf = (data: Map<string, string>): Store => ({
    put: async (key, value) => void data.set(key, value),
    delete: async (key) => void data.delete(key),
    get: async (key) => data.get(key),
  });
  const steps = async (history: History, store: Store, count: number) => {
    for (const _ of seeds(count)) await history.step(store);
  };

  test('finds lost writes and deleted keys that are back', async () => {
    const [history, data] = [new History(), new Map<string, string>()];
    await steps(history, storeOf(data), 6);
    expect(await history.verify(storeOf(data))).toEqual({ lost: [], resurrected: [] });
    data.delete('key-000004');
    data.set('key-000000', 'key-000000');
    expect(await history.verify(storeOf(data))).toEqual({ lost: ['key-000004'], resurrected: ['key-000000'] });
  });

  test('finds a wipe, however much is written afterwards', async () => {
    const [history, data] = [new History(), new Map<string, string>()];
    await steps(history, storeOf(data), 6);
    data.clear();
    await steps(history, storeOf(data), 600);
    expect((await history.verify(storeOf(data))).lost).toEqual(['key-000001', 'key-000003', 'key-000005']);
  });

  test('expects nothing of operations that were not acknowledged, or that came after a backup', async () => {
    const [history, data] = [new History(), new Map<string, string>()];
    await steps(history, { ...storeOf(data), put: () => Promise.reject(new Error('timeout')) }, 1);
    await steps(history, storeOf(data), 6);
    const [clock, backup] = [history.clock, new Map(data)];
    await steps(history, storeOf(data), 6);
    expect((await history.verify(storeOf(backup))).lost).not.toEqual([]);
    history.forgetAfter(clock);
    expect(await history.verify(storeOf(backup))).toEqual({ lost: [], resurrected: [] });
    expect(history.count('present')).toBeGreaterThan(0);
  });
});

test.each<[string, string[][]]>([
  ['Run controller replace etcd@h2 to rebuild it.', [['replace', 'etcd@h2', '-y']]],
  ['Fix the cause, then run: controller replace etcd@h2 h4', [['replace', 'etcd@h2', 'h4', '-y']]],
  ['controller replace etcd@h2 NEW-HOST', []],
  ['controller jobs done etcd.x, or controller jobs retry etcd.x.', [['jobs', 'retry', 'etcd.x']]],
  ['repeat any that changed this data, for example: controller jobs retry etcd.x', []],
  ['abandon it with: controller locks release cluster:etcd:topology', []],
])('"%s" advises %j', (message, commands) => {
  expect(advisedCommands(message, ['h1', 'h2', 'h4'])).toEqual(commands);
});
