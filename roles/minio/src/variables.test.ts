import type { Params } from './params.ts';
import { decideSettings } from './settings.ts';

const decide = (...names: readonly string[]) =>
  decideSettings({ settings: Object.fromEntries(names.map((name) => [name, 'x'])) } as Params, {});

test('warns about a truncated name, unless it is a variable too', () => {
  expect(decide('MINIO_PUBLIC_IP', 'MINIO_BROWSER', 'MINIO_OF_A_LATER_RELEASE').warnings).toEqual([
    'settings.MINIO_PUBLIC_IP is not a known MinIO variable [hint: did you mean MINIO_PUBLIC_IPS?] [code: setting_not_in_effect]',
  ]);
});

test('lists the settings of named targets and key servers as unverified', () => {
  const names = ['MINIO_NOTIFY_WEBHOOK_ENABLE_SHOP', 'MINIO_KMS_KES_ENDPOINT'];
  expect(decide(...names, 'MINIO_BROWSER').unverified).toEqual(names);
});
