import { FakeHost } from '../fake-host.ts';
import { NATIVE, newHash } from './password.ts';
import { mysqlUserProvider } from './provider.ts';

test.each([
  ['%', 'old', 0, [expect.stringContaining('shop@% still has another password')]],
  ['%', 'new', 0, []],
  ['%', 'old', 1, []],
  ['10.9.%', 'old', 0, []],
])(
  'a new account next to shop@%s with the %s password (locked: %i) has the warnings %j',
  async (from, password, locked, warnings) => {
    const row = [from, NATIVE, Buffer.from(newHash(NATIVE, password)).toString('hex'), locked].join('\t');
    const host = new FakeHost({
      files: { '/usr/bin/mariadb': '' },
      commands: [{ argv: ['/usr/bin/mariadb', '…'], stdout: ['10.11.6-MariaDB', row] }],
    });
    const params = { name: 'shop', from: '10.0.0.5', password: 'new' };
    expect(await mysqlUserProvider.affects?.(host, { params } as never)).toEqual(warnings);
  },
);
