import { readFileSync } from 'node:fs';
import { BlockList, isIP } from 'node:net';
import { AgentError, codeOf } from '../../error.ts';
import { TUNNEL_URL } from '../../layout.ts';

const NAMES = ['https_proxy', 'http_proxy', 'no_proxy'] as const;

/** The usual proxy variables, which have the same meaning as for curl. */
export type ProxySettings = Readonly<Partial<Record<(typeof NAMES)[number], string>>>;

export interface ProxyServer {
  readonly host: string;
  readonly port: number;
  /** The value of the Proxy-Authorization header, if the URL has credentials. */
  readonly authorization?: string;
}

/** Returns the proxy variables of an environment, or undefined if it names no proxy. */
export function proxyInEnvironment(
  environment: Readonly<Record<string, string | undefined>>,
): ProxySettings | undefined {
  const settings: ProxySettings = Object.fromEntries(
    NAMES.flatMap((name) => {
      const value = (environment[name] || environment[name.toUpperCase()])?.replace(/\s+/g, ' ').trim();
      return value ? [[name, name === 'no_proxy' ? forCurl(value) : value]] : [];
    }),
  );
  return (settings.https_proxy ?? settings.http_proxy) === undefined ? undefined : settings;
}

/** curl reads the saved settings too. It understands `*` only as the whole list. */
const forCurl = (list: string): string =>
  list.split(/[\s,]+/).includes('*') ? '*' : list.replace(/(^|[\s,])\*\./g, '$1.');

/** Formats settings as `NAME=VALUE` lines. Shell scripts read the file too, so values are never quoted. */
export const proxyFileText = (settings: ProxySettings): string =>
  Object.entries(settings)
    .map(([name, value]) => `${name}=${value}\n`)
    .join('');

/**
 * Reads the host's proxy settings. A missing file means direct connections.
 * @throws AgentError `bad_proxy` if a line is not understood
 */
export function readProxyFile(path: string | undefined): ProxySettings {
  let text = '';
  try {
    if (path !== undefined) text = readFileSync(path, 'utf8');
  } catch (error) {
    if (codeOf(error) !== 'ENOENT') throw error;
  }
  return Object.fromEntries(
    text.split('\n').flatMap((line, index) => {
      if (/^\s*(#|$)/.test(line)) return [];
      const [, name, value] = /^(https?_proxy|no_proxy)=((?!["']).*)$/.exec(line) ?? [];
      if (name !== undefined) return value ? [[name, value]] : [];
      throw new AgentError('bad_proxy', `${path}:${index + 1}: expected ${NAMES.join('=, ')}= and an unquoted value`);
    }),
  );
}

/** Returns the proxy for a URL, or undefined to connect directly. */
export function proxyFor(url: URL, settings: ProxySettings): ProxyServer | undefined {
  const proxy = url.protocol === 'http:' ? settings.http_proxy : settings.https_proxy;
  if (proxy === undefined || url.origin === TUNNEL_URL || isBypassed(bareHost(url), settings.no_proxy ?? ''))
    return undefined;
  return parseProxy(proxy);
}

/** @throws AgentError `bad_proxy`. The message omits the URL, which may contain a password. */
export function parseProxy(text: string): ProxyServer {
  const url = URL.parse(text.includes('://') ? text : `http://${text}`);
  if (url?.protocol !== 'http:')
    throw new AgentError('bad_proxy', 'unsupported proxy URL: expected http://[USER:PASSWORD@]HOST:PORT');
  // URL omits port 80. Without a port, curl uses 1080.
  const server = { host: bareHost(url), port: Number(url.port || (/:80\/?$/.test(text) ? 80 : 1080)) };
  if (url.username === '') return server;
  const credentials = Buffer.from(`${decodeURIComponent(url.username)}:${decodeURIComponent(url.password)}`);
  return { ...server, authorization: `Basic ${credentials.toString('base64')}` };
}

export const bareHost = (url: URL): string => url.hostname.replace(/^\[(.*)\]$/, '$1');

/** An entry is `*`, a domain with its subdomains, an address or a network. Node's own rules match fewer hosts. */
function isBypassed(host: string, list: string): boolean {
  return list
    .toLowerCase()
    .split(/[\s,]+/)
    .some((entry) => {
      if (entry === '*') return true;
      if (isIP(host) !== 0) return isInNetwork(host, entry);
      const domain = entry.replace(/^\*?\./, '');
      return domain !== '' && `.${host}`.endsWith(`.${domain}`);
    });
}

function isInNetwork(address: string, entry: string): boolean {
  const [, network = '', prefix] = /^([^/]+)(?:\/(\d+))?$/.exec(entry) ?? [];
  const [family, bits] = isIP(address) === 6 ? (['ipv6', 128] as const) : (['ipv4', 32] as const);
  if (isIP(network) !== isIP(address) || Number(prefix) > bits) return false;
  const list = new BlockList();
  list.addSubnet(network, Number(prefix ?? bits), family);
  return list.check(address, family);
}
