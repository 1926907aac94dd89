import { providers } from '@rolecall/resources/providers';
import { unbound } from '../../testing/package-runs.ts';
import { GuardWriteAccess } from './write-access.ts';

test('warns about a guard that could not be traced, and keeps its result', async () => {
  const resource = { ...unbound('absent', '/a', { path: '/a' }, providers.absent).resource, onlyIf: ['check'] };
  const access = new GuardWriteAccess([resource], { providers } as never, async () => new Set());
  const result = { exitCode: 0, untraced: 'cannot trace' };
  const host = access.wrap(() => ({ guard: async () => result }) as never)({ hide: [] } as never);
  expect(await host.guard?.({ argv: ['check'] })).toBe(result);
  expect(access.warnings([resource])).toMatchObject([{ sentence: expect.stringContaining('(cannot trace)') }]);
});
