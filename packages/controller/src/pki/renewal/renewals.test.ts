import { createPublicKey, generateKeyPairSync, type KeyObject, sign, X509Certificate } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  certificateRenewalText,
  type HostName,
  type InstanceId,
  type RunId,
  type SecretName,
  secretMarker,
} from '@rolecall/protocol';
import { Secrets } from '../../auth/secrets/secrets.ts';
import { Blobs } from '../../content/blobs/blobs.ts';
import { forgetApplied, noteApplied } from '../../store/applied/applied.ts';
import { Audit } from '../../store/audit-log/audit.ts';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { setSiteHosts } from '../../store/hosts/host-roles.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { ServiceCa } from '../ca/service-ca.ts';
import { Renewals } from './renewals.ts';

const HOST = 'web-1' as HostName;
const OTHER = 'web-2' as HostName;
const INSTANCE = 'web@web-1' as InstanceId;
const SITE = 'shop';
const PATH = '/etc/web/tls.crt';
const DAY_MS = 86_400_000;

let dir: string;
let database: Database;
let blobs: Blobs;
let secrets: Secrets;
let serviceCa: ServiceCa;
let audit: Audit;
let renewals: Renewals;
beforeEach(async () => {
  dir = mkdtempSync(join(tmpdir(), 'rolecall-renewals-'));
  database = await openSqlite(join(dir, 'store.db'));
  audit = new Audit(database);
  blobs = new Blobs(database, join(dir, 'blobs'));
  secrets = await Secrets.open(database, join(dir, 'secrets.key'));
  serviceCa = await ServiceCa.open(join(dir, 'services-ca'));
  renewals = new Renewals({ database, blobs, secrets, serviceCa, audit });
  await declareOn([HOST]);
});
afterEach(async () => {
  await database.close();
  rmSync(dir, { recursive: true });
});

/** Sets the hosts of the last applied site. */
const declareOn = (hosts: readonly HostName[]) =>
  commit(
    database,
    setSiteHosts(
      SITE,
      hosts.map((host) => ({ host, labels: {}, roles: ['web', 'nginx'] })),
    ),
  );

/** Records a catalog with one certificate as applied on the first host. */
async function applied(more: object, named: readonly string[] = []): Promise<void> {
  const params = { path: PATH, names: ['web-1.example'], usages: ['server'], days: 30, ...more };
  const source = { file: 'site.ts', line: 1, column: 1 };
  const catalog = await blobs.put(
    Buffer.from(
      JSON.stringify({
        schema: 'rolecall/catalog/1',
        instance: INSTANCE,
        formerly: [],
        undo: null,
        secrets: secrets.versions(named),
        resources: [{ kind: 'certificate', key: PATH, source, params }],
      }),
    ),
  );
  await commit(database, noteApplied({ site: SITE, instance: INSTANCE, catalog, after: [], run: 'r-1' as RunId }));
}

const newKey = (): KeyObject => generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey;

function request(more: object = {}, key = newKey(), prover = key) {
  const publicKey = createPublicKey(key).export({ type: 'spki', format: 'pem' }).toString();
  const fields = { instance: INSTANCE, path: PATH, publicKey, ...more };
  const text = certificateRenewalText(fields.instance, fields.path, publicKey);
  return { ...fields, proof: sign('sha256', Buffer.from(text), prover).toString('base64') };
}

const rows = async () => (await audit.list(10)).map(({ operator, verb, subject }) => `${operator} ${verb} ${subject}`);

test("renews an applied certificate for the host's key with the declared names and lifetime, and audits it", async () => {
  await applied({ from: 'controller' });
  const key = newKey();
  const issued = new X509Certificate((await renewals.renew(HOST, request({}, key))).certificate ?? '');
  expect(issued.checkPrivateKey(key)).toBe(true);
  expect(issued.subjectAltName).toBe('DNS:web-1.example');
  expect(Math.round((issued.validToDate.getTime() - Date.now()) / DAY_MS)).toBe(30);
  expect(issued.verify(new X509Certificate(serviceCa.bundle).publicKey)).toBe(true);
  expect(await rows()).toEqual([
    expect.stringContaining('host web-1 certificate.renewed /etc/web/tls.crt on web-1 for web-1.example (serial '),
  ]);
});

test('lets the host renew a self-signed certificate itself', async () => {
  await applied({});
  expect(await renewals.renew(HOST, request())).toEqual({ certificate: null });
  expect(await rows()).toEqual([expect.stringContaining('certificate.renewed')]);
});

describe("a site's own CA", () => {
  const KEY = 'site/ca-key' as SecretName;
  const authority = async () => {
    const own = mkdtempSync(join(dir, 'ca-'));
    await ServiceCa.open(own);
    const read = (name: string) => readFileSync(join(own, name), 'utf8');
    return { certificate: read('1.crt'), key: read('1.key') };
  };

  test('signs without revealing its key, and caps the lifetime at its own', async () => {
    const { certificate, key } = await authority();
    await secrets.set(KEY, key);
    await applied({ days: 99_999, authority: { certificate, key: secretMarker(KEY) } }, [KEY]);
    const answer = await renewals.renew(HOST, request());
    const issued = new X509Certificate(answer.certificate ?? '');
    expect(issued.verify(new X509Certificate(certificate).publicKey)).toBe(true);
    expect(issued.validToDate).toEqual(new X509Certificate(certificate).validToDate);
    expect(answer.certificate).toContain(certificate.trim());
    expect(answer.certificate).not.toContain('PRIVATE');
  });

  test('refuses to sign if its key has changed since the last apply', async () => {
    const { certificate, key } = await authority();
    await secrets.set(KEY, key);
    await applied({ authority: { certificate, key: secretMarker(KEY) } }, [KEY]);
    await secrets.set(KEY, (await authority()).key);
    await expect(renewals.renew(HOST, request())).rejects.toThrow(
      'the secret site/ca-key was changed or removed since the last apply: apply the site',
    );
    await secrets.remove(KEY);
    await expect(renewals.renew(HOST, request())).rejects.toThrow('apply the site');
  });

  test('rejects an invalid key without leaking it', async () => {
    await secrets.set(KEY, 'no-key-at-all');
    await applied({ authority: { certificate: (await authority()).certificate, key: secretMarker(KEY) } }, [KEY]);
    const refused = await renewals.renew(HOST, request()).catch(String);
    expect(refused).toContain('the CA declared for /etc/web/tls.crt cannot sign');
    expect([refused, ...(await rows())].join()).not.toContain('no-key-at-all');
  });
});

test.each([
  ['the assignment of another host', OTHER, request()],
  ['a file that is not declared', HOST, request({ path: '/etc/x.crt' })],
  ['an instance that was never applied', HOST, request({ instance: 'mail@web-1' })],
])('rejects a request for %s and audits it once', async (_, host, body) => {
  await applied({ from: 'controller' });
  for (let i = 0; i < 3; i++) {
    await expect(renewals.renew(host, body)).rejects.toThrow('no applied site declares it');
  }
  expect(await rows()).toEqual([expect.stringContaining(`host ${host} certificate.refused `)]);
});

test('rejects a key without proof of possession', async () => {
  await applied({ from: 'controller' });
  await expect(renewals.renew(HOST, request({}, newKey(), newKey()))).rejects.toThrow('did not prove');
  await expect(renewals.renew(HOST, { ...request(), publicKey: 'nonsense' })).rejects.toThrow('did not prove');
});

test('does not let the host choose the names', async () => {
  await applied({ from: 'controller' });
  await expect(renewals.renew(HOST, { ...request(), names: ['web-2.example'] })).rejects.toThrow(
    'invalid certificate renewal request',
  );
});

test('does not renew a user-supplied key pair', async () => {
  await applied({ names: [], pair: { certificate: 'x', key: 'y' } });
  await expect(renewals.renew(HOST, request())).rejects.toThrow('no applied site declares it');
});

test('stops renewing once the instance is removed or the host leaves the site', async () => {
  await applied({ from: 'controller' });
  await declareOn([OTHER]);
  await expect(renewals.renew(HOST, request())).rejects.toThrow('no applied site declares it');
  await declareOn([HOST, OTHER]);
  expect(await renewals.renew(HOST, request())).toMatchObject({ certificate: expect.any(String) });
  await commit(database, forgetApplied(SITE, INSTANCE));
  await expect(renewals.renew(HOST, request())).rejects.toThrow('no applied site declares it');
});
