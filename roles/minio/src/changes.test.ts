import { dnsCacheText } from './config.ts';
import { findLeftovers, leftoverWarnings } from './leftovers.ts';
import type { Params } from './params.ts';
import { closedConsolePorts, decideSettings, withUpdatesOff } from './settings.ts';

const on = (...value: readonly string[]) => ({ 'm-1': { is: 'value', value } }) as const;
const containing = (...texts: readonly string[]) => texts.map((text) => expect.stringContaining(text));

test.each([
  ['is off in a new cluster', {}, {}, 'off', []],
  ['stays off', on('MINIO_UPDATE'), {}, 'off', []],
  ['follows the site', on('MINIO_BROWSER'), { MINIO_UPDATE: 'on' }, 'on', []],
  ['does not restart a cluster that has it on', on('MINIO_BROWSER'), {}, undefined, ['dl.min.io']],
])('the update check %s', (_, current, settings, value, warnings) => {
  const params = { settings } as Params;
  const decided = { deployment: null, ...decideSettings(params, current) };
  expect(withUpdatesOff(params, decided).settings.MINIO_UPDATE).toBe(value);
  expect(decided.warnings).toEqual(containing(...warnings));
});

test('refuses to remove the key server', () => {
  const decide = (allowDataLoss: boolean) => () =>
    decideSettings({ settings: {}, allowDataLoss } as Params, on('MINIO_KMS_SECRET_KEY_FILE'));
  expect(decide(false)).toThrow('cannot read its encrypted data');
  expect(decide(true)).not.toThrow();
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
