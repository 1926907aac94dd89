import { params } from './params.ts';
import { askIfReady, readinessWarnings } from './readiness.ts';
import { fakeNode } from './testing/fake-node.ts';

const node = fakeNode();
const site = params.parse({ server: { product: 'elasticsearch', version: '8.19.21', sha256: 'a'.repeat(64) } });
const createdBy = (created: string) => ({ settings: { index: { version: { created } } } });
const state = (indices: object) => JSON.stringify({ cluster_name: 'one', metadata: { indices } });

async function check(answers: typeof node.answers, ignoreDeprecations = false) {
  node.answers = {
    'GET /_nodes/_local/http': '{"nodes":{"A":{"version":"7.17.29"}}}',
    'GET /_cluster/state/metadata': state({ recent: createdBy('7172999') }),
    'GET /_cluster/settings': '{"persistent":{},"transient":{}}',
    'GET /_migration/deprecations': '{}',
    ...answers,
  };
  const asked = askIfReady(site, ignoreDeprecations);
  const answer = await node.run((asked.ask as { argv: string[] }).argv);
  const warnings = readinessWarnings(site, { 'es-1': { is: 'value', value: answer.stdout } });
  return { verdict: asked.until(answer), warnings };
}

test('a cluster without obstacles is ready', async () => {
  expect(await check({})).toEqual({ verdict: true, warnings: [] });
});

test('old indexes and removed cluster settings are each named with what to do', async () => {
  const indices = { old: createdBy('6082399'), recent: createdBy('7100299'), '.tasks': createdBy('6080099') };
  const { verdict } = await check({
    'GET /_cluster/state/metadata': state(indices),
    'GET /_cluster/settings': '{"persistent":{"search.remote.a.seeds":["b"]},"transient":{"archived.x.y":"1"}}',
  });
  expect(`${verdict}`.trim().split('\n').slice(1)).toEqual([
    expect.stringMatching(/index old was created by Elasticsearch 6: .*reindex old$/),
    expect.stringMatching(/index \.tasks .*system_features/),
    expect.stringMatching(/search\.remote\.a\.seeds .*cluster\.remote/),
    expect.stringMatching(/archived\.x\.y .*remove it/),
  ]);
});

test('critical deprecations block the upgrade unless they are ignored, and others are warnings', async () => {
  const found = {
    'GET /_migration/deprecations': JSON.stringify({
      node_settings: [{ level: 'warning', message: 'Setting [a] is deprecated' }],
      index_settings: {
        logs: [
          { level: 'critical', message: 'First' },
          { level: 'critical', message: 'Second' },
        ],
      },
    }),
  };
  expect(await check(found)).toEqual({
    verdict: expect.stringMatching(/logs: First.*\n.*logs: Second/),
    warnings: ['deprecated in node_settings: Setting [a] is deprecated [code: server_feature_deprecated]'],
  });
  expect((await check(found, true)).verdict).toBe(true);
});

test('a missing deprecation API is reported', async () => {
  expect((await check({ 'GET /_migration/deprecations': 405 })).warnings).toEqual([
    expect.stringContaining('not checked'),
  ]);
});

test.each(['/_migration/deprecations', '/_cluster/state/metadata', '/_cluster/settings'])(
  'a failure of %s does not count as ready',
  async (path) => {
    expect((await check({ [`GET ${path}`]: 503 })).verdict).toContain('did not complete');
  },
);
