import { createPublicKey, generateKeyPairSync, type KeyObject, sign, X509Certificate } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type HostName, SERVICES_AUTHORITY, serviceCertificateText } from '@rolecall/protocol';
import { Blobs } from '../../content/blobs/blobs.ts';
import { ServiceCa } from '../../pki/ca/service-ca.ts';
import { Audit } from '../../store/audit-log/audit.ts';
import type { Database } from '../../store/core/database.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { ServiceCertificates, withAuthority } from './service-certificate.ts';

const HOST = 'web-1' as HostName;
const OTHER = 'web-2' as HostName;
const WORK = 'run-1/web@web-1/converge/1';
const PATH = '/etc/web/tls.crt';

let dir: string;
let database: Database;
let audit: Audit;
let certificates: ServiceCertificates;
beforeEach(async () => {
  dir = mkdtempSync(join(tmpdir(), 'rolecall-sign-'));
  database = await openSqlite(join(dir, 'store.db'));
  audit = new Audit(database);
  const blobs = new Blobs(database, join(dir, 'blobs'));
  const params = { path: PATH, names: ['web-1.example'], usages: ['server'], days: 30 };
  const resource = { kind: 'certificate', key: PATH, source: { file: 'site.ts', line: 1, column: 1 } };
  const catalog = await blobs.put(
    Buffer.from(
      JSON.stringify({
        schema: 'rolecall/catalog/1',
        instance: 'web@web-1',
        formerly: [],
        undo: null,
        secrets: [],
        resources: [
          { ...resource, params: { ...params, from: 'controller' } },
          { ...resource, key: '/etc/own.crt', params: { ...params, path: '/etc/own.crt' } },
        ],
      }),
    ),
  );
  const services = await ServiceCa.open(join(dir, 'services-ca'));
  const catalogOf = (assignment: string) => (assignment === WORK ? catalog : undefined);
  certificates = new ServiceCertificates({ services, blobs, audit, catalogOf });
});
afterEach(async () => {
  await database.close();
  rmSync(dir, { recursive: true });
});

const newKey = (): KeyObject => generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey;

/** Builds a signing request. Pass `prover` to sign the proof with a different key. */
function request(more: object = {}, key = newKey(), prover = key) {
  const publicKey = createPublicKey(key).export({ type: 'spki', format: 'pem' }).toString();
  const fields = { assignment: WORK, path: PATH, names: ['web-1.example'], publicKey, ...more };
  const text = serviceCertificateText(fields.assignment, fields.path, publicKey);
  return { ...fields, proof: sign('sha256', Buffer.from(text), prover).toString('base64') };
}

const rows = async () => (await audit.list(10)).map(({ operator, verb, subject }) => `${operator} ${verb} ${subject}`);

test('signs and audits a declared certificate for a key that the host holds', async () => {
  const key = newKey();
  const certificate = new X509Certificate((await certificates.sign(HOST, request({}, key))).certificate);
  expect(certificate.checkPrivateKey(key)).toBe(true);
  expect(certificate.subjectAltName).toBe('DNS:web-1.example');
  expect(certificate.validToDate.getTime() - Date.now()).toBeLessThan(30 * 86_400_000 + 60_000);
  expect(await rows()).toEqual([
    expect.stringContaining('host web-1 certificate.signed /etc/web/tls.crt on web-1 for web-1.example (serial '),
  ]);
});

test.each([
  [
    'the names of another host',
    HOST,
    request({ names: ['web-2.example'] }),
    "the host's catalog declares different names",
  ],
  ['an extra name', HOST, request({ names: ['web-1.example', '*'] }), "the host's catalog declares different names"],
  ['the assignment of another host', OTHER, request(), 'the host has no assignment'],
  ['a finished assignment', HOST, request({ assignment: 'run-1/web@web-1/converge/2' }), 'the host has no assignment'],
  [
    'a file that is not declared',
    HOST,
    request({ path: '/etc/x.crt' }),
    "the host's catalog does not declare this certificate",
  ],
  ['a self-signed certificate', HOST, request({ path: '/etc/own.crt' }), 'does not declare this certificate'],
  [
    'a key that it does not hold',
    HOST,
    request({}, newKey(), newKey()),
    'the host did not prove possession of the key',
  ],
  ['no key at all', HOST, { ...request(), publicKey: 'nonsense' }, 'the host did not prove possession of the key'],
])('rejects and audits a request for %s', async (_, host, body, why) => {
  await expect(certificates.sign(host, body)).rejects.toThrow(why);
  expect(await rows()).toEqual([expect.stringContaining(`host ${host} certificate.refused `)]);
});

test('audits repeated rejections only once', async () => {
  for (let i = 0; i < 20; i++) await certificates.sign(OTHER, request()).catch(() => {});
  expect(await rows()).toHaveLength(1);
});

test.each([[{}], ['text'], [{ ...request(), more: 1 }], [{ ...request(), assignment: '../x' }]])(
  'rejects a malformed request: %#',
  async (body) => {
    await expect(certificates.sign(HOST, body)).rejects.toThrow('invalid certificate request');
  },
);

test('replaces the CA marker with the CA bundle wherever it appears', () => {
  const bundle = 'first "line"\nsecond $& line\n';
  const declared = [{ params: { content: `# trust\n${SERVICES_AUTHORITY}`, names: ['x'] } }];
  expect(withAuthority(declared, { bundle })).toEqual([{ params: { content: `# trust\n${bundle}`, names: ['x'] } }]);
  const without = [{ params: {} }];
  expect(withAuthority(without, { bundle })).toBe(without);
});
