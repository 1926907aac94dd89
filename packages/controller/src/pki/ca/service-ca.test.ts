import { createPublicKey, generateKeyPairSync, type KeyObject, X509Certificate } from 'node:crypto';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect, createServer } from 'node:tls';
import { HostCa } from './host-ca.ts';
import { ServiceCa } from './service-ca.ts';

let dir: string;
let authority: ServiceCa;
beforeEach(async () => {
  dir = mkdtempSync(join(tmpdir(), 'rolecall-services-'));
  authority = await ServiceCa.open(join(dir, 'services-ca'));
});
afterEach(() => rmSync(dir, { recursive: true }));

const ec = (): KeyObject => generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey;
const KEYS: readonly (readonly [string, () => KeyObject])[] = [
  ['ec', ec],
  ['rsa', () => generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey],
  ['ed25519', () => generateKeyPairSync('ed25519').privateKey],
];
const NAMES = ['www.example.net', '127.0.0.1', '::1'];

const signed = async (by: ServiceCa, key: KeyObject, days = 90): Promise<string> =>
  (await by.issueFor({ names: NAMES, usages: ['server', 'client'], key: createPublicKey(key), days })).pem;

/** Performs a TLS handshake with a server that presents `cert`. Returns `trusted`, or the client's error message. */
async function handshake(cert: string, key: KeyObject, ca: string, servername: string): Promise<string> {
  const pem = key.export({ type: 'pkcs8', format: 'pem' }).toString();
  const server = createServer({ cert, key: pem }, (socket) => socket.end());
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  try {
    return await new Promise((resolve) => {
      const { port } = server.address() as AddressInfo;
      const client = connect({ port, host: '127.0.0.1', ca, servername }, () => resolve('trusted'));
      client.on('error', (error) => resolve(error.message));
    });
  } finally {
    server.close();
  }
}

test.each(KEYS)('issues a certificate for an %s key that is valid only for its names', async (_, make) => {
  const key = make();
  const cert = await signed(authority, key);
  const parsed = new X509Certificate(cert);
  expect([parsed.ca, parsed.checkPrivateKey(key)]).toEqual([false, true]);
  expect(parsed.subjectAltName).toBe('DNS:www.example.net, IP Address:127.0.0.1, IP Address:0:0:0:0:0:0:0:1');
  expect(await handshake(cert, key, authority.bundle, 'www.example.net')).toBe('trusted');
  expect(await handshake(cert, key, authority.bundle, 'www.example.org')).toContain('does not match');
});

test('issues nothing after its key is lost, until it has been rotated', async () => {
  const key = ec();
  rmSync(join(dir, 'services-ca/1.key'));
  await expect(signed(authority, key)).rejects.toMatchObject({ code: 'missing_key' });
  await authority.prepare();
  authority.switch();
  expect(await handshake(await signed(authority, key), key, authority.bundle, 'www.example.net')).toBe('trusted');
});

test('is separate from the host CA, and neither trusts the other', async () => {
  const agents = await HostCa.open(join(dir, 'ca'));
  const key = ec();
  const cert = await signed(authority, key);
  expect(agents.made(new X509Certificate(cert))).toBe(false);
  expect(await handshake(cert, key, agents.certificate, 'www.example.net')).not.toBe('trusted');
  const host = await agents.issueFor(
    'x' as never,
    createPublicKey(key).export({ type: 'spki', format: 'pem' }).toString(),
  );
  const parsed = new X509Certificate(authority.bundle);
  expect(new X509Certificate(host?.pem ?? '').verify(parsed.publicKey)).toBe(false);
  expect(statSync(join(dir, 'services-ca', '1.key')).mode & 0o777).toBe(0o600);
});

test('rotates its key in three steps without breaking trust', async () => {
  const key = ec();
  const old = await signed(authority, key);
  const trusted = async (cert: string) => handshake(cert, key, authority.bundle, 'www.example.net');
  const states = () => authority.generations.map((generation) => `${generation.number} ${generation.is}`);
  expect(() => authority.switch()).toThrow('no new CA has been prepared');
  expect(() => authority.retire()).toThrow('there is no previous CA to retire');

  await authority.prepare();
  expect(states()).toEqual(['2 next', '1 signing']);
  await expect(authority.prepare()).rejects.toThrow('a rotation is already in progress');
  expect(new X509Certificate(authority.bundle).subject).toBe('CN=Rolecall services authority 1');
  const between = await signed(authority, key);

  authority.switch();
  expect(states()).toEqual(['2 signing', '1 former']);
  authority = await ServiceCa.open(join(dir, 'services-ca'));
  const fresh = await signed(authority, key);
  expect(await Promise.all([old, between, fresh].map(trusted))).toEqual(['trusted', 'trusted', 'trusted']);
  expect(new X509Certificate(authority.bundle).subject).toBe('CN=Rolecall services authority 2');

  authority.retire();
  expect(states()).toEqual(['2 signing']);
  expect(await trusted(fresh)).toBe('trusted');
  expect(await trusted(old)).not.toBe('trusted');
});
