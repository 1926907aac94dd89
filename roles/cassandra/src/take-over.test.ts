import { Secret } from '@rolecall/roles';
import { params as schema } from './params.ts';
import { readExisting, readExistingRing } from './survey.ts';
import { candidates } from './take-over.ts';

const host = { name: 'db-1', address: '10.0.0.1', labels: {}, facts: {} };
const output = (lines: readonly string[]) => ({ exitCode: 0, stdout: `${lines.join('\n')}\n`, stderr: '' });
const YAML = ['cluster_name: old', 'num_tokens: 16', 'listen_address: 10.0.0.1', 'rpc_address: 10.0.0.1'].concat([
  'endpoint_snitch: GossipingPropertyFileSnitch',
  'disk_failure_policy: stop',
  'concurrent_reads: 32',
]);
const MATCHING = { cluster: 'old', authenticator: 'AllowAllAuthenticator', authorizer: 'AllowAllAuthorizer' };

interface Case {
  readonly yaml?: readonly string[];
  readonly survey?: readonly string[];
  readonly ring?: readonly string[];
  readonly params?: object;
}
const UP = 'UN  10.0.0.1  1 KiB  16  ?  an-id  rack1';
const RING = ['ReleaseVersion: 4.0.10', 'Datacenter: dc1', UP];

function takeOver({ yaml = [], survey = [], ring = RING, params = {} }: Case) {
  const lines = ['unit cassandra.service', 'config /c.yaml', 'option -Dcassandra.storagedir=/var/lib/x/../cassandra'];
  const existing = readExisting(output([...survey, ...lines, ...[...YAML, ...yaml].map((line) => `yaml ${line}`)]));
  const answer = (value: unknown) => ({ 'db-1': value === undefined ? { is: 'absent' } : { is: 'value', value } });
  const given = schema.parse({
    ...{ release: { version: '4.0.18', sha256: 'a'.repeat(64) }, java: { home: '/j', version: 11 }, heap: '1GiB' },
    ...{ ...MATCHING, internodeTls: false, ...params },
  });
  return candidates(
    { existing: answer(existing), existingRing: answer(readExistingRing(output(ring))) } as never,
    [],
    [host],
    given,
  );
}

const TLS = ['server_encryption_options:', '  internode_encryption: all', '  keystore_password: HIDDEN'];
const tls = (scope: string) => ({
  settings: { server_encryption_options: { internode_encryption: scope, keystore_password: new Secret('k' as never) } },
});

test.each<[string, Case]>([
  ["settings at Cassandra's defaults", {}],
  ['encryption that is off', { yaml: ['client_encryption_options:', '  enabled: false', '  keystore: x'] }],
  ['encryption that the site repeats', { yaml: TLS, params: tls('all') }],
  [
    'a setting that the site changes',
    { yaml: ['concurrent_reads: 64'], params: { settings: { concurrent_reads: 8 } } },
  ],
])('takes over a member with %s', (_, given) => {
  expect(takeOver(given)).toMatchObject([{ host: 'db-1', version: '4.0.10', warnings: [] }]);
});

test.each<[string, Case, string]>([
  ['a lost setting', { yaml: ['concurrent_reads: 64'] }, 'parameters: settings: {concurrent_reads: 64}'],
  ['passwords', { yaml: ['authenticator: PasswordAuthenticator'] }, 'authenticator: "PasswordAuthenticator"'],
  ['new passwords', { params: { authenticator: 'PasswordAuthenticator' } }, 'authenticator: "AllowAllAuthenticator"'],
  ['lost encryption', { yaml: TLS }, 'keystore_password: secret("NAME")'],
  ['other encryption', { yaml: TLS, params: tls('dc') }, 'internode_encryption: "all"'],
  ['new encryption', { params: tls('all') }, 'server_encryption_options: null'],
  ['two data directories', { yaml: ['data_file_directories: [/a/, /b]'] }, 'directories: {data: ["/a", "/b"]'],
  ['clients on all interfaces', { yaml: ['rpc_address: 0.0.0.0'] }, 'clientsOn: "all"'],
  ['clients on another address', { yaml: ['rpc_address: 10.9.9.9'] }, 'accepts clients on 10.9.9.9'],
  ['snitch properties', { survey: ['snitch prefer_local=true'] }, 'snitchProperties: {prefer_local: "true"}'],
  ['a relative keystore', { yaml: [...TLS, '  keystore: conf/.keystore'] }, 'cannot read conf/.keystore'],
  ['another unit', { survey: ['unit rows.service'] }, 'it runs in rows.service'],
  ['YAML that it cannot read', { yaml: ['a: *b'] }, '/c.yaml has unsupported YAML near "*b"'],
  ['no answer from nodetool', { ring: [] }, 'nodetool status failed'],
  ['another series', { ring: RING.with(0, 'ReleaseVersion: 3.11.4') }, 'Set `release` to 3.11.4 or a later 3.11.x'],
  ['a newer patch release', { ring: RING.with(0, 'ReleaseVersion: 4.0.19') }, 'Set `release` to 4.0.19'],
  ['an unsupported series', { ring: RING.with(0, 'ReleaseVersion: 2.2.19') }, 'supports 3.11, 4.0, 4.1 or 5.0'],
  ['two datacenters', { ring: [...RING, 'Datacenter: dc2'] }, 'has the datacenters dc1, dc2'],
  ['another rack', { ring: RING.with(2, UP.replace('rack1', 'r2')) }, "the label rack: 'r2'"],
  ['another address', { ring: RING.with(2, UP.replace('10.0.0.1', '127.0.0.1')) }, 'does not list db-1 at 10.0.0.1'],
])('refuses %s', (_, given, message) => {
  expect(() => takeOver(given)).toThrow(message);
});

test('warns about JVM options that the member loses', () => {
  const [found] = takeOver({ survey: ['option -javaagent:/x/exporter.jar', 'option -javaagent:/x/jamm-0.3.jar'] });
  expect(found?.warnings).toEqual([expect.stringContaining('JVM options: -javaagent:/x/exporter.jar [hint: ')]);
});

test('warns about the jars that the member no longer loads', () => {
  const [found] = takeOver({ survey: ['jars /x/lib', 'jars /y'] });
  expect(found?.warnings).toEqual([expect.stringContaining('the jars in /x/lib, /y [hint: ')]);
});
