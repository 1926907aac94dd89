import type { SecretName } from '@rolecall/protocol';
import { z } from 'zod';
import { act } from './act.ts';
import { defineKind } from './custom-kind.ts';
import { RoleError } from './error.ts';
import { kindFunction } from './kind-function.ts';
import { command, directory, file, group, link, pkg, service, sysctl, unit, user } from './kinds.ts';
import { Secret } from './secret.ts';

const secret = new Secret('redis/password' as SecretName);

describe('a resource', () => {
  test('is declared by its key and gets the defaults of its kind', () => {
    const resource = file('/etc/motd', { content: 'hi' });
    expect(resource).toMatchObject({
      kind: 'file',
      key: '/etc/motd',
      params: { path: '/etc/motd', content: 'hi', mode: 0o644 },
    });
    expect(Object.isFrozen(resource)).toBe(true);
  });

  test('records its source location', () => {
    const lines = [directory('/a').source, pkg('redis-server').source, act.command(['true']).source];
    expect(lines.every((source) => source.file.endsWith('kinds.test.ts'))).toBe(true);
    expect(new Set(lines.map(({ column }) => column)).size).toBe(3);
  });

  test('keeps the remove option separate from its parameters', () => {
    const resource = directory('/var/cache/app', { remove: 'always' });
    expect(resource).toMatchObject({ remove: 'always', params: { path: '/var/cache/app' } });
    expect(resource.params).not.toHaveProperty('remove');
    expect(directory('/a')).not.toHaveProperty('remove');
    expect(() => directory('/a', { remove: 'never' as 'keep' })).toThrow("`remove` must be 'always', 'keep' or 'made'");
  });

  test('is converted to its ID when referenced', () => {
    const conf = file('/etc/app.conf', { content: '' });
    const drop = unit('app.service', { dropIn: 'limits', content: '' });
    expect(service('app', { running: true, restartOn: [conf, drop] }).params.restartOn).toEqual([
      'file:/etc/app.conf',
      'unit:app.service.d/limits.conf',
    ]);
  });

  test('stores secrets as markers, alone or inside a string', () => {
    const resource = file('/etc/redis.conf', { keys: { masterauth: secret, x: `a ${secret}` }, format: 'redis' });
    expect(resource.params.keys).toEqual({ masterauth: `${secret}`, x: `a ${secret}` });
    expect(command('x', { argv: ['true'], environment: { TOKEN: secret } }).params.environment).toEqual({
      TOKEN: `${secret}`,
    });
  });

  test('of a custom kind carries the paths that the kind declares', () => {
    const kind = defineKind({
      kind: 'shop.store',
      summary: 'A store.',
      params: z.strictObject({ name: z.string(), root: z.string() }),
      key: ({ name }) => name,
      paths: ({ name, root }) => ({ data: [`${root}/${name}`] }),
      holdsData: true,
      example: '',
      provider: new URL('file:///kinds/hash/provider.json'),
    });
    const store = kindFunction(kind, 'name');
    expect(store('orders', { root: '/srv' }).paths).toEqual({ data: ['/srv/orders'] });
    expect(() => store('orders', { root: 'srv' })).toThrow('`paths` must return lists of absolute paths');
  });

  test('has a function for each kind', () => {
    const resource = [link('/l', { target: '/t' }), user('u'), group('g'), sysctl('vm.swappiness', { value: '1' })];
    expect(resource.map(({ kind }) => kind)).toEqual(['link', 'user', 'group', 'sysctl']);
  });

  test.each([
    [
      'a secret in the arguments of a command',
      () => command('x', { argv: ['sh', '-c', `echo ${secret}`] }),
      /argv: arguments must not contain a secret/,
    ],
    [
      'a secret in the arguments of an action',
      () => act.command(['redis-cli', '-a', `${secret}`], { name: 'x' }),
      /argv: arguments must not contain a secret/,
    ],
    ['a secret in a path', () => file(`/etc/${secret}`, { content: '' }), /path/],
    [
      'a secret in the name of a command',
      () => command(`${secret}`, { argv: ['true'] }),
      /secret redis\/password cannot be used in the name of this command/,
    ],
    ['a path that is not absolute', () => file('etc/motd', { content: '' }), /path: must be an absolute path/],
    [
      'both content and keys',
      () => file('/a', { content: '', keys: {}, format: 'redis' }),
      /either `content` to manage the whole file, or `keys`/,
    ],
  ])('rejects %s and reports the location', (_, make, message) => {
    expect(make).toThrow(message);
    try {
      make();
    } catch (error) {
      expect(error instanceof RoleError && error.at?.file).toMatch(/kinds\.test\.ts$/);
    }
  });

  test('is type-checked', () => {
    const never = () => [
      // @ts-expect-error a misspelt option
      file('/a', { contents: '' }),
      // @ts-expect-error a link points somewhere
      link('/a'),
      // @ts-expect-error a mode is a number or its octal digits
      directory('/a', { mode: true }),
      // @ts-expect-error arguments must not contain a secret
      command('x', { argv: ['a', secret] }),
      // @ts-expect-error a service refers to resources
      service('x', { restartOn: [1] }),
    ];
    expect(never).toBeDefined();
  });
});
