import { diagnostic } from '@rolecall/protocol/diagnostic';
import type { AnyProvider } from '@rolecall/resources';
import { FakeHost } from '@rolecall/resources/fake-host';
import type { BoundResource } from '../engine/bound.ts';
import { planCatalog } from '../engine/plan.ts';
import { NOTHING, removalProvider } from './removal-providers.ts';

const found = { is: 'present', state: {} } as const;
const changes = ['a', 'b'].map((params) => ({ params, found }));

/** Removes two resources and returns the provider's removal calls. */
async function removed(removesTogether: boolean): Promise<readonly unknown[]> {
  const calls: unknown[] = [];
  const provider: AnyProvider = {
    want: () => ({}),
    read: async (_, desired) => desired.map(() => found),
    write: async () => undefined,
    remove: async (_, params) => void calls.push(params),
    ...(removesTogether ? { removeTogether: async (_: unknown, all: unknown) => void calls.push(all) } : {}),
  };
  const remover = removalProvider(provider);
  expect(remover.together).toBe(removesTogether ? true : undefined);
  await remover.write(new FakeHost(), changes);
  return calls;
}

test('removes in one call if the kind supports it, and otherwise one at a time', async () => {
  expect(await removed(true)).toEqual([['a', 'b']]);
  expect(await removed(false)).toEqual(['a', 'b']);
});

test.each([
  [{ assumedBecause: 'it is out of reach' }, ['it is not deleted, because it is out of reach']],
  [{}, []],
])('the plan of a removal warns only if absence is assumed: %j', async (more, expected) => {
  const host = new FakeHost();
  const provider = removalProvider({
    ...NOTHING,
    read: async () => [{ is: 'absent', ...more }],
    warnings: () => [diagnostic('check_skipped', 'declared')],
  });
  const resource = { kind: 'thing', key: 'a' } as BoundResource['resource'];
  const bound: BoundResource = {
    index: 0,
    resource,
    params: {},
    marked: false,
    provider,
    host,
    hide: [],
    instead: { do: 'remove' },
  };
  const { warnings, okCount } = await planCatalog([bound], host, async () => {});
  expect([okCount, warnings.map(({ sentence }) => sentence)]).toEqual([1, expected]);
});
