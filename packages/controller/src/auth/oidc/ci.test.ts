import type { CiRule } from '../../contract/integrations.ts';
import { OpenIdProvider } from '../../testing/openid-provider.ts';
import { CiRules } from './ci.ts';

const GITHUB = { repository: 'acme/shop', repository_id: '7', ref: 'refs/heads/main', event_name: 'push' };
const GITLAB = { project_path: 'acme/shop', ref: 'main', ref_path: 'refs/heads/main', pipeline_source: 'push' };
let provider: OpenIdProvider;
let rules: CiRules;

beforeAll(async () => {
  provider = await OpenIdProvider.open();
  const { issuer, caFile } = provider.options({});
  const rule = (name: string, more: Partial<CiRule>): CiRule => ({
    name,
    provider: 'github',
    issuer,
    caFile,
    audience: 'rolecall',
    repository: 'acme/shop',
    claims: {},
    grants: [{ access: 'operate' }],
    ...more,
  });
  rules = new CiRules([
    rule('github', { branch: 'main', claims: { repository_id: '7' } }),
    rule('gitlab', { provider: 'gitlab', branch: 'main' }),
    rule('pull', { pullRequests: true }),
  ]);
});
afterAll(() => provider.close());

const identify = async (claims: object) =>
  (
    await rules.identify(
      provider.sign({ iss: provider.issuer, aud: 'rolecall', sub: 'job', exp: Date.now() / 1_000 + 600, ...claims }),
    )
  ).name;

test('a job gets the rule for its branch', async () => {
  expect([await identify(GITHUB), await identify(GITLAB)]).toEqual(['ci:github@127.0.0.1', 'ci:gitlab@127.0.0.1']);
});

test('a pull request always needs approval', async () => {
  const name = await identify({ ...GITHUB, event_name: 'pull_request' });
  expect(rules.groupsOf(name)?.get(name)).toMatchObject([{ approval: true }]);
});

test.each<[object, object]>([
  ...[
    { repository: 'acme/other' },
    { repository_id: '8' },
    { ref: 'refs/heads/other' },
    { ref: 'refs/tags/main' },
    { event_name: 'pull_request_target' },
    { aud: 'other' },
    { iss: 'other' },
    { exp: 1 },
    { exp: undefined },
  ].map((change): [object, object] => [change, GITHUB]),
  ...[
    { project_path: 'acme/other' },
    { ref_path: 'refs/tags/main' },
    { pipeline_source: 'merge_request_event' },
    { pipeline_source: 'parent_pipeline' },
  ].map((change): [object, object] => [change, GITLAB]),
])('a token with %j is refused', async (change, claims) => {
  await expect(identify({ ...claims, ...change })).rejects.toThrow('the CI token was refused');
});

test('a token with the wrong signature is refused', async () => {
  provider.isForged = true;
  const refused = identify(GITHUB);
  provider.isForged = false;
  await expect(refused).rejects.toThrow('signature verification failed');
});
