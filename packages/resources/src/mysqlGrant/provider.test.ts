import { FakeHost } from '../fake-host.ts';
import { mysqlGrantProvider } from './provider.ts';
import { mysqlGrant } from './resource.ts';

const GRANTS = [
  'GRANT INSERT ON `my\\_shop`.* TO `ann`@`%`',
  'GRANT SELECT, UPDATE ON `my_shop`.`orders` TO `ann`@`%`',
  'GRANT SELECT (`id`, `name`) ON `my_shop`.`people` TO `ann`@`%`',
];

async function read(table: string) {
  const host = new FakeHost({
    files: { '/usr/bin/mariadb': '' },
    commands: [{ argv: ['…'], stdout: GRANTS.join('\n') }],
  });
  const params = mysqlGrant.params.parse({
    user: 'ann',
    from: '%',
    database: 'my_shop',
    table,
    privileges: ['SELECT'],
  });
  return (await mysqlGrantProvider.read(host, [params]))[0];
}

test('reads only the privileges on the declared table', async () => {
  expect(await read('orders')).toMatchObject({ state: { privileges: ['SELECT', 'UPDATE'] } });
  expect(await read('stock')).toEqual({ is: 'absent' });
});

test('refuses a table with column privileges', async () => {
  expect(await read('people')).toMatchObject({ is: 'unknown', reason: expect.stringContaining('single columns') });
});
