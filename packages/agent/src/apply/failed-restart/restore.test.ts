import { providers } from '@rolecall/resources/providers';
import { type BoundResource, idOf } from '../engine/bound.ts';
import { withoutTrace } from './restore.ts';

const bound = (kind: keyof typeof providers, key: string, params = {}) =>
  ({ resource: { kind, key, params }, params, provider: providers[kind] }) as unknown as BoundResource;

const shop = bound('service', 'shop', { enabled: true });
const attempted = [bound('file', '/etc/motd'), bound('service', 'cron'), shop, bound('wait', 'ready')];

test.each([
  ['the service and its checks', [shop], ['service:shop', 'wait:ready']],
  ['no service that was also enabled', [bound('service', 'shop', { enabled: false })], ['wait:ready']],
  ['no service that is new to the role', [], ['wait:ready']],
])('an undone restart covers %s', (_, before, expected) => {
  const previous = { resources: before.map(({ resource }) => resource) };
  expect(withoutTrace(attempted, [shop], previous).map(idOf)).toEqual(expected);
});
