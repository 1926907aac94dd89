import type { HostName, JsonObject, SiteDocument, UseName } from '@rolecall/protocol';
import type { Services } from '../../contract/services.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import type { Evaluator } from '../evaluator/evaluator.ts';
import type { PreparedUse } from '../prepared.ts';
import { decide } from './decide.ts';

const HOSTS = ['a', 'b'] as HostName[];
const ROLE = { name: 'base', has: ['observe', 'decide', 'resources'] };

/** Runs `decide` with host `a` connected and host `b` offline. */
async function decided(cluster: { readonly together: boolean; readonly maxUnavailable: number }) {
  const database = await openSqlite(':memory:');
  const services = {
    database,
    secrets: { sealFor: () => [] },
    hub: {
      isLinked: (host: string) => host === 'a',
      question: async () => [{ is: 'value', value: 'looked' }],
    },
  } as unknown as Services;
  const evaluator = {
    ask: async ({ call, answers }: { readonly call: string; readonly answers: JsonObject }) =>
      call === 'observe' ? { found: { ask: 'clock' } } : answers,
  } as unknown as Evaluator;
  const use = { role: { ...ROLE, cluster }, hosts: HOSTS } as unknown as PreparedUse;
  const peers = HOSTS.map((name) => ({ name, address: '10.0.0.1', labels: {}, facts: {} }));
  const context = { use: 'base' as UseName, params: {}, peers, record: null, decided: {} };
  const site = { name: 'site', moved: { uses: {}, hosts: {} } } as unknown as SiteDocument;
  return await decide(services, evaluator, { site, observes: true, asked: false }, use, context as never).finally(() =>
    database.close(),
  );
}

test('an offline host does not block the others if the role is not a cluster', async () => {
  const found = await decided({ together: false, maxUnavailable: 1_000_000 });
  expect(found).toMatchObject({ decided: { found: { a: { is: 'value' } } }, founding: false, order: HOSTS });
});

test('refuses to bootstrap a cluster while a member is offline', async () => {
  await expect(decided({ together: false, maxUnavailable: 1 })).rejects.toThrow(
    "cannot bootstrap base: b is offline and may already hold the cluster's data",
  );
  await expect(decided({ together: true, maxUnavailable: 1_000_000 })).rejects.toThrow('b is offline');
});
