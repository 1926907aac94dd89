import { FakeHost } from '../fake-host.ts';
import { kinds } from '../kinds.ts';
import { dig } from './dig.ts';

test('repeats a query with the key in a pipe if dig may not open the key file', async () => {
  const keyFile = '/etc/updates.key';
  const params = kinds.dnsRecord.params.parse({
    name: 'db.example.com',
    values: ['10.0.0.1'],
    server: '10.0.0.53',
    keyFile,
  });
  const answer = (address: string) => [
    ';; ->>HEADER<<- opcode: QUERY, status: NOERROR',
    `db.example.com. 60 IN A ${address}`,
  ];
  const host = new FakeHost({
    commands: [
      // An unsigned query may be answered from another view.
      {
        argv: ['dig', '…'],
        stderr: [`Couldn't read key from ${keyFile}: permission denied`],
        stdout: answer('192.0.2.1'),
      },
      { argv: ['sh', '-c', 'cat -- "$0" | dig -k /dev/stdin "$@"', keyFile, '…'], stdout: answer('10.0.0.1') },
    ],
  });
  expect(await dig(host, params, params.name, 'A')).toMatchObject({ records: [{ data: '10.0.0.1' }] });
});
