import { readServer } from './answers.ts';
import { bindWarnings, configWarnings } from './config-warnings.ts';
import { readInstallation } from './installation.ts';

const installationWith = (renamed: readonly string[]) =>
  readInstallation({ exitCode: 0, stdout: renamed.map((name) => `renamed="${name}"\n`).join(''), stderr: '' });
const on = (value: unknown) => ({ 'db-1': { is: 'value', value } });
const warnings = (maxMemoryPolicy: string, policy: string, renamed: readonly string[] = []) =>
  configWarnings(
    { maxMemoryPolicy } as never,
    {
      server: on(readServer(`role:master\r\nmaxmemory_policy:${policy}\r\n`)),
      installation: on(installationWith(renamed)),
    } as never,
  );

test('warns if a cache would start to reject writes', () => {
  expect(warnings('noeviction', 'allkeys-lru')).toEqual([expect.stringContaining("maxMemoryPolicy: 'allkeys-lru'")]);
  expect(warnings('allkeys-lru', 'allkeys-lru')).toEqual([]);
  expect(warnings('noeviction', 'noeviction')).toEqual([]);
});

test('warns only about renamed commands that the cluster needs', () => {
  expect(warnings('noeviction', 'noeviction', ['flushall', 'bgsave'])).toEqual([
    expect.stringContaining('db-1 renames BGSAVE, so'),
  ]);
  expect(warnings('noeviction', 'noeviction', ['flushall'])).toEqual([]);
});

test.each([
  ['10.0.0.1 127.0.0.1 -::1', []],
  ['127.0.0.1 192.168.0.1', [expect.stringContaining('listens on 192.168.0.1, and will listen only on 10.0.0.1')]],
  ['* -::*', [expect.stringContaining('listens on * and ::*')]],
])('warns if a take-over closes an address of "bind %s"', (bind, expected) => {
  const installation = on(readInstallation({ exitCode: 0, stdout: `bind=${bind}\n`, stderr: '' }));
  const peers = [{ name: 'db-1', address: '10.0.0.1' }];
  expect(bindWarnings(peers as never, { installation, server: on({}) } as never)).toEqual(expected);
});

test('warns that a take-over shuts out clients without a password', () => {
  const installation = on(readInstallation({ exitCode: 0, stdout: 'open=yes\n', stderr: '' }));
  expect(configWarnings({} as never, { installation, server: on({}) } as never)).toEqual([
    expect.stringContaining('will reject clients that send no password'),
  ]);
});

test.each([
  ['', [expect.stringContaining('added by hand on db-1')]],
  ['member=yes\n', []],
])("warns in a take-over that the other members do not get the server's settings (%j)", (stdout, expected) => {
  const installation = {
    ...on(readInstallation({ exitCode: 0, stdout, stderr: '' })),
    'db-2': { is: 'value', value: installationWith([]) },
  };
  expect(configWarnings({} as never, { installation, server: on({}) } as never)).toEqual(expected);
});
