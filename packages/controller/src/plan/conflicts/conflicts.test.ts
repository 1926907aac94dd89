import type { Declared, HostName, UseName } from '@rolecall/protocol';
import { Claims } from './conflicts.ts';

const declared = (kind: string, key: string, params: object): Declared =>
  ({ kind, key, params, source: { file: 'roles.ts', line: 7, column: 1 } }) as unknown as Declared;
const add = (claims: Claims, use: string, resource: Declared): void =>
  claims.add('a' as HostName, use as UseName, [resource]);

test('lets roles own different blocks of a file, and checks each against all the others', () => {
  const claims = new Claims();
  const block = (name: string, text: string) => declared('file', '/x', { path: '/x', blocks: { [name]: text } });
  add(claims, 'one', block('a', '1'));
  add(claims, 'two', block('b', '2'));
  expect(() => add(claims, 'three', block('a', '3'))).toThrow(
    'three and one have conflicting declarations of the block a of file /x on a (also declared at roles.ts:7:1)',
  );
  expect(claims.claimantOf('a' as HostName, 'file:/x')).toBe('one');
});

test('requires agreement only on properties that both roles set', () => {
  const claims = new Claims();
  const directory = (more: object) => declared('directory', '/srv/app', { path: '/srv/app', ...more });
  add(claims, 'one', directory({ owner: 'app' }));
  add(claims, 'two', directory({}));
  add(claims, 'three', directory({ mode: 0o750 }));
  expect(() => add(claims, 'four', directory({ owner: 'root' }))).toThrow(
    'four and one have conflicting declarations of the owner of directory /srv/app on a',
  );
  add(claims, 'one', declared('group', 'app', { name: 'app', system: true }));
  expect(() => add(claims, 'two', declared('group', 'app', { name: 'app', system: false }))).toThrow(
    'conflicting declarations of system of group app',
  );
});

test('requires identical parameters for all other kinds', () => {
  const claims = new Claims();
  add(claims, 'one', declared('link', '/x', { path: '/x', target: 'a' }));
  add(claims, 'two', declared('link', '/x', { path: '/x', target: 'a' }));
  expect(() => add(claims, 'three', declared('link', '/x', { path: '/x', target: 'b' }))).toThrow(
    'three and one have conflicting declarations of link /x on a',
  );
});

test('lets two releases install the runtime of host programs with different scripts', () => {
  const claims = new Claims();
  const install = (script: string) => declared('command', 'install Node for host programs', { argv: [script] });
  add(claims, 'one', install('old'));
  expect(() => add(claims, 'two', install('new'))).not.toThrow();
});
