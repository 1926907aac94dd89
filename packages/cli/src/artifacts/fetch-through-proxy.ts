/** Like `fetch`, but honours `https_proxy`, `http_proxy` and `no_proxy`. This machine is always reached directly. */
export function fetchThroughProxy(url: URL, init: RequestInit): Promise<Response> {
  const variable = (name: string): string => process.env[name] || process.env[name.toUpperCase()] || '';
  const proxyOf = (name: string): string => variable(name).replace(/^(?=.)(?!.*:\/\/)/, 'http://');
  const bypass = variable('no_proxy');
  const restore = process.getBuiltinModule('node:http').setGlobalProxyFromEnv({
    https_proxy: proxyOf('https_proxy'),
    http_proxy: proxyOf('http_proxy'),
    no_proxy: bypass === '*' ? bypass : `localhost,127.0.0.1,[::1],${bypass}`,
  });
  try {
    // `fetch` picks its connection pool synchronously, so requests to the controller never see the proxy.
    return fetch(url, init);
  } finally {
    restore();
  }
}

export const isLoopback = ({ hostname }: URL): boolean => /^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname);

/** `fetch` only says "fetch failed", and has the reason in `cause`. */
export const reasonOf = (error: unknown): string =>
  ((error instanceof Error && error.cause instanceof Error ? error.cause : error) as Error).message;
