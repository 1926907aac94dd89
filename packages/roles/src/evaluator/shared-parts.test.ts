import type { RoleContext } from '@rolecall/protocol';
import { forCluster } from './context.ts';
import { SharedPartCache } from './shared-parts.ts';

const peers = ['a', 'b'].map((name) => ({ name, address: `10.0.0.${name}`, labels: {}, facts: {} }));
const shared = { peers: 'p', params: 'e', decided: 'e' };
const brief = { call: 'resources', use: 'web', record: null, host: 'a' };

describe('data shared between calls', () => {
  test('is sent once and added to each call that references it', () => {
    const kept = new SharedPartCache();
    const first = kept.callOf({ ...brief, shared, keep: { p: peers, e: {} } });
    expect(first).toEqual({ ...brief, peers, params: {}, decided: {} });
    expect(kept.callOf({ ...brief, host: 'b', shared })).toEqual({ ...first, host: 'b' });
  });

  test('can be sent in chunks', () => {
    const kept = new SharedPartCache();
    expect(kept.takes({ add: 'p', items: peers.slice(0, 1) })).toBe(true);
    const call = { ...brief, shared, keep: { p: peers.slice(1), e: {} } };
    expect(kept.takes(call)).toBe(false);
    expect(kept.callOf(call)).toMatchObject({ peers });
  });

  test('cannot be mutated by a call', () => {
    const kept = new SharedPartCache();
    const call = kept.callOf({ ...brief, shared, keep: { p: peers, e: {} } }) as RoleContext;
    forCluster(call).peers.reverse();
    expect(forCluster(call).peers).toEqual(peers);
    expect(() => Object.assign(call.peers[0] ?? {}, { address: 'x' })).toThrow('read only');
    expect(kept.callOf({ ...brief, shared })).toMatchObject({ peers });
  });

  test('is dropped when a call sets forget', () => {
    const kept = new SharedPartCache();
    kept.callOf({ ...brief, shared, keep: { p: peers, e: {} } });
    expect(() => kept.callOf({ ...brief, shared, forget: true })).toThrow('no cached value for p');
  });

  test('is optional if the call is complete', () => {
    expect(new SharedPartCache().callOf({ ...brief, peers, params: {}, decided: {} })).toMatchObject({
      host: 'a',
      peers,
    });
    expect(() => new SharedPartCache().callOf({ ...brief, params: {}, decided: {} })).toThrow();
  });
});
