import { jest } from '@jest/globals';
import type { HostName } from '@rolecall/protocol';
import type { Services } from '../contract/services.ts';
import { HostPresence } from './host-presence.ts';

const host = 'a' as HostName;

beforeEach(() => jest.useFakeTimers({ now: 0 }));
afterEach(() => jest.useRealTimers());

function afterTakeover() {
  const { promise, resolve } = Promise.withResolvers<void>();
  const services = { hub: { isLinked: () => false }, reconnectGraceMs: 60_000, reconnected: promise };
  return { presence: new HostPresence(services as unknown as Services), stopArriving: resolve };
}

test("a host does not count as offline while the previous leader's hosts are still arriving", async () => {
  const { presence, stopArriving } = afterTakeover();
  await jest.advanceTimersByTimeAsync(150_000);
  expect(presence.offlineSince(host)).toBe(150_000);
  stopArriving();
  await jest.advanceTimersByTimeAsync(10_000);
  expect(presence.offlineSince(host)).toBe(150_000);
});

test('a host gets the whole grace period, even if the others arrive early', async () => {
  const { presence, stopArriving } = afterTakeover();
  stopArriving();
  await jest.advanceTimersByTimeAsync(10_000);
  expect(presence.offlineSince(host)).toBe(60_000);
});
