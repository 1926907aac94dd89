import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import type { Reply } from '../../host/api/transport.ts';
import { CLUSTER_ROUTES } from './cluster-routes.ts';
import { INDEX_ROUTES } from './index-routes.ts';
import { SNAPSHOT_ROUTES } from './snapshot-routes.ts';
import { ApiError, type FakeCluster, reject } from './state.ts';

interface Request {
  readonly method: string;
  readonly path: string;
  readonly body?: Buffer | undefined;
  readonly login?: string | undefined;
}

const ROUTES = Object.entries({ ...CLUSTER_ROUTES, ...SNAPSHOT_ROUTES, ...INDEX_ROUTES }).map(
  ([route, handle]) => [new RegExp(`^${route.replaceAll('*', '([^/]+)')}$`), handle] as const,
);

type Path = readonly string[];

/** Returns the rest of a path below a key. */
function below(key: string, path: Path): readonly Path[] {
  const [first, ...rest] = path;
  if (first === '**') return [path, ...below(key, rest)];
  return first === '*' || first === key ? [rest] : [];
}

/** Applies `filter_path`, which also drops empty objects and arrays. */
function filtered(value: unknown, paths: readonly Path[]): unknown {
  const isSelected = paths.some(({ length }) => length === 0);
  if (typeof value !== 'object' || value === null) return isSelected ? value : undefined;
  const pathsAt = (key: string) =>
    isSelected || Array.isArray(value) ? paths : paths.flatMap((path) => below(key, path));
  const kept = Object.entries(value)
    .map(([key, inner]) => [key, filtered(inner, pathsAt(key))])
    .filter(([, inner]) => inner !== undefined);
  if (kept.length === 0) return undefined;
  return Array.isArray(value) ? kept.map(([, inner]) => inner) : Object.fromEntries(kept);
}

function dispatch(cluster: FakeCluster, { method, path, body }: Request): unknown {
  const [pathname, search] = path.split('?');
  const query = new URLSearchParams(search);
  for (const [pattern, handle] of ROUTES) {
    const match = pattern.exec(`${method} ${pathname}`);
    if (match === null) continue;
    const [first = '', second = ''] = match.slice(1).map(decodeURIComponent);
    const reply = handle(cluster, { names: [first, second], query, body: body?.toString() ?? '' });
    const paths = query
      .get('filter_path')
      ?.split(',')
      .map((filter) => filter.split('.'));
    return paths === undefined ? reply : (filtered(reply, paths) ?? {});
  }
  return reject(400, 'no handler found');
}

/** `fileRealm` is the node's file `users`. The fake accepts any password for those. */
export function respond(cluster: FakeCluster, request: Request, fileRealm = ''): Reply {
  const { login = '' } = request;
  const isFileUser = fileRealm.split('\n').some((line) => line.startsWith(`${login.split(':', 1)}:`));
  cluster.allocate();
  try {
    if (cluster.password !== undefined && login !== `elastic:${cluster.password}` && !isFileUser)
      reject(401, 'security_exception');
    const reply = dispatch(cluster, request) ?? { acknowledged: true };
    return { status: 200, body: Buffer.from(typeof reply === 'string' ? reply : JSON.stringify(reply)) };
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    return { status: error.status, body: Buffer.from(JSON.stringify({ error: { type: error.message } })) };
  }
}

/** Serves a cluster without security on a loopback port. */
export async function serve(cluster: FakeCluster): Promise<AsyncDisposable & { readonly url: string }> {
  const server = createServer(async (request, response) => {
    const { method = '', url: path = '' } = request;
    const { status, body } = respond(cluster, { method, path, body: await buffer(request) });
    response.writeHead(status).end(body);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    [Symbol.asyncDispose]: () => server[Symbol.asyncDispose](),
  };
}
