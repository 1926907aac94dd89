import { defineSite } from '@rolecall/roles';
import { evaluate } from '@rolecall/roles/testing';
import { elasticsearch } from '../role.ts';

const ID = '20300101-020000-abcde';
const use = 'elasticsearch';
const names = ['es-1', 'es-2'];
const server = { product: 'elasticsearch', version: '8.19.21', sha256: 'a'.repeat(64) } as const;
const mem = { total: 2 ** 33, swap: 0, hugepages: 'never' };
const peers = names.map((name, index) => ({ name, address: `10.0.0.${index + 1}`, labels: {}, facts: { mem } }));
const bucket = { type: 's3', endpoint: 'https://10.0.0.5:9000', bucket: 'store', accessKey: 'search' } as const;

/** Returns a function that evaluates a part of the role, as text without quotes. Without `path`, the repository is on S3. */
function roleWith(path?: string) {
  let $backups = {};
  const call = evaluate(
    defineSite({
      name: 'shop',
      hosts: { 'es-1': {}, 'es-2': {} },
      use: ({ secret }) => {
        const key = secret('key');
        const repository = path ? { type: 'directory', path } : { ...bucket, secretKey: key, authority: 'PEM' };
        $backups = JSON.parse(JSON.stringify({ cluster: 'shop/search', repository, key, clusterId: key }));
        elasticsearch.on(names, { server });
      },
    }),
  );
  const params = call({ call: 'params', use, params: { server, $backups } });
  const decided = { founder: null, master: 'es-2', nodes: ['es-2'] };
  const cluster = { use, params, peers, record: { founder: 'es-1', formed: true }, decided };
  return (part: string, more: object = {}) =>
    JSON.stringify(call({ call: part, ...cluster, ...more } as never)).replace(/\\*"/g, '');
}

const mounted = roleWith('/mnt/backups');
const recipe = (name: string, given: object = {}) =>
  mounted('recipe', { wish: { recipe: name, use, host: null, to: null, given, ticket: ID, former: 'none' } });

test('an apply registers a directory read-only, and the server depends only on its mount point', () => {
  expect(mounted('resources', { host: 'es-1' })).toContain('path.repo: [/mnt/backups]');
  expect(mounted('jobs', { host: 'es-1' })).toContain('{readonly:true,location:/mnt/backups/shop/search/native}');
  expect(() => roleWith('/tmp/backups')('resources', { host: 'es-1' })).toThrow('private /tmp');
});

test("a bucket's credentials go into the keystore, and Java trusts its authority", () => {
  const role = roleWith();
  expect(role('resources', { host: 'es-1' })).toMatch(/-Djavax.net.ssl.trustStore=.*CLIENT:rolecall-backups/);
  expect(role('jobs', { host: 'es-1' })).toContain(
    'readonly:true,bucket:store,client:rolecall-backups,base_path:shop/search/native,region:us-east-1}',
  );
});

describe.each(['backup', 'upgrade'])('%s', (name) => {
  test('uses the repository by default', () => {
    expect(recipe(name)).toContain(`back-up,${ID}`);
    expect(recipe(name)).not.toContain('elasticsearch.snapshot');
    expect(() => recipe(name, { closed: 'skip' })).toThrow('--with closed');
  });

  test('uses `snapshots` with --to', () => {
    expect(recipe(name, { to: 'nfs' })).toContain('to:nfs');
    expect(recipe(name, { to: 'controller' })).toContain('elasticsearch.snapshot');
    expect(recipe(name, { to: 'controller' })).not.toContain('to:controller');
  });
});

test.each(['restore', 'drill'])('%s reads a backup from the repository or from the controller', (name) => {
  expect(recipe(name, { from: ID, 'part-1': 'old' })).toMatch(
    new RegExp(`manifest,${ID},old.*does:apply.*download,${ID},old,snapshot.json.*shop/search/native`),
  );
  expect(recipe(name, { from: server.sha256 })).toContain(`fetches:[${server.sha256}]`);
});
