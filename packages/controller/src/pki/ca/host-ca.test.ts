import { generateKeyPairSync, randomUUID, X509Certificate } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { HostId, HostName } from '@rolecall/protocol';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { enrolHost, revokeHost } from '../../store/hosts/hosts.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { HostCa } from './host-ca.ts';
import { identify } from './identify.ts';

let dir: string;
let database: Database;
let authority: HostCa;
const host = 'db-1' as HostName;

beforeEach(async () => {
  dir = mkdtempSync(join(tmpdir(), 'rolecall-ca-'));
  database = await openSqlite(join(dir, 'store.db'));
  authority = await HostCa.open(join(dir, 'ca'));
});
afterEach(async () => {
  await database.close();
  rmSync(dir, { recursive: true });
});

const newKey = () =>
  generateKeyPairSync('ec', { namedCurve: 'P-256' }).publicKey.export({ type: 'spki', format: 'pem' }).toString();

async function issueCertificate(from: HostCa, known = true): Promise<X509Certificate> {
  const id = randomUUID() as HostId;
  const issued = await from.issueFor(id, newKey());
  if (issued === undefined) throw new Error('not issued');
  if (known) await commit(database, enrolHost(host, {}, { id, ...issued, sealingKey: '' }));
  return new X509Certificate(issued.pem);
}

const reasonOf = async (certificate: X509Certificate | undefined, now = Date.now()) => {
  const found = await identify(database, authority, certificate, now);
  return found.ok ? 'ok' : found.reason;
};

test('identifies the host that a certificate was issued to', async () => {
  const certificate = await issueCertificate(authority);
  expect(await identify(database, authority, certificate, Date.now())).toMatchObject({ ok: true, host });
});

test('rejects missing, foreign, expired, not yet valid and unknown certificates', async () => {
  const certificate = await issueCertificate(authority);
  const foreign = await issueCertificate(await HostCa.open(join(dir, 'other')));
  expect(await reasonOf(undefined)).toBe('no certificate was presented');
  expect(await reasonOf(foreign)).toBe('the certificate was not issued by this controller');
  expect(await reasonOf(certificate, certificate.validToDate.getTime() + 1)).toBe('the certificate has expired');
  expect(await reasonOf(certificate, certificate.validFromDate.getTime() - 1)).toBe('the certificate is not valid yet');
  expect(await reasonOf(await issueCertificate(authority, false))).toBe('unknown certificate');
});

test('rejects the server certificate as a host certificate', async () => {
  const server = await authority.serverIdentity(['localhost']);
  expect(await reasonOf(new X509Certificate(server.certificate))).toBe('the certificate is not a host certificate');
});

test('re-enrolling invalidates the old certificate, and revoking invalidates all of them', async () => {
  const old = await issueCertificate(authority);
  const fresh = await issueCertificate(authority);
  expect(await reasonOf(old)).toBe('db-1 has since been re-enrolled');
  expect(await reasonOf(fresh)).toBe('ok');
  expect(await commit(database, revokeHost(host))).toEqual([true]);
  expect(await reasonOf(fresh)).toBe('db-1 was revoked');
});

test('keeps the same pin across restarts and certificate reissues', async () => {
  const first = await authority.serverIdentity(['localhost', '127.0.0.1']);
  const again = await HostCa.open(join(dir, 'ca'));
  expect(again.pin).toBe(authority.pin);
  expect(await again.serverIdentity(['localhost'])).toEqual(first);
  const renewed = await again.serverIdentity(['localhost', 'controller.example']);
  expect(renewed.certificate).not.toBe(first.certificate);
  expect(renewed.key).toBe(first.key);
});

test('issues certificates only for P-256 keys', async () => {
  const rsa = generateKeyPairSync('rsa', { modulusLength: 2048 }).publicKey.export({ type: 'spki', format: 'pem' });
  expect(await authority.issueFor(randomUUID() as HostId, rsa.toString())).toBeUndefined();
  expect(await authority.issueFor(randomUUID() as HostId, 'nonsense')).toBeUndefined();
});
