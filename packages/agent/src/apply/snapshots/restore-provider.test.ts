import type { Provider } from '@rolecall/resources';
import { MemoryHost } from '../../testing/memory.ts';
import { isUndoable, restoreProvider } from './restore-provider.ts';

test('reports who is affected when a resource is restored', async () => {
  const memory = new MemoryHost();
  memory.settings.set('port', 'open');
  const provider: Provider<{ name: string; value: string }, { value: string }> = {
    ...memory.setting,
    affects: async (_, { params, state, back: restorer }) => [
      `${params.name}: ${state?.value} to ${restorer?.state?.value}` as never,
    ],
  };
  if (!isUndoable(provider)) throw new Error('a setting can be undone');
  const restorer = restoreProvider(provider, { state: { value: 'closed' } }, 'port');
  const upcoming = { params: { name: 'port', value: 'open' }, state: undefined, going: false };
  expect(await restorer.affects?.(memory.host, upcoming)).toEqual(['port: open to closed']);
});
