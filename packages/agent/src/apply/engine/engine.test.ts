import type { CatalogResource, Change } from '@rolecall/protocol';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import type { Host } from '@rolecall/resources';
import { pendingRestarts } from '@rolecall/resources/pending-restarts';
import * as fc from 'fast-check';
import { bindTo, MemoryHost, resource } from '../../testing/memory.ts';
import { planned } from '../../testing/planned.ts';
import { advance, type Phase, readOne } from './advance.ts';
import { type Applied, applyCatalog } from './apply.ts';

const setting = (name: string, value = 'on') => resource('setting', name, { value });
const service = (name: string, ...restartOn: string[]) => resource('service', name, { restartOn });

interface Run extends Applied {
  readonly reported: readonly string[];
  readonly begun: readonly Change[];
}

async function apply(
  memory: MemoryHost,
  resources: readonly CatalogResource[],
  from: { next?: number; changed?: number; first?: Phase; cancelAfter?: number; hide?: string[] } = {},
): Promise<Run> {
  const reported: string[] = [];
  const begun: Change[] = [];
  const { next = 0, changed = 0 } = from;
  const phases = new Map(from.first === undefined ? [] : [[next, from.first] as const]);
  const applied = await applyCatalog(
    {
      resources: bindTo(memory, resources, from.hide),
      host: memory.host,
      restartLedger: memory,
      next,
      changed,
      begun: phases,
    },
    {
      beforeWrite: async (intended) => {
        for (const { change } of intended) {
          memory.log.push(`journal ${change.key}`);
          begun.push(change);
        }
        return undefined;
      },
      settled: (change, outcome, _, fault) =>
        void reported.push(`${outcome} ${change.key} ${fault?.code ?? ''}`.trim()),
      isCancelled: () => reported.length >= (from.cancelAfter ?? Number.POSITIVE_INFINITY),
    },
  );
  return { ...applied, reported, begun };
}

const plan = (memory: MemoryHost, resources: readonly CatalogResource[]) =>
  planned(bindTo(memory, resources), memory.host);

test('writes the resources that differ and only counts the others', async () => {
  const memory = new MemoryHost();
  memory.settings.set('a', 'on');
  const { outcome, counts, reported } = await apply(memory, [setting('a'), setting('b')]);
  expect({ outcome, counts }).toEqual({
    outcome: 'changed',
    counts: { ok: 1, changed: 1, removed: 0, failed: 0, skipped: 0 },
  });
  expect(reported).toEqual(['changed b']);
  expect(memory.log).toEqual(['journal b', 'set b']);
});

test.each([
  [{ changed: false }, 'ok', {}],
  [{ changed: false, warning: 'rounded' }, 'ok', { reason: 'rounded [code: resource_warning]' }],
  [undefined, 'changed', {}],
])('an action that returns %j is %s', async (result, outcome, change) => {
  const [found] = bindTo(new MemoryHost(), [setting('a')]);
  if (found === undefined) throw new Error('the resource was not bound');
  const bound = { ...found, provider: { ...found.provider, provable: () => false, write: async () => result } };
  const writing = await advance({ at: 'reading' }, bound, readOne);
  expect(await advance(writing, bound, readOne)).toMatchObject({ at: 'done', outcome, change });
});

test('a plan includes warnings even for unchanged resources', async () => {
  const memory = new MemoryHost();
  memory.settings.set('a', 'on');
  const bounds = bindTo(memory, [setting('a'), setting('b')]).map((bound) => ({
    ...bound,
    provider: {
      ...bound.provider,
      warnings: (_: unknown, state: object | undefined) => [
        `it is ${state === undefined ? 'not there' : 'there'}` as never,
      ],
    },
  }));
  const { warnings, changes } = await planned(bounds, memory.host);
  expect(changes.map(({ key }) => key)).toEqual(['b']);
  expect(warnings).toEqual([
    { kind: 'setting', key: 'a', sentence: 'it is there', code: 'resource_warning' },
    { kind: 'setting', key: 'b', sentence: 'it is not there', code: 'resource_warning' },
  ]);
  const removed = bounds.map((bound) => ({ ...bound, instead: { do: 'remove' } as const }));
  expect((await planned(removed, memory.host)).warnings).toEqual([]);
});

test('a plan checks who is affected only for changed resources, and lists those warnings first', async () => {
  const memory = new MemoryHost();
  memory.settings.set('a', 'on');
  let networkReads = 0;
  const host = { ...memory.host, network: async () => ({ listeners: [], outgoing: [], count: ++networkReads }) };
  const affecting = (sentence: string) =>
    bindTo(memory, [setting('a'), setting('b'), setting('c')]).map((bound) => ({
      ...bound,
      host,
      provider: {
        ...bound.provider,
        warnings: () => [diagnostic('key_expires', 'a key ends')],
        affects: async (target: Host) => {
          await target.network?.();
          if (sentence === '') throw new Error('no table');
          return [diagnostic('connections_closed', sentence)];
        },
      },
    }));
  const { warnings } = await planned(affecting('it ends 3 connections'), host);
  expect(warnings.map(({ key, sentence }) => `${key}: ${sentence}`)).toEqual([
    'b: it ends 3 connections',
    'c: it ends 3 connections',
    'a: a key ends',
    'b: a key ends',
    'c: a key ends',
  ]);
  expect(networkReads).toBe(1);
  const unknown = await planned(affecting(''), host);
  expect([unknown.changes.length, unknown.warnings[0]?.sentence]).toEqual([
    2,
    'cannot determine the impact of this change: no table',
  ]);
  await planned(affecting('x').slice(0, 1), host);
  expect(networkReads).toBe(2);
});

test('a second apply reads once, writes nothing and journals nothing', async () => {
  const memory = new MemoryHost();
  const resources = [...Array.from({ length: 200 }, (_, i) => setting(`s${i}`)), service('db', 'setting:s3')];
  await apply(memory, resources);
  memory.log.length = 0;
  memory.reads = 0;
  const { outcome, begun } = await apply(memory, resources);
  expect([outcome, begun, memory.log, memory.reads]).toEqual(['ok', [], [], 1]);
});

test("a plan predicts the apply's changes, including restarts, without side effects", async () => {
  const names = fc.constantFrom('a', 'b', 'c', 'd');
  await fc.assert(
    fc.property(
      fc.dictionary(names, fc.constantFrom('on', 'off')),
      fc.subarray(['a', 'b', 'c', 'd']),
      async (initial, watched) => {
        const memory = new MemoryHost();
        for (const [name, value] of Object.entries(initial)) memory.settings.set(name, value);
        const resources = [
          setting('a'),
          setting('b'),
          service('x', ...watched.map((n) => `setting:${n}`)),
          setting('c'),
          setting('d'),
        ];
        const planned = await plan(memory, resources);
        expect(memory.log).toEqual([]);
        const { begun } = await apply(memory, resources);
        expect(begun).toEqual(planned.changes);
      },
    ),
  );
});

test('records a pending restart before the write and confirms it afterwards', async () => {
  const memory = new MemoryHost();
  await apply(memory, [setting('conf'), service('db', 'setting:conf')]);
  expect(memory.log).toEqual([
    'expect db setting:conf',
    'journal conf',
    'set conf',
    'confirm db setting:conf',
    'journal db',
    'restart db',
  ]);
});

test('a failure after the write leaves the restart pending for the next apply', async () => {
  const memory = new MemoryHost();
  memory.failing.set('conf', 'after');
  const resources = [setting('conf'), service('db', 'setting:conf')];
  const { outcome, counts } = await apply(memory, resources);
  expect([outcome, counts.skipped]).toEqual(['failed', 1]);
  memory.failing.clear();
  expect((await apply(memory, resources)).reported).toEqual(['changed db']);
  expect((await apply(memory, resources)).outcome).toBe('ok');
});

test('a failure before the write leaves no pending restart', async () => {
  const memory = new MemoryHost();
  memory.failing.set('conf', 'before');
  await apply(memory, [setting('conf'), service('db', 'setting:conf')]);
  expect(await pendingRestarts(memory.host, 'db')).toEqual([]);
});

test('a write that has no effect fails with the actual and desired values', async () => {
  const memory = new MemoryHost();
  memory.failing.set('a', 'ignored');
  memory.settings.set('a', 'off');
  const { outcome, fault } = await apply(memory, [setting('a')]);
  expect(outcome).toBe('failed');
  expect(fault).toMatchObject({
    code: 'not_as_wanted',
    message: expect.stringContaining('value is "off", expected "on"'),
  });
});

test('the first failure stops the instance and skips the rest', async () => {
  const memory = new MemoryHost();
  memory.failing.set('b', 'before');
  const { counts, reported } = await apply(memory, [setting('a'), setting('b'), setting('c'), setting('d')]);
  expect(counts).toEqual({ ok: 0, changed: 1, removed: 0, failed: 1, skipped: 2 });
  expect(reported).toEqual(['changed a', 'failed b command_failed']);
  expect(memory.settings.has('c')).toBe(false);
});

test('a resource in an unknown state fails with the reason', async () => {
  const memory = new MemoryHost();
  memory.settings.set('a', '?');
  const { fault } = await apply(memory, [setting('a')]);
  expect(fault).toMatchObject({ code: 'unknown_state', message: expect.stringContaining('on fire') });
  expect((await plan(memory, [setting('a'), setting('b')])).fault?.code).toBe('unknown_state');
});

test('cancelling between two resources skips the rest', async () => {
  const { outcome, counts } = await apply(new MemoryHost(), [setting('a'), setting('b'), setting('c')], {
    cancelAfter: 1,
  });
  expect([outcome, counts]).toEqual(['cancelled', { ok: 0, changed: 1, removed: 0, failed: 0, skipped: 2 }]);
});

test("an unguarded command isn't verified, and a guarded one doesn't run again", async () => {
  const memory = new MemoryHost();
  expect((await apply(memory, [resource('command', 'reindex')])).outcome).toBe('changed');
  const guarded = resource('command', 'make', { creates: 'made' });
  expect((await apply(memory, [guarded])).outcome).toBe('changed');
  expect((await apply(memory, [guarded])).outcome).toBe('ok');
});

test('a write that a previous agent completed counts as changed', async () => {
  const memory = new MemoryHost();
  memory.settings.set('a', 'on');
  const [interrupted] = (await plan(new MemoryHost(), [setting('a')])).changes;
  const { counts, reported } = await apply(memory, [setting('a'), setting('b')], {
    first: { at: 'accepted', interrupted },
  });
  expect(reported).toEqual(['changed a', 'changed b']);
  expect(counts.changed).toBe(2);
});

test('secret values never appear in changes or errors', async () => {
  const memory = new MemoryHost();
  const secret = 'canary-7f3a';
  memory.failing.set('a', 'before');
  const run = await apply(memory, [setting('a', secret)], { hide: [secret] });
  expect(JSON.stringify(run)).not.toContain(secret);
  memory.failing.set('a', 'ignored');
  expect(JSON.stringify(await apply(memory, [setting('a', secret)], { hide: [secret] }))).not.toContain(secret);
});

test('consecutive writes cost about one read each', async () => {
  const memory = new MemoryHost();
  await apply(
    memory,
    Array.from({ length: 100 }, (_, i) => setting(`s${i}`)),
  );
  expect(memory.reads).toBeLessThanOrEqual(201);
});
