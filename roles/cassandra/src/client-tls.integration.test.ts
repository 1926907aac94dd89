import { execFileSync } from 'node:child_process';
import type { Verification } from './host/settings.ts';
import { installAdmin, runAdmin, startMember } from './testing/admin.ts';
import { FakeCassandraHost } from './testing/fake-host.ts';

const keys = new FakeCassandraHost();
afterAll(() => keys[Symbol.dispose]());

function issue(name: string, ...options: readonly string[]): void {
  const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-keyout', `${name}.key`];
  execFileSync('openssl', ['req', '-x509', ...key, '-subj', `/CN=${name}`, '-out', name, ...options], {
    cwd: keys.folder,
    stdio: 'pipe',
  });
}
beforeAll(() => {
  issue('root');
  issue('right', '-CA', 'root', '-CAkey', 'root.key');
  issue('wrong');
  issue('server', '-CA', 'right', '-CAkey', 'right.key', '-addext', 'subjectAltName=DNS:db-2,IP:127.0.0.2');
  keys.write('empty', '');
});

const trusting = (ca: string, more: Partial<Verification> = {}) => ({
  verification: { caFile: keys.inside(ca), verifyHostname: true, hostNames: {}, ...more },
});

/** Connects on loopback, as the first member does, to a server whose certificate is for db-2 at 127.0.0.2. */
async function query(client: object, ...args: readonly string[]) {
  using member = await startMember({ key: keys.read('server.key'), cert: keys.read('server') });
  let logins = 0;
  member.cassandra.logIn = () => void logins++;
  installAdmin(member.host, { client: { ...member.client, ...client } });
  const result = await runAdmin(member.host, ['cql', '--host', '127.0.0.1', ...args], 'SELECT key FROM system.local');
  return { ...result, logins };
}

test.each([
  ['no CA', {}],
  ['the right CA and address', { address: '127.0.0.2', ...trusting('right') }],
  ['the right CA and host name', trusting('right', { hostNames: { '127.0.0.1': 'db-2' } })],
  ['the right CA, if names are not verified', trusting('right', { verifyHostname: false })],
])('logs in with %s', async (_, client) => {
  expect(await query(client)).toEqual({ status: 0, stdout: 'local\n', stderr: '', logins: 1 });
});

test.each([
  ['the wrong CA', trusting('wrong', { verifyHostname: false }), /cannot verify the certificate.*clientTls/, 77],
  ["another host's certificate", trusting('right'), /cannot verify the certificate.*does not match/, 77],
  ['an empty CA', trusting('empty'), /contains no PEM certificate/, 1],
  ['a missing CA', trusting('missing'), /No such file/, 1],
])('sends no password with %s', async (_, client, message, status) => {
  expect(await query(client)).toEqual({ status, stdout: '', stderr: expect.stringMatching(message), logins: 0 });
});

test('the wrong CA does not fail the ping that a starting member waits for', async () => {
  expect(await query(trusting('wrong'), '--ping')).toMatchObject({ status: 0, logins: 0 });
});

test('the start guard distinguishes a peer with the wrong CA from a stopped peer', async () => {
  using member = await startMember({ key: keys.read('server.key'), cert: keys.read('server') });
  installAdmin(member.host, { client: { ...member.client, ...trusting('wrong') } });
  expect(await runAdmin(member.host, ['ask-peers', '127.0.0.1'])).toMatchObject({ status: 0, stdout: 'untrusted\n' });
  member.server[Symbol.dispose]();
  expect(await runAdmin(member.host, ['ask-peers', '127.0.0.1'])).toMatchObject({ status: 0, stdout: '\n' });
});
