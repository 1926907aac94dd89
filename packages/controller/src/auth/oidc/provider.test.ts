import { readFileSync } from 'node:fs';
import { OpenIdProvider } from '../../testing/openid-provider.ts';
import { fetchWith } from './fetch-with.ts';
import { allowsUnverifiedEmail, parseScopes } from './options.ts';
import { mergeClaims, personIn } from './person.ts';
import { Provider, type ProviderOptions } from './provider.ts';

const CALLBACK = 'https://127.0.0.1/sign-in/callback';
const ANNA = { email: 'anna@example.org', email_verified: true, groups: ['sre'] };

let server: OpenIdProvider;
let options: ProviderOptions;
beforeAll(async () => {
  server = await OpenIdProvider.open();
  const { caFile = '', ...rest } = server.options({});
  options = { ...rest, clientSecret: server.clientSecret, ca: readFileSync(caFile, 'utf8') };
});
afterAll(() => server?.close());
beforeEach(() => {
  server.claims = ANNA;
  server.clientAuth = 'post';
  server.metadata = {};
  server.userInfo = undefined;
  server.tokenRequests.length = 0;
});

const providerWith = (overrides: Partial<ProviderOptions> = {}) => new Provider({ ...options, ...overrides });

async function signIn(provider = providerWith(), needsEmail = false) {
  const { url, cookie } = await provider.begin(CALLBACK, '/');
  const { headers } = await fetchWith(options.ca)(url, { method: 'GET', headers: {}, body: null, redirect: 'manual' });
  return provider.finish(headers.get('location') ?? '', cookie, { needsEmail });
}

describe('client authentication', () => {
  test('falls back to HTTP Basic and remembers it, as Authelia requires', async () => {
    server.clientAuth = 'basic';
    server.metadata = { token_endpoint_auth_methods_supported: ['client_secret_basic', 'client_secret_post'] };
    const provider = providerWith();
    expect(await signIn(provider)).toMatchObject({ name: ANNA.email });
    await signIn(provider);
    expect(server.tokenRequests).toEqual(['post', 'basic', 'basic']);
  });

  test('starts with HTTP Basic if the provider offers nothing else', async () => {
    server.clientAuth = 'basic';
    server.metadata = { token_endpoint_auth_methods_supported: ['client_secret_basic'] };
    await signIn();
    expect(server.tokenRequests).toEqual(['basic']);
  });

  test('reports a wrong secret after one attempt with each method', async () => {
    await expect(signIn(providerWith({ clientSecret: 'wrong' }))).rejects.toMatchObject({
      message: expect.stringContaining('invalid_client'),
      hint: expect.stringContaining('--oidc-client-secret-file'),
    });
    expect(server.tokenRequests).toEqual(['post', 'basic']);
  });
});

describe('scopes', () => {
  const requested = async (provider: Provider) =>
    new URL((await provider.begin(CALLBACK, '/')).url).searchParams.get('scope');

  test('can be configured, and always include openid', async () => {
    expect(await requested(providerWith())).toBe('openid profile email groups');
    expect(await requested(providerWith({ scopes: parseScopes('email,roles') }))).toBe('openid email roles');
  });

  test('names the option if the provider rejects a scope, as Keycloak does', async () => {
    const provider = providerWith();
    const { url, cookie } = await provider.begin(CALLBACK, '/');
    const callback = `${CALLBACK}?error=invalid_scope&state=${new URL(url).searchParams.get('state')}`;
    await expect(provider.finish(callback, cookie)).rejects.toMatchObject({
      hint: expect.stringContaining('--oidc-scopes'),
    });
  });
});

describe('claims', () => {
  test.each([false, 'false'])('accepts email_verified: %j only if allowed, and only as a name', async (verified) => {
    server.claims = { ...ANNA, email_verified: verified };
    await expect(signIn()).rejects.toMatchObject({ hint: expect.stringContaining('--oidc-unverified-email allow') });
    const person = await signIn(providerWith({ allowUnverifiedEmail: true }));
    expect(person).toMatchObject({ name: ANNA.email, groups: ['sre'], emailKeys: [] });
  });

  test.each([{ _claim_names: { groups: 'src1' } }, { hasgroups: true }])(
    'reports the group overage of Entra ID: %j',
    async (overage) => {
      server.claims = { email: ANNA.email, roles: ['sre'], ...overage };
      await expect(signIn()).rejects.toThrow('omitted your groups because there are too many');
      expect(await signIn(providerWith({ groupsClaim: 'roles' }))).toMatchObject({ groups: ['sre'] });
    },
  );

  test.each([{}, { email: ANNA.email }])('asks UserInfo for a verified address only if needed: %j', async (claims) => {
    server.claims = { sub: 'anna', preferred_username: 'anna', groups: [], ...claims };
    server.userInfo = { sub: 'anna', ...ANNA };
    const provider = providerWith({ nameClaim: 'preferred_username' });
    expect(await signIn(provider, true)).toMatchObject({ groups: [], emailKeys: ['email:anna@example.org'] });
    expect(await signIn(provider)).toMatchObject({ emailKeys: [] });
  });

  test('keeps every group of a long list', () => {
    const groups = Array.from({ length: 1_500 }, (_, index) => `group-${index}`);
    expect(personIn({ ...ANNA, groups }, options).groups).toEqual(groups);
  });

  test('ignores a group that is named like an email key', () => {
    expect(personIn({ ...ANNA, groups: ['email:ben@example.org'] }, options).groups).toEqual([]);
  });

  test.each([
    [{ email: 'anna@gmail.com' }, ['email:anna@gmail.com']],
    [{ email: 'anna@example.org', hd: 'example.org' }, ['email:anna@example.org']],
    [{ email: 'anna@example.org' }, []],
  ])('trusts an address from Google only if Google hosts it: %j', (claims, emailKeys) => {
    const google = { ...options, issuer: 'https://accounts.google.com' };
    expect(personIn({ ...claims, email_verified: true }, google).emailKeys).toEqual(emailKeys);
  });

  test('does not apply email_verified from UserInfo to a different address', () => {
    expect(mergeClaims({ email: 'ben@example.org' }, ANNA).email_verified).toBeUndefined();
    expect(mergeClaims({ email: ANNA.email }, ANNA).email_verified).toBe(true);
  });
});

test('rejects invalid option values', () => {
  expect(() => parseScopes('')).toThrow('invalid --oidc-scopes');
  expect(() => allowsUnverifiedEmail('yes')).toThrow('invalid --oidc-unverified-email');
});
