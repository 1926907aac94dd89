import type { Params } from './params.ts';
import { refuseUnsafeChanges } from './unsafe-changes.ts';

const params = { directories: { cdc: '/new' }, ports: { peer: 7002 }, release: { version: '3.11.19' } } as Params;
const changeFrom =
  (value: string, ...members: readonly string[]) =>
  () =>
    refuseUnsafeChanges({ a: { is: 'value', value } }, members, params);

test('the directory for change data capture can only move while that is off', () => {
  expect(changeFrom('cdc_enabled: true\ncdc_raw_directory: "/old"\n', 'a')).toThrow('from /old to /new');
  expect(changeFrom('cdc_enabled: true\ncdc_raw_directory: "/new"\n', 'a')).not.toThrow();
  expect(changeFrom('cdc_raw_directory: "/old"\n', 'a')).not.toThrow();
});

test('on 3.11, only a single member can change its peer port', () => {
  expect(changeFrom('storage_port: 7000\n', 'a', 'b')).toThrow('from 7000 to 7002');
  expect(changeFrom('storage_port: 7000\n', 'a')).not.toThrow();
});
