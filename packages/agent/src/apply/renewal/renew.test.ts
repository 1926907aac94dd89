import { generateKeyPairSync, type KeyObject, X509Certificate } from 'node:crypto';
import type { CatalogResource } from '@rolecall/protocol';
import { signed } from '@rolecall/resources/certificate';
import { FakeHost } from '@rolecall/resources/fake-host';
import { providers } from '@rolecall/resources/providers';
import type { DeclaredCertificate } from './declared.ts';
import { isDue, ownPair, paramsOf, type RenewalContext, renew } from './renew.ts';

const DAY_MS = 86_400_000;
const PATH = '/etc/tls/a.crt';
const ID = `certificate:${PATH}`;
const key = generateKeyPairSync('ec', { namedCurve: 'prime256v1' }).privateKey;
const source = { file: 'site.ts', line: 1, column: 1 };
const resource = (kind: string, name: string, params: object): CatalogResource =>
  ({ kind, key: name, params, source }) as unknown as CatalogResource;

const shared = { names: ['a.example'], usages: ['server'] as ('server' | 'client')[], days: 90 };
const params = {
  path: PATH,
  keyPath: '/etc/tls/a.key',
  keyType: 'ec',
  owner: 'root',
  group: 'root',
  mode: 0o644,
  keyMode: 0o600,
  ...shared,
};
const declared = (overrides: object = {}, listeners: DeclaredCertificate['listeners'] = []): DeclaredCertificate => ({
  instance: 'web@a',
  resource: resource('certificate', PATH, { ...params, ...overrides }),
  listeners,
});

/** Creates a host with a self-signed certificate, and a log of its service actions. */
function hostWith(certificate = signed(shared, key, undefined)) {
  const host = new FakeHost({
    files: {
      '/etc/tls': { type: 'directory' },
      [PATH]: certificate,
      '/etc/tls/a.key': { content: key.export({ type: 'pkcs8', format: 'pem' }).toString(), mode: '0600' },
    },
  });
  const log: string[] = [];
  const service = {
    read: async () => [{ is: 'present', state: { running: true } }],
    write: async (_: unknown, changes: readonly { params: object }[]) =>
      void log.push(`act ${JSON.stringify(changes[0]?.params)}`),
  };
  const means: RenewalContext = {
    host,
    certifiedBy: (certify) => Object.assign(host, { certify }),
    providers: { ...providers, service: service as never },
    restartLedger: {
      expect: async (name, action, because) => {
        log.push(`expect ${name} ${action}`);
        host.addPendingRestart(name, { action, because });
      },
      confirm: async (name) => void log.push(`confirm ${name}`),
      withdraw: async () => {},
    },
    ask: async () => undefined,
  };
  return { host, log, means };
}
const textOf = async (host: FakeHost) => Buffer.from(await host.readFile(PATH)).toString();

test('renews a self-signed certificate with the same key and reloads its service', async () => {
  const web = resource('service', 'web', {
    name: 'web',
    running: true,
    enabled: true,
    reloadOn: [ID],
    reloadCommand: ['kill'],
  });
  const { host, log, means } = hostWith();
  const declaration = declared({}, [{ action: 'reload', service: web }]);
  const pair = await ownPair(host, paramsOf(declaration));
  const before = await textOf(host);
  if (pair === undefined) throw new Error('it is the declared one');
  await renew(declaration, pair, means);
  const after = new X509Certificate(await textOf(host));
  expect(await textOf(host)).not.toBe(before);
  expect(after.checkPrivateKey(key)).toBe(true);
  expect(log).toEqual([
    'expect web reload',
    'confirm web',
    'act {"name":"web","reloadOn":["certificate:/etc/tls/a.crt"],"reloadCommand":["kill"]}',
  ]);
});

test('writes a controller-signed certificate and leaves a restart pending', async () => {
  const { host, log, means } = hostWith();
  const web = resource('service', 'web', { name: 'web', running: true, restartOn: [ID] });
  const declaration = declared({ from: 'controller' }, [{ action: 'restart', service: web }]);
  const issued = signed({ ...shared, days: 30 }, key, undefined);
  const requests: unknown[] = [];
  const ask = async (of: object, by: KeyObject) => {
    requests.push(of, by.type);
    return issued;
  };
  await renew(declaration, { certificate: new X509Certificate(await textOf(host)), key }, { ...means, ask });
  expect((await textOf(host)).trim()).toBe(issued.trim());
  expect(requests).toEqual([{ instance: 'web@a', path: PATH }, 'private']);
  expect(log).toEqual(['expect web restart', 'confirm web']);
});

test("is due near and after expiry, and ignores a certificate that doesn't match the declaration", async () => {
  const { host } = hostWith();
  const pair = await ownPair(host, paramsOf(declared()));
  const due = (days: number) => pair !== undefined && isDue(paramsOf(declared()), pair, 1, Date.now() + days * DAY_MS);
  expect([due(50), due(61), due(100)]).toEqual([false, true, true]);
  expect(await ownPair(host, paramsOf(declared({ names: ['b.example'] })))).toBeUndefined();
  expect(await ownPair(host, paramsOf(declared({ from: 'controller' })))).toBeUndefined();
  expect(await ownPair(host, paramsOf(declared({ path: '/etc/tls/none.crt' })))).toBeUndefined();
});
