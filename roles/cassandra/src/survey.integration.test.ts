import { SURVEY_SETTINGS_PROGRAM } from './program-texts.ts';
import { FakeCassandraHost } from './testing/fake-host.ts';

test.each([
  ['# password: a\n\n  \r\nnum_tokens: 4 \r', 'num_tokens: 4'],
  ['  keystore_password: a b,c}d # e', '  keystore_password: HIDDEN'],
  ['Secret_Key : "a\\", b: c" # d', 'Secret_Key : HIDDEN # d'],
  ["'password': 'a'', b: c'", "'password': HIDDEN"],
  ['tls: {password: a, store: b, secret: c }', 'tls: {password: HIDDEN, store: b, secret: HIDDEN }'],
  ['authenticator: PasswordAuthenticator', 'authenticator: PasswordAuthenticator'],
])('reports %j as %j', (yaml, shown) => {
  using host = new FakeCassandraHost();
  host.write('/etc/cassandra/taking-over', '');
  host.write(
    '/proc/7/cmdline',
    `java\0-cp\0${host.folder}:/x/a.jar:/x/b.jar:/y/*\0org.apache.cassandra.service.CassandraDaemon\0`,
  );
  host.write('/proc/7/status', 'NSpid: 7\n');
  host.write('cassandra.yaml', yaml);
  host.program('/usr/local/bin/stat', 'echo cassandra');
  const { stdout } = host.ran(['sh', '-s'], SURVEY_SETTINGS_PROGRAM, []);
  expect(stdout.match(/^jars .*/gm)).toEqual(['jars /x', 'jars /y']);
  expect(stdout.match(/^yaml .*/gm)).toEqual([`yaml ${shown}`]);
});
