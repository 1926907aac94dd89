import type { AnyProvider, Observed } from '@rolecall/resources';

interface Presence {
  readonly there: boolean;
  readonly assumedBecause?: string;
}
type PresenceMapper = (observed: Observed<object>, provider: AnyProvider) => Observed<Presence>;

/**
 * Wraps a provider for removal: the desired state is absence, writing calls the kind's `remove`, and a second read
 * verifies it. Wrappers are memoized per provider so that reads can still be batched.
 */
export const removalProvider = memoized((provider) => remover(provider, { always: false }));

/** Like `removalProvider`, for a resource that is declared to be removed even if it holds data. */
export const forcedRemovalProvider = memoized((provider) => remover(provider, { always: true }));

const remover = (provider: AnyProvider, options: { readonly always: boolean }): AnyProvider => ({
  ...presenceReader(provider, presence),
  ...(provider.removeTogether === undefined ? {} : { together: true }),
  async write(host, changes) {
    const removals = changes.map(({ params }) => params);
    if (provider.removeTogether !== undefined) return provider.removeTogether(host, removals, options);
    for (const params of removals) await provider.remove(host, params, options);
  },
  ...(provider.affects === undefined ? {} : { affects: provider.affects }),
  ...(provider.footprint === undefined ? {} : { footprint: provider.footprint }),
  ...(provider.capture === undefined ? {} : { capture: provider.capture }),
  ...(provider.unsaved === undefined ? {} : { unsaved: provider.unsaved }),
  ...(provider.restore === undefined ? {} : { restore: provider.restore }),
});

/** Wraps a provider for a kept resource. An unreadable resource counts as present. */
export const keptProvider = memoized((provider) =>
  presenceReader(provider, (observed) => {
    const seen = presence(observed, provider);
    return seen.is === 'unknown' ? { is: 'present', state: { there: true } } : seen;
  }),
);

/** Stub providers for a resource that can't be inspected, and for one that leaves nothing on the host. */
export const UNSEEN: AnyProvider = stubProvider(true);
export const NOTHING: AnyProvider = stubProvider(false);

function presenceReader(provider: AnyProvider, seen: PresenceMapper): AnyProvider {
  return {
    ...stubProvider(true),
    read: async (host, desired) => (await provider.read(host, desired)).map((observed) => seen(observed, provider)),
  };
}

function stubProvider(there: boolean): AnyProvider {
  const refuse = () => Promise.reject(new Error('cannot write to a read-only resource'));
  return {
    want: (): Presence => ({ there: false }),
    read: async (_, desired) => desired.map(() => ({ is: 'present', state: { there } })),
    write: refuse,
    remove: refuse,
  };
}

function presence(observed: Observed<object>, provider: AnyProvider): Observed<Presence> {
  if (observed.is === 'unknown') return observed;
  if (observed.is === 'absent' && observed.assumedBecause !== undefined)
    return { is: 'present', state: { there: false, assumedBecause: observed.assumedBecause } };
  const there = observed.is === 'present' && provider.gone?.(observed.state) !== true;
  return { is: 'present', state: { there } };
}

function memoized(make: (provider: AnyProvider) => AnyProvider): (provider: AnyProvider) => AnyProvider {
  const cache = new WeakMap<AnyProvider, AnyProvider>();
  return (provider) => {
    const wrapper = cache.get(provider) ?? make(provider);
    cache.set(provider, wrapper);
    return wrapper;
  };
}
