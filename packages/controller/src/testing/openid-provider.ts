import { createHash, generateKeyPairSync, randomUUID, sign } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { HostCa } from '../pki/ca/host-ca.ts';
import type { SignInOptions } from '../server/open-provider.ts';

interface PendingLogin {
  readonly nonce: string;
  readonly challenge: string;
  readonly redirect: string;
}

const base64 = (value: unknown): string => Buffer.from(JSON.stringify(value)).toString('base64url');

/** A minimal OpenID provider on loopback, with its own CA. It signs in every visitor as the user in `claims`. */
export class OpenIdProvider {
  readonly clientId = 'rolecall';
  readonly clientSecret = randomUUID();
  /** The user's claims. They can also override protocol claims such as `nonce` or `aud`. */
  claims: Record<string, unknown> = {};
  /** The claims of the UserInfo endpoint. Without them, there is no such endpoint. */
  userInfo: Record<string, unknown> | undefined;
  /** Sign tokens with a key that is not published. */
  isForged = false;
  /** The only client authentication method that the token endpoint accepts. */
  clientAuth: 'post' | 'basic' = 'post';
  /** Overrides for the discovery document. */
  metadata: Record<string, unknown> = {};
  /** The method of each request to the token endpoint, in order. */
  readonly tokenRequests: ('post' | 'basic')[] = [];
  readonly #directory = mkdtempSync(join(tmpdir(), 'rolecall-openid-'));
  readonly #keys = [0, 1].map(() => generateKeyPairSync('ec', { namedCurve: 'P-256' }));
  readonly #codes = new Map<string, PendingLogin>();
  #server: Server | undefined;

  static async open(): Promise<OpenIdProvider> {
    const provider = new OpenIdProvider();
    const ca = await HostCa.open(join(provider.#directory, 'ca'));
    const { key, certificate } = await ca.serverIdentity(['127.0.0.1', 'localhost']);
    provider.#server = createServer({ key, cert: certificate }, (request, response) => {
      provider.#handle(request, response).catch(() => response.writeHead(400).end('{"error":"invalid_request"}'));
    });
    provider.#server.listen(0, '127.0.0.1');
    await once(provider.#server, 'listening');
    return provider;
  }

  get issuer(): string {
    return `https://127.0.0.1:${(this.#server?.address() as AddressInfo | undefined)?.port}`;
  }

  /** Returns the controller options for signing in through this provider. `groups` is written to the groups file. */
  options(groups: unknown): SignInOptions {
    return {
      ...{ issuer: this.issuer, clientId: this.clientId, groupsClaim: 'groups', nameClaim: 'email', lookMs: 20 },
      clientSecretFile: this.file('secret', `${this.clientSecret}\n`),
      groupsFile: this.file('groups.json', JSON.stringify(groups)),
      caFile: join(this.#directory, 'ca', 'ca.crt'),
    };
  }

  /** Writes a file in the provider's temporary directory and returns its path. */
  file(name: string, text: string): string {
    const path = join(this.#directory, name);
    writeFileSync(path, text);
    return path;
  }

  async close(): Promise<void> {
    const server = this.#server;
    if (server !== undefined) {
      server.close();
      server.closeAllConnections();
      await once(server, 'close');
    }
    rmSync(this.#directory, { recursive: true, force: true });
  }

  async #handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const url = new URL(request.url ?? '/', this.issuer);
    const json = (body: unknown) =>
      response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(body));
    switch (url.pathname) {
      case '/.well-known/openid-configuration':
        return void json(this.#metadata());
      case '/keys': {
        const [own] = this.#keys;
        return void json({
          keys: [{ ...own?.publicKey.export({ format: 'jwk' }), kid: 'one', alg: 'ES256', use: 'sig' }],
        });
      }
      case '/authorize':
        return this.#authorize(url.searchParams, response);
      case '/userinfo':
        return void json(this.userInfo);
      case '/token':
        return this.#exchange(request, response);
      default:
        response.writeHead(404).end();
    }
  }

  #metadata() {
    return {
      issuer: this.issuer,
      authorization_endpoint: `${this.issuer}/authorize`,
      token_endpoint: `${this.issuer}/token`,
      jwks_uri: `${this.issuer}/keys`,
      response_types_supported: ['code'],
      subject_types_supported: ['public'],
      id_token_signing_alg_values_supported: ['ES256'],
      scopes_supported: ['openid', 'email', 'groups'],
      ...(this.userInfo && { userinfo_endpoint: `${this.issuer}/userinfo` }),
      ...this.metadata,
    };
  }

  /** Redirects immediately, as a provider does for a user who is already signed in. */
  #authorize(params: URLSearchParams, response: ServerResponse): void {
    const code = randomUUID();
    const [nonce, challenge, redirect] = ['nonce', 'code_challenge', 'redirect_uri'].map(
      (name) => params.get(name) ?? '',
    );
    if (!nonce || !challenge || !redirect || params.get('code_challenge_method') !== 'S256')
      throw new Error('not asked so');
    this.#codes.set(code, { nonce, challenge, redirect });
    const redirectUrl = new URL(redirect);
    redirectUrl.search = new URLSearchParams({ code, state: params.get('state') ?? '' }).toString();
    response.writeHead(302, { location: redirectUrl.href }).end();
  }

  async #exchange(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const form = new URLSearchParams(await textOf(request));
    const basic = /^Basic (.+)$/.exec(request.headers.authorization ?? '')?.[1];
    const method = basic === undefined ? 'post' : 'basic';
    this.tokenRequests.push(method);
    const [id, secret] =
      basic === undefined
        ? [form.get('client_id'), form.get('client_secret')]
        : atob(basic).split(':').map(decodeURIComponent);
    const isClient = method === this.clientAuth && id === this.clientId && secret === this.clientSecret;
    const body = isClient ? this.#token(form) : { error: 'invalid_client' };
    response.writeHead(isClient ? 200 : 401, { 'content-type': 'application/json' }).end(JSON.stringify(body));
  }

  #token(params: URLSearchParams): unknown {
    const code = params.get('code') ?? '';
    const pending = this.#codes.get(code);
    this.#codes.delete(code);
    const challenge = createHash('sha256')
      .update(params.get('code_verifier') ?? '')
      .digest('base64url');
    if (pending?.challenge !== challenge || pending.redirect !== params.get('redirect_uri')) throw new Error('no');
    const now = Math.floor(Date.now() / 1_000);
    const claims = {
      ...{ iss: this.issuer, aud: this.clientId, sub: 'person-1', iat: now, exp: now + 60, nonce: pending.nonce },
      ...this.claims,
    };
    return { access_token: randomUUID(), token_type: 'Bearer', expires_in: 60, id_token: this.sign(claims) };
  }

  /** Returns a token with exactly these claims. */
  sign(claims: object): string {
    const text = `${base64({ alg: 'ES256', kid: 'one' })}.${base64(claims)}`;
    const key = this.#keys[this.isForged ? 1 : 0]?.privateKey;
    if (key === undefined) throw new Error('it has two keys');
    const signature = sign('sha256', Buffer.from(text), { key, dsaEncoding: 'ieee-p1363' }).toString('base64url');
    return `${text}.${signature}`;
  }
}

async function textOf(request: IncomingMessage): Promise<string> {
  let text = '';
  for await (const chunk of request) text += String(chunk);
  return text;
}
