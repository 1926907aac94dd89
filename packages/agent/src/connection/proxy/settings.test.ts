import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseProxy, proxyFor, proxyInEnvironment, readProxyFile } from './settings.ts';

test.each([
  ['https://a.example.net', 'example.net', true],
  ['https://example.net', 'other, .Example.net', true],
  ['https://badexample.net', 'example.net', false],
  ['https://example.net', '*', true],
  ['https://example.net', '', false],
  ['https://10.1.2.3:7443', '10.0.0.0/8', true],
  ['https://10.1.2.3', '2.3,10.1.2.30,10.0.0.0/99,::/0', false],
  ['https://[fd00::1]', 'fd00::/8', true],
])('%s with no_proxy=%s is direct: %s', (url, list, isDirect) => {
  expect(proxyFor(new URL(url), { https_proxy: 'proxy:3128', no_proxy: list }) === undefined).toBe(isDirect);
});

test.each([
  ['*.a.example, *.b.example', '.a.example, .b.example'],
  ['localhost,*', '*'],
])('saves no_proxy=%s in a form that curl understands', (given, saved) => {
  expect(proxyInEnvironment({ https_proxy: 'proxy', no_proxy: given })?.no_proxy).toBe(saved);
});

test('parses proxy URLs as curl does', () => {
  expect(parseProxy('proxy')).toEqual({ host: 'proxy', port: 1080 });
  expect(parseProxy('http://me:a%40b@[::1]:80/')).toEqual({
    host: '::1',
    port: 80,
    authorization: `Basic ${btoa('me:a@b')}`,
  });
  expect(() => parseProxy('socks5://proxy:1080')).toThrow('unsupported proxy URL');
});

test('prefers lowercase variables, and ignores no_proxy without a proxy', () => {
  expect(proxyInEnvironment({ https_proxy: 'a:1', HTTPS_PROXY: 'b:1', NO_PROXY: 'c' })).toEqual({
    https_proxy: 'a:1',
    no_proxy: 'c',
  });
  expect(proxyInEnvironment({ no_proxy: 'c', https_proxy: '' })).toBeUndefined();
});

test('the file may be missing or have comments, but not unknown lines', () => {
  const directory = mkdtempSync(join(tmpdir(), 'proxy-'));
  const file = join(directory, 'proxy.env');
  try {
    expect(readProxyFile(file)).toEqual({});
    writeFileSync(file, '# office\nhttps_proxy=http://a:1\nhttp_proxy=\n');
    expect(readProxyFile(file)).toEqual({ https_proxy: 'http://a:1' });
    for (const line of ['all_proxy=a:1', 'https_proxy="a:1"']) {
      writeFileSync(file, `\n${line}\n`);
      expect(() => readProxyFile(file)).toThrow(`${file}:2: expected`);
    }
  } finally {
    rmSync(directory, { recursive: true });
  }
});
