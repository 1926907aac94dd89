import type { Declared, HostName } from '@rolecall/protocol';
import { forAgent, refuseUnknown } from './older-agents.ts';

const declared = (kind: string, params: object): Declared =>
  ({ kind, key: 'x', params, source: { file: 's', line: 1, column: 1 } }) as unknown as Declared;
const older = (kind: string, params: object) => forAgent(2, declared(kind, params)).params;

test('fills in the default owner, group and mode for an older agent', () => {
  expect(older('file', { path: '/a' })).toEqual({ path: '/a', owner: 'root', group: 'root', mode: 0o644 });
  expect(older('directory', { path: '/a', owner: 'app' })).toEqual({
    path: '/a',
    owner: 'app',
    group: 'root',
    mode: 0o755,
  });
});

test('drops parameters that an older agent would reject, and turns custom reloads into restarts', () => {
  expect(older('certificate', { path: '/a', ports: [1] })).toEqual({ path: '/a' });
  expect(older('package', { name: 'a', atLeast: '2' })).toEqual({ name: 'a' });
  expect(older('assert', { name: 'a', warning: 'b' })).toEqual({ name: 'a' });
  expect(
    older('service', { name: 'a', reloadOn: ['file:/b'], restartOn: ['file:/c'], reloadCommand: ['true'] }),
  ).toEqual({
    name: 'a',
    restartOn: ['file:/c', 'file:/b'],
  });
  expect(older('service', { name: 'a', reloadOn: ['file:/b'] })).toEqual({ name: 'a', reloadOn: ['file:/b'] });
});

test('leaves resources unchanged for a current or offline agent', () => {
  for (const revision of [3, undefined]) {
    const resource = declared('file', { path: '/a' });
    expect(forAgent(revision, resource)).toBe(resource);
  }
});

test('rejects features that an older agent does not support instead of dropping them', () => {
  const refuse = (revision: number | undefined, kind: string, params: object) => () =>
    refuseUnknown('db-1' as HostName, revision, declared(kind, params));
  expect(refuse(6, 'package', { name: 'x', absent: true })).toThrow(
    'package x: the agent on db-1 is too old to support `absent`',
  );
  expect(refuse(6, 'service', { name: 'x', masked: false })).toThrow('`masked`');
  expect(refuse(6, 'package', { name: 'x' })).not.toThrow();
  expect(refuse(6, 'hostsEntry', { name: 'a', aliases: ['web_1'] })).toThrow('`web_1`');
  expect(refuse(6, 'locale', { name: 'C.UTF-8' })).toThrow('`C.UTF-8`');
  for (const revision of [7, undefined]) expect(refuse(revision, 'user', { name: 'x', password: '!' })).not.toThrow();
});

test('an agent of 0.2.0 gets a plain service, and a warning in place of liveSettings', () => {
  const adapt = (kind: string, params: object) => forAgent(12, { kind, key: 'db', params } as never);
  expect(adapt('service', { name: 'db', undoFailedRestart: true, mayStop: ['tcp/80'] })).toEqual({
    kind: 'service',
    key: 'db',
    params: { name: 'db' },
  });
  expect(adapt('liveSettings', {})).toMatchObject({
    kind: 'assert',
    params: { warning: expect.stringContaining('could not be checked') },
  });
});

test('refuses a custom kind with paths for an agent that would reject them', () => {
  const store = { ...declared('shop.store', {}), paths: { data: ['/srv/shop'] } };
  expect(() => refuseUnknown('h' as HostName, 17, store)).toThrow('too old to support `paths`');
  expect(() => refuseUnknown('h' as HostName, 18, store)).not.toThrow();
});
