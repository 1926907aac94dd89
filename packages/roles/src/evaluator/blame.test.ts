import { type Declared, defineRole, defineSite, file, RoleError, refuse, z } from '../index.ts';
import { buildSite } from '../site.ts';
import { evaluate } from './testing.ts';

function failureOf(declare: (root: string) => Declared): { message: string; isAtUse: boolean } {
  const schema = z.object({ root: z.string() });
  const web = defineRole({ name: 'web', params: schema, resources: ({ params }) => [declare(params.root)] });
  const params = { root: 'srv' };
  const site = defineSite({ name: 'test', hosts: { a: {} }, use: () => void web.on('a', params) });
  const peers = [{ name: 'a', address: '192.0.2.1', labels: {}, facts: {} }];
  try {
    evaluate(site)({ call: 'resources', use: 'web', host: 'a', params, peers, record: null, decided: {} });
  } catch (error) {
    if (!(error instanceof RoleError)) throw error;
    return { message: error.message, isAtUse: error.at?.line === buildSite(site).document.uses[0]?.source.line };
  }
  throw new Error('the role did not fail');
}

test("a refusal points to the site's line", () => {
  expect(failureOf(() => refuse('bad root'))).toEqual({ message: 'bad root', isAtUse: true });
});

test.each(['', '/index.html'])(
  "a resource that rejects a parameter followed by '%s' points to the site's line",
  (end) => {
    const message = expect.stringMatching(/absolute path.*from the parameter `root` of web/);
    expect(failureOf((root) => file(root + end, { content: '' }))).toEqual({ message, isAtUse: true });
  },
);

test("the role's own mistakes point to the role", () => {
  expect(failureOf((root) => file(`etc/${root}`, { content: root })).isAtUse).toBe(false);
  expect(failureOf(() => refuse('a bug', 'bad_role')).isAtUse).toBe(false);
});
