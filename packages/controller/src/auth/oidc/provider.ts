import { createHmac, randomBytes } from 'node:crypto';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { AuthorizationCodeGrantChecks, Configuration } from 'openid-client';
import { fetchWith } from './fetch-with.ts';
import { type ClaimOptions, type Claims, claimAt, mergeClaims, type Person, personIn } from './person.ts';

export interface ProviderOptions extends ClaimOptions {
  readonly clientId: string;
  /** Undefined for a public client, which relies on PKCE alone. */
  readonly clientSecret?: string | undefined;
  /** Scopes to request besides `openid`. Defaults to `profile`, `email`, and `groups` if the provider offers it. */
  readonly scopes?: readonly string[] | undefined;
  /** CA certificates in PEM to trust in addition to Node's own. */
  readonly ca?: string | undefined;
}

/** How long a user may take to sign in at the provider, in seconds. */
export const SIGN_IN_S = 600;
const REQUEST_TIMEOUT_S = 10;

type Client = typeof import('openid-client');
type AuthMethod = 'client_secret_post' | 'client_secret_basic';

/** Signs users in at an OpenID provider, using the authorization code flow with PKCE, state and nonce. */
export class Provider {
  /** The provider's host name, for display. */
  readonly title: string;
  readonly #options: ProviderOptions;
  /** State, nonce and verifier are derived from the cookie with this key, so anonymous requests store nothing. */
  readonly #key = randomBytes(32);
  readonly #configurations = new Map<AuthMethod, Promise<readonly [Client, Configuration]>>();
  /** The client authentication method that the provider accepted last. */
  #authMethod: AuthMethod | undefined;

  constructor(options: ProviderOptions) {
    this.#options = options;
    this.title = new URL(options.issuer).host;
  }

  /** Returns the authorization URL and a cookie to set until the callback. `path` is the page to open afterwards. */
  async begin(redirect: string, path: string): Promise<{ readonly url: string; readonly cookie: string }> {
    const [client, config] = await this.#configuration();
    const cookie = [Date.now(), randomBytes(16).toString('base64url'), Buffer.from(path).toString('base64url')].join(
      '.',
    );
    const groups = config.serverMetadata().scopes_supported?.includes('groups') ? ['groups'] : [];
    const { scopes = ['profile', 'email', ...groups] } = this.#options;
    const url = client.buildAuthorizationUrl(config, {
      redirect_uri: redirect,
      scope: [...new Set(['openid', ...scopes])].join(' '),
      state: this.#derive('state', cookie),
      nonce: this.#derive('nonce', cookie),
      code_challenge: await client.calculatePKCECodeChallenge(this.#derive('verifier', cookie)),
      code_challenge_method: 'S256',
    });
    return { url: url.href, cookie };
  }

  /**
   * Completes a sign-in, given the full callback URL. Set `needsEmail` if access can depend on a verified address.
   * @throws ControllerError `sign_in_failed`
   */
  async finish(
    url: string,
    cookie: string | undefined,
    { needsEmail = false } = {},
  ): Promise<Person & { readonly path: string }> {
    const [startedAt = '', , path = ''] = cookie?.split('.') ?? [];
    if (cookie === undefined || !(Date.now() - Number(startedAt) < SIGN_IN_S * 1_000))
      throw signInFailed('this sign-in was started in another browser or more than ten minutes ago');
    const [client, config] = await this.#configuration();
    try {
      const tokens = await this.#exchangeCode(config, new URL(url), {
        pkceCodeVerifier: this.#derive('verifier', cookie),
        expectedState: this.#derive('state', cookie),
        expectedNonce: this.#derive('nonce', cookie),
        idTokenExpected: true,
      });
      const idToken: Claims = tokens.claims() ?? {};
      const { groupsClaim, nameClaim } = this.#options;
      const needed = [groupsClaim, nameClaim, ...(needsEmail ? ['email', 'email_verified'] : [])];
      const isComplete = needed.every((name) => claimAt(idToken, name) !== undefined);
      const claims =
        isComplete || config.serverMetadata().userinfo_endpoint === undefined
          ? idToken
          : mergeClaims(idToken, await client.fetchUserInfo(config, tokens.access_token, String(idToken.sub)));
      return { ...personIn(claims, this.#options), path: Buffer.from(path, 'base64url').toString() };
    } catch (error) {
      throw error instanceof ControllerError
        ? error
        : signInFailed(`${this.title} did not sign you in: ${reasonOf(error)}`, error);
    }
  }

  /**
   * Redeems the authorization code. Discovery lists the authentication methods of the provider, but not the one that is
   * registered for this client, so the other method is tried once if the client is rejected.
   */
  async #exchangeCode(config: Configuration, url: URL, checks: AuthorizationCodeGrantChecks) {
    const exchange = async (method: AuthMethod) => {
      const [client, configWithMethod] = await this.#configuration(method);
      const tokens = await client.authorizationCodeGrant(configWithMethod, url, checks);
      this.#authMethod = method;
      return tokens;
    };
    const offersPost = config.serverMetadata().token_endpoint_auth_methods_supported?.includes('client_secret_post');
    const first = this.#authMethod ?? (offersPost === false ? 'client_secret_basic' : 'client_secret_post');
    try {
      return await exchange(first);
    } catch (error) {
      if (this.#options.clientSecret === undefined || !isClientRejected(error)) throw error;
      return exchange(first === 'client_secret_post' ? 'client_secret_basic' : 'client_secret_post');
    }
  }

  #derive(purpose: string, cookie: string): string {
    return createHmac('sha256', this.#key).update(`${purpose} ${cookie}`).digest('base64url');
  }

  /** Returns the discovered configuration. A failure is not cached. */
  #configuration(method: AuthMethod = 'client_secret_post'): Promise<readonly [Client, Configuration]> {
    const configuration =
      this.#configurations.get(method) ??
      this.#discover(method).catch((error: unknown) => {
        this.#configurations.delete(method);
        throw signInFailed(`cannot load the OpenID configuration of ${this.title}: ${reasonOf(error)}`, error);
      });
    this.#configurations.set(method, configuration);
    return configuration;
  }

  async #discover(method: AuthMethod): Promise<readonly [Client, Configuration]> {
    const client = await import('openid-client');
    const { issuer, clientId, clientSecret, ca } = this.#options;
    const withSecret = method === 'client_secret_post' ? client.ClientSecretPost : client.ClientSecretBasic;
    const config = await client.discovery(
      new URL(issuer),
      clientId,
      clientSecret,
      clientSecret === undefined ? client.None() : withSecret(clientSecret),
      { [client.customFetch]: fetchWith(ca), timeout: REQUEST_TIMEOUT_S, execute: [client.enableNonRepudiationChecks] },
    );
    return [client, config];
  }
}

/** The fields that openid-client copies from an OAuth error response. */
interface OAuthError {
  readonly error?: string;
  readonly error_description?: string;
  readonly status?: number;
}

const oauthFields = (error: unknown): OAuthError => (error instanceof Error ? (error as OAuthError) : {});

function isClientRejected(error: unknown): boolean {
  const { error: code, status } = oauthFields(error);
  return status === 401 || (status === 400 && code === 'invalid_client');
}

function hintFor(cause: unknown): string {
  if (oauthFields(cause).error === 'invalid_scope') return 'An admin can set the requested scopes with --oidc-scopes.';
  if (isClientRejected(cause)) return 'An admin should check --oidc-client-id and --oidc-client-secret-file.';
  return "Try again. The controller's log has the details.";
}

const signInFailed = (message: string, cause?: unknown): ControllerError =>
  new ControllerError('sign_in_failed', message, { hint: hintFor(cause), cause });

/** Returns the provider's or the library's message, followed by the message of its cause. */
function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const { error: code, error_description: description } = oauthFields(error);
  const cause = error.cause instanceof Error ? `: ${error.cause.message}` : '';
  return `${description ?? code ?? error.message}${cause}`;
}
