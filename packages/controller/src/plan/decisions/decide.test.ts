import type { HostName, JsonObject, SiteDocument, UseName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Services } from '../../contract/services.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import type { Evaluator } from '../evaluator/evaluator.ts';
import type { PreparedUse } from '../prepared.ts';
import { decide } from './decide.ts';

const HOSTS = ['a', 'b'] as HostName[];
const ROLE = { name: 'base', has: ['observe', 'decide', 'resources'] };

const CLUSTER = { together: false, maxUnavailable: 1 };
const LOOKED = [{ is: 'value', value: 'looked' }];

/** Runs `decide`. Host `a` answers. Host `b` does what `replies` lists, one per query, and is offline afterwards. */
async function decided(cluster: typeof CLUSTER, replies: readonly ('answer' | 'silence')[] = []) {
  const database = await openSqlite(':memory:');
  const left = [...replies];
  const services = {
    database,
    secrets: { sealFor: () => [] },
    hub: {
      isLinked: (host: string) => host === 'a' || left.length > 0,
      async question(host: string) {
        if (host === 'a' || left[0] === 'answer') return LOOKED;
        left.shift();
        throw new ControllerError('no_answer', 'b did not respond');
      },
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
  await expect(decided(CLUSTER)).rejects.toThrow(
    "cannot bootstrap base: b is offline and may already hold the cluster's data",
  );
  await expect(decided({ together: true, maxUnavailable: 1_000_000 })).rejects.toThrow('b is offline');
});

test('refuses to bootstrap a cluster if a member goes offline instead of answering', async () => {
  await expect(decided(CLUSTER, ['silence'])).rejects.toThrow('b is offline and may already hold');
});

test('asks a connected member again if it did not answer', async () => {
  expect(await decided(CLUSTER, ['silence', 'answer'])).toMatchObject({ decided: { found: { b: { is: 'value' } } } });
});

test('does not take a member that stays connected and silent to be offline', async () => {
  await expect(decided(CLUSTER, Array(10).fill('silence'))).rejects.toThrow(
    'query "found" of base failed on b: the host is connected, but does not respond',
  );
});
