import { readPools } from './answers.ts';
import { dnsCacheText, poolsText } from './config.ts';
import { findLeftovers, leftoverWarnings } from './leftovers.ts';
import type { Params } from './params.ts';
import { closedConsolePorts, decideSettings, requireSettings, withUpdatesOff } from './settings.ts';
import { schemeWarnings } from './tls.ts';

const on = (...value: readonly string[]) => ({ 'm-1': { is: 'value', value } }) as const;
const member = (name: string, currentKey = 'none', declaredKey = 'none') =>
  ({ 'm-1': { is: 'value', value: { names: [name], currentKey, declaredKey } } }) as const;
const containing = (...texts: readonly string[]) => texts.map((text) => expect.stringContaining(text));

test.each([
  ['is off in a new cluster', {}, {}, 'off', []],
  ['stays off', member('MINIO_UPDATE'), {}, 'off', []],
  ['follows the site', member('MINIO_BROWSER'), { MINIO_UPDATE: 'on' }, 'on', []],
  ['does not restart a cluster that has it on', member('MINIO_BROWSER'), {}, undefined, ['dl.min.io']],
])('the update check %s', (_, current, settings, value, warnings) => {
  const params = { settings } as Params;
  const decided = { deployment: null, ...decideSettings(params, current) };
  expect(withUpdatesOff(params, decided).settings.MINIO_UPDATE).toBe(value);
  expect(decided.warnings).toEqual(containing(...warnings));
});

test.each(['none', 'server', 'another hash'])('refuses to replace the KMS key with %s', (declared) => {
  const decide = (allowKeyChange: boolean, current: string) => () =>
    decideSettings({ settings: {}, allowKeyChange } as Params, member('MINIO_CONFIG_ENV_FILE', current, declared));
  expect(decide(false, 'a hash')).toThrow('could not read its encrypted data');
  expect(decide(true, 'a hash')).not.toThrow();
  expect(decide(false, declared)).not.toThrow();
});

test('does not treat a member whose settings are unknown as new', () => {
  expect(() => requireSettings({}, on('a pool'))).toThrow("cannot read MinIO's settings on m-1");
});

test('warns about settings that a parameter overrides', () => {
  const settings: Params['settings'] = { MINIO_ADDRESS: ':9001', MINIO_MEMLIMIT: '2GiB' };
  expect(decideSettings({ settings } as Params, {}).warnings).toEqual(containing('MINIO_ADDRESS has no effect'));
});

test("does not override the site's DNS cache time", () => {
  expect(dnsCacheText({ settings: {} })).toContain('--dns-cache-ttl 15s\n');
  expect(dnsCacheText({ settings: { MINIO_DNS_CACHE_TTL: '1m' } })).not.toContain('--dns-cache-ttl');
});

test('warns about access that outlives its declaration, unless the site turns it off', () => {
  const recorded = on('user app', 'anonymous open', 'anonymous closed', 'bucket open', 'bucket closed');
  const buckets: Params['buckets'] = [{ name: 'open' }, { name: 'closed', anonymous: 'none' }];
  expect(leftoverWarnings(findLeftovers({ buckets, policies: {}, users: [] }, recorded))).toEqual(
    containing('app is no longer declared, but can still log in', 'open stays open'),
  );
});

test("announces that the console's port closes only if the console is off", () => {
  expect(closedConsolePorts({ MINIO_CONSOLE_ADDRESS: ':9001' })).toEqual(['tcp/9001']);
  expect(closedConsolePorts({ MINIO_CONSOLE_ADDRESS: ':9001', MINIO_BROWSER: 'on' })).toEqual([]);
});

test.each([true, false])('warns if a single server with tls: %s changes its scheme', (tls) => {
  const content = poolsText([{ hosts: ['m-1'], drives: ['/a'], setSize: 1 }], { port: 9000, tls } as Params);
  const pools = { 'm-1': { is: 'value', value: readPools({ content, size: 1, mode: 0o440 }) ?? [] } } as const;
  expect(schemeWarnings({ tls } as Params, pools)).toEqual([]);
  expect(schemeWarnings({ tls: !tls } as Params, pools)).toEqual(containing('MinIO will switch'));
});
