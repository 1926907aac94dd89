import { request } from 'node:https';
import { LiveController } from '../../testing/live-controller.ts';
import { OpenIdProvider } from '../../testing/openid-provider.ts';

const GROUPS = {
  'web-team': [{ access: 'operate', where: 'host = web-1' }, { access: 'view' }],
  sre: [{ access: 'admin' }],
  'email:ben@example.org': [{ access: 'view' }],
};
const ANNA = { email: 'anna@example.org', email_verified: true, groups: ['web-team', 'choir'] };

let provider: OpenIdProvider;
let live: LiveController;
beforeAll(async () => {
  provider = await OpenIdProvider.open();
  live = await LiveController.open({ signIn: provider.options(GROUPS) });
});
afterAll(async () => {
  await live?.close();
  await provider?.close();
});
beforeEach(() => {
  provider.claims = ANNA;
  provider.isForged = false;
});

/** Parses `Set-Cookie` headers into names and values, dropping the attributes. */
const cookiesIn = (headers: { readonly 'set-cookie'?: string[] | undefined }): Readonly<Record<string, string>> =>
  Object.fromEntries(
    (headers['set-cookie'] ?? []).map((line) => (line.split(';')[0] ?? '').split(/=(.*)/s).slice(0, 2)),
  );
const cookieHeader = (cookies: Readonly<Record<string, string>>): string =>
  Object.entries(cookies)
    .map((pair) => pair.join('='))
    .join('; ');

/** Returns the URL that the provider redirects to. */
const redirectTarget = (url: string): Promise<string> =>
  new Promise((resolve, reject) => {
    request(url, { rejectUnauthorized: false }, ({ headers }) => resolve(headers.location ?? ''))
      .on('error', reject)
      .end();
  });

/** Signs in like a browser. `back` can tamper with the provider's redirect URL. */
async function signIn({ to = '/', back = (url: string) => url, cookie = (own: string) => own } = {}) {
  const begun = await live.ask('GET', `/sign-in/begin?to=${encodeURIComponent(to)}`);
  const own = cookieHeader(cookiesIn(begun.headers));
  const returned = new URL(back(await redirectTarget(begun.headers.location ?? '')));
  const response = await live.ask('GET', `${returned.pathname}${returned.search}`, {
    headers: { cookie: cookie(own) },
  });
  const { '__Host-rolecall': session, '__Host-rolecall-refused': refused } = cookiesIn(response.headers);
  const why = refused ? (JSON.parse(decodeURIComponent(refused)) as { message: string; hint?: string }) : undefined;
  return { session: `__Host-rolecall=${session}`, isIn: Boolean(session), why, location: response.headers.location };
}

const userOf = async (cookie: string) => {
  const { status, text } = await live.ask('GET', '/session', { headers: { cookie } });
  return status === 200 ? (JSON.parse(text) as { name: string; access: string; grants: unknown }) : status;
};

test('a member of a mapped group gets its grants, and the sign-in is audited', async () => {
  const { session, location } = await signIn({ to: '/runs?site=shop' });
  expect(location).toBe('/runs?site=shop');
  expect(await userOf(session)).toEqual({ name: 'anna@example.org', access: 'operate', grants: GROUPS['web-team'] });
  const [entry] = await live.call<{ operator: string; verb: string; subject: string }[]>('audit.list', { limit: 1 });
  expect(entry).toMatchObject({ operator: 'anna@example.org', verb: 'sign-in' });
  expect(entry?.subject).toMatch(/ person-1, groups web-team$/);
});

test('tells the page which provider is configured', async () => {
  expect(JSON.parse((await live.ask('GET', '/sign-in')).text)).toEqual({ provider: new URL(provider.issuer).host });
});

test('maps groups again at each sign-in', async () => {
  provider.claims = { ...ANNA, groups: 'sre' };
  expect(await userOf((await signIn()).session)).toMatchObject({ access: 'admin' });
  provider.claims = { ...ANNA, groups: [] };
  expect((await signIn()).isIn).toBe(false);
});

test('rejects a user with no mapped group and explains why', async () => {
  provider.claims = { ...ANNA, groups: ['choir'] };
  const { isIn, why } = await signIn();
  expect(isIn).toBe(false);
  expect(why?.message).toBe('anna@example.org is not in any group with access to this controller');
  expect(why?.hint).toMatch(/Your groups according to .+: choir$/);
});

test.each([
  ['another nonce', { nonce: 'x' }, /nonce/],
  ['another audience', { aud: 'somebody-else' }, /aud/],
  ['another issuer', { iss: 'https://elsewhere.example' }, /iss/],
  ['an expiry time in the past', { exp: 1_000 }, /exp/],
  ['no address', { email: undefined }, /did not send the claim "email"/],
  ['an unverified email address', { email_verified: false }, /has not verified/],
])('rejects an ID token with %s', async (_, claims, why) => {
  provider.claims = { ...ANNA, ...claims };
  const found = await signIn();
  expect(found.isIn).toBe(false);
  expect(found.why?.message).toMatch(why);
});

test('grants access by verified email address to a user without groups', async () => {
  provider.claims = { email: 'Ben@example.org', email_verified: true };
  expect(await userOf((await signIn()).session)).toMatchObject({ access: 'view' });
  provider.claims = { email: 'ben@example.org' };
  expect((await signIn()).isIn).toBe(false);
});

test('rejects an ID token signed with an unknown key', async () => {
  provider.isForged = true;
  expect(await signIn()).toMatchObject({
    isIn: false,
    why: { message: expect.stringContaining('did not sign you in') },
  });
});

test('rejects a wrong state and a sign-in started in another browser', async () => {
  const other = await signIn({ back: (url) => url.replace(/state=[^&]+/, 'state=mine') });
  expect(other).toMatchObject({ isIn: false, why: { message: expect.stringContaining('state') } });
  const none = await signIn({ cookie: () => '' });
  expect(none).toMatchObject({
    isIn: false,
    why: { message: expect.stringContaining('was started in another browser') },
  });
});

test('never redirects to another site after sign-in', async () => {
  for (const to of ['//elsewhere.example/x', 'https://elsewhere.example', '/\\elsewhere.example'])
    expect((await signIn({ to })).location).toBe('/');
});

test('signs a user out when an admin ends the session or the group is unmapped', async () => {
  const { session } = await signIn();
  const [row] = await live.call<{ id: string; operator: string; groups: string[] }[]>('sessions.list', {});
  expect(row).toMatchObject({ operator: 'anna@example.org', groups: ['web-team'] });
  expect(await live.call('sessions.end', { id: row?.id })).toEqual({ ended: true });
  expect(await userOf(session)).toBe(401);
  const later = (await signIn()).session;
  provider.file('groups.json', JSON.stringify({ sre: GROUPS.sre }));
  const end = performance.now() + 120_000;
  while ((await userOf(later)) !== 401 && performance.now() < end) await new Promise((wait) => setTimeout(wait, 20));
  expect(await userOf(later)).toBe(401);
  provider.file('groups.json', JSON.stringify(GROUPS));
});

test('refuses a provider with an untrusted certificate', async () => {
  const { caFile: _, ...options } = provider.options(GROUPS);
  const other = await LiveController.open({ signIn: options });
  try {
    const { headers } = await other.ask('GET', '/sign-in/begin');
    expect(headers.location).toBe('/');
    expect(decodeURIComponent(String(headers['set-cookie']))).toContain('cannot load the OpenID configuration');
  } finally {
    await other.close();
  }
});
