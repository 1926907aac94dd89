import { spawnSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { fetchThroughProxy, isLoopback, reasonOf } from './fetch-through-proxy.ts';

const TIMEOUT_MS = 30_000;
/** The limit that the OCI distribution specification suggests for a manifest. */
const MAX_BODY_BYTES = 4 * 1024 ** 2;

/** With the index types, the digest covers every architecture. */
const MANIFEST_TYPES = [
  'application/vnd.oci.image.index.v1+json',
  'application/vnd.docker.distribution.manifest.list.v2+json',
  'application/vnd.oci.image.manifest.v1+json',
  'application/vnd.docker.distribution.manifest.v2+json',
].join(', ');

const get = (url: URL, headers: Record<string, string>): Promise<Response> =>
  fetchThroughProxy(url, { headers, signal: AbortSignal.timeout(TIMEOUT_MS) });

async function bodyOf(response: Response): Promise<Buffer> {
  let body = Buffer.alloc(0);
  for await (const chunk of response.body ?? []) {
    body = Buffer.concat([body, chunk]);
    if (body.length > MAX_BODY_BYTES) throw new Error('the response is too large');
  }
  return body;
}

interface DockerConfig {
  readonly auths?: Record<string, { readonly auth?: string }>;
  readonly credsStore?: string;
  readonly credHelpers?: Record<string, string>;
}

/** Returns the Authorization header for the login that `docker login` has stored. */
function storedLogin(registry: string): { readonly authorization?: string } {
  const path = join(process.env.DOCKER_CONFIG ?? join(homedir(), '.docker'), 'config.json');
  const config: DockerConfig = existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : {};
  const server = registry === 'docker.io' ? 'https://index.docker.io/v1/' : registry;
  const helper = config.credHelpers?.[server] ?? config.credsStore;
  const options = { input: server, encoding: 'utf8', timeout: TIMEOUT_MS } as const;
  const stored = helper ? spawnSync(`docker-credential-${helper}`, ['get'], options) : undefined;
  const { Username, Secret } = stored?.status === 0 ? JSON.parse(stored.stdout) : { Username: '', Secret: '' };
  const auth = Username ? Buffer.from(`${Username}:${Secret}`).toString('base64') : config.auths?.[server]?.auth;
  return auth ? { authorization: `Basic ${auth}` } : {};
}

/** Returns the headers that answer a registry's WWW-Authenticate challenge. */
async function authorize(challenge: string, registry: string): Promise<Record<string, string>> {
  const login = storedLogin(registry);
  if (!/^bearer /i.test(challenge)) return login;
  const fields = [...challenge.matchAll(/(\w+)="([^"]*)"/g)].map(([, name, value]) => [name, value]);
  const { realm, service, scope } = Object.fromEntries(fields);
  const url = new URL(realm);
  if (url.protocol !== 'https:' && !isLoopback(url)) throw new Error(`its token server ${url.host} has no TLS`);
  for (const [name, value] of Object.entries({ service, scope })) if (value) url.searchParams.set(name, value);
  const response = await get(url, login);
  const body = await bodyOf(response);
  if (!response.ok) return {};
  const { token, access_token } = JSON.parse(body.toString());
  return { authorization: `Bearer ${token ?? access_token}` };
}

async function fetchManifest(registry: string, repository: string, tag: string): Promise<Response> {
  const host = registry === 'docker.io' ? 'registry-1.docker.io' : registry;
  const url = new URL(`https://${host}/v2/${repository}/manifests/${tag}`);
  const accept = { accept: MANIFEST_TYPES };
  const first = await get(url, accept).catch((error: unknown) => {
    // Like Docker, allow plain HTTP for a registry on this machine.
    if (!isLoopback(url)) throw error;
    url.protocol = 'http:';
    return get(url, accept);
  });
  if (first.status !== 401) return first;
  await first.body?.cancel();
  return get(url, { ...accept, ...(await authorize(first.headers.get('www-authenticate') ?? '', registry)) });
}

/** Returns the digest, in hexadecimal, that a reference such as `docker.io/library/redis:7.4` has now. */
export async function resolveTag(image: string): Promise<string> {
  const [, registry = '', repository = '', tag = ''] = /^([^/]+)\/(.+):([^:/]+)$/.exec(image) ?? [];
  let hint = 'check the network, or use --mirror';
  try {
    const response = await fetchManifest(registry, repository, tag);
    const manifest = await bodyOf(response);
    if (response.status === 404) hint = "check the image's name and tag";
    if (response.status === 401 || response.status === 403)
      hint = `check the image's name, or log in with: docker login ${registry}`;
    if (!response.ok) throw new Error(`the registry returned ${response.status}`);
    // A captive portal or a proxy's error page may return 200 too.
    if (!/"schemaVersion"\s*:\s*2\b/.test(manifest.toString())) throw new Error('the response is not a manifest');
    return hash('sha256', manifest);
  } catch (cause) {
    throw new ControllerError('not_fetched', `failed to resolve the image ${image}: ${reasonOf(cause)}`, {
      hint,
      cause,
    });
  }
}
