import type { Provider } from '../contract/provider.ts';
import type { UnmanagedParams } from './resource.ts';

/** There is nothing to write: discovery reads the declaration from the applied catalog. */
export const unmanagedProvider: Provider<UnmanagedParams, { readonly accepted: true }> = {
  action: 'run',
  simulates: true,
  leavesNothing: true,
  footprint: () => ({}),
  want: () => ({ accepted: true }),
  read: async (_, desired) => desired.map(() => ({ is: 'present', state: { accepted: true } })),
  async write() {},
  async remove() {},
};
