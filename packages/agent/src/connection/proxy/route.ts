import { Agent as HttpAgent, request } from 'node:http';
import { Agent as HttpsAgent, type RequestOptions } from 'node:https';
import type { Duplex } from 'node:stream';
import { type ConnectionOptions, connect } from 'node:tls';
import { type ProxyServer, type ProxySettings, proxyFor } from './settings.ts';

const CONNECT_TIMEOUT_MS = 20_000;

const HINTS: Readonly<Record<number, string>> = {
  403: '; allow CONNECT to this port (in Squid: acl SSL_ports)',
  407: '; check the user and password in the proxy URL',
};

const authorityOf = (host: string, port: number | string): string =>
  `${host.includes(':') ? `[${host}]` : host}:${port}`;

/** Returns the `agent` option for one request to `url`. It is `false` for a direct connection. */
export function routeTo(url: URL, settings: ProxySettings): HttpAgent | false {
  const proxy = proxyFor(url, settings);
  if (proxy === undefined) return false;
  if (url.protocol !== 'http:') return new TunnelAgent(proxy);
  const { username, password } = new URL(`http://${settings.http_proxy?.replace(/^http:\/\//i, '')}`);
  const credentials = username === '' ? '' : `${username}:${password}@`;
  return new HttpAgent({ proxyEnv: { http_proxy: `http://${credentials}${authorityOf(proxy.host, proxy.port)}` } });
}

/**
 * Opens TLS connections through CONNECT. Node's own `proxyEnv` has no timeout for the TLS handshake inside the tunnel,
 * so a stalled proxy would keep the agent offline forever.
 */
class TunnelAgent extends HttpsAgent {
  readonly #proxy: ProxyServer;

  constructor(proxy: ProxyServer) {
    super();
    this.#proxy = proxy;
  }

  override createConnection(options: RequestOptions, done?: (error: Error | null, socket: Duplex) => void): undefined {
    const { host, port, authorization } = this.#proxy;
    const target = authorityOf(options.host ?? '', options.port ?? 443);
    const headers = { host: target, ...(authorization === undefined ? {} : { 'proxy-authorization': authorization }) };
    const timeout = options.timeout ?? CONNECT_TIMEOUT_MS;
    const tunnel = request({ host, port, method: 'CONNECT', path: target, headers, agent: false, timeout });
    const fail = (reason: string, code?: string) =>
      done?.(Object.assign(new Error(`proxy ${authorityOf(host, port)}: ${reason}`), { code }), undefined as never);
    tunnel.on('timeout', () => tunnel.destroy(new Error(`no response within ${timeout} ms`)));
    tunnel.on('error', (error: NodeJS.ErrnoException) => fail(error.message, error.code));
    tunnel.on('connect', ({ statusCode = 0 }, socket) => {
      socket.setTimeout(0);
      if (statusCode === 200) return done?.(null, connect({ ...(options as ConnectionOptions), socket }));
      socket.destroy();
      fail(`CONNECT ${target} returned ${statusCode}${HINTS[statusCode] ?? ''}`);
    });
    tunnel.end();
  }
}
