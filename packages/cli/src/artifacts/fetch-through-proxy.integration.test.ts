import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { promisify } from 'node:util';
import { startProxy } from '../../../agent/src/testing/proxy.ts';

/** Runs in its own process, because the proxy is a setting of the process. */
const SCRIPT = `
const { fetchThroughProxy } = await import(${JSON.stringify(new URL('./fetch-through-proxy.ts', import.meta.url))});
const url = process.argv[1];
console.log(await (await fetchThroughProxy(new URL(url), {})).text());
console.log(await (await fetch(url)).text());`;

test('only downloads use the proxy, and only for other machines', async () => {
  const server = createServer((_, response) => response.end('direct'));
  await once(server.listen(0, '127.0.0.2'), 'listening');
  const url = new URL(`http://127.0.0.2:${(server.address() as AddressInfo).port}/tool`);
  const proxy = await startProxy(url);
  const download = async (env: NodeJS.ProcessEnv) =>
    (await promisify(execFile)(process.execPath, ['--input-type=module', '-e', SCRIPT, url.href], { env })).stdout;
  try {
    expect(await download({ HTTP_PROXY: new URL(proxy.url).host })).toBe('from the proxy\ndirect\n');
    expect(await download({ http_proxy: proxy.url, no_proxy: '127.0.0.2' })).toBe('direct\ndirect\n');
    expect(await download({})).toBe('direct\ndirect\n');
    expect(proxy.requests).toEqual([`GET ${url.href}`]);
  } finally {
    proxy.stop();
    server.close();
  }
});
