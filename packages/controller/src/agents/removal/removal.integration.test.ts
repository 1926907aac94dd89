import { execFile } from 'node:child_process';
import { generateKeyPairSync, X509Certificate } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createServer as createTcpServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createServer } from 'node:tls';
import type { HostName, InstanceId, RunId } from '@rolecall/protocol';
import { signed } from '@rolecall/resources/certificate';
import { Secrets } from '../../auth/secrets/secrets.ts';
import { Blobs } from '../../content/blobs/blobs.ts';
import { ServiceCa } from '../../pki/ca/service-ca.ts';
import { noteApplied } from '../../store/applied/applied.ts';
import { Audit } from '../../store/audit-log/audit.ts';
import { commit } from '../../store/core/commit.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { AGENT_COMMAND } from './certificates.ts';
import type { Exec, Removal } from './context.ts';
import { extendCertificates, previewRemoval } from './removal.ts';

const AGENT = join(import.meta.dirname, '../../../../agent/src/main.ts');
const INSTANCE = 'web@web-1' as InstanceId;
const DAY_MS = 86_400_000;
const WANTED = { names: ['web-1.example'], usages: ['server'] as ['server'], days: 30 };
const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
const KEY = privateKey.export({ type: 'pkcs8', format: 'pem' });

/** Runs the command on this machine, with the agent from its sources. */
const exec: Exec = (argv) => {
  const [program = '', ...args] = argv[0] === AGENT_COMMAND[0] ? [process.execPath, AGENT, ...argv.slice(2)] : argv;
  return new Promise((resolve) =>
    execFile(program, args, (error, stdout, stderr) => resolve({ ok: error === null, stdout, stderr })),
  );
};

let dir: string;
let path: string;
let blobs: Blobs;
let serviceCa: ServiceCa;
let removal: Removal;
beforeEach(async () => {
  dir = mkdtempSync(join(tmpdir(), 'rolecall-removal-'));
  path = join(dir, 'web.crt');
  const database = await openSqlite(join(dir, 'store.db'));
  blobs = new Blobs(database, join(dir, 'blobs'));
  serviceCa = await ServiceCa.open(join(dir, 'ca'));
  const secrets = await Secrets.open(database, join(dir, 'secrets.key'));
  const host = 'web-1' as HostName;
  removal = { database, blobs, secrets, serviceCa, audit: new Audit(database), host, operator: 'ada', exec };
  writeFileSync(`${path}.key`, KEY);
  writeFileSync(path, (await serviceCa.issueFor({ ...WANTED, key: publicKey })).pem, { mode: 0o640 });
});
afterEach(async () => {
  await removal.database.close();
  rmSync(dir, { recursive: true });
});

async function apply(params: object = { from: 'controller' }, ...others: readonly object[]): Promise<void> {
  const certificate = {
    kind: 'certificate',
    key: path,
    params: { path, keyPath: `${path}.key`, ...WANTED, ...params },
  };
  const resources = [certificate, ...others].map((one) => ({
    ...one,
    source: { file: 'site.ts', line: 1, column: 1 },
  }));
  const content = {
    schema: 'rolecall/catalog/1',
    instance: INSTANCE,
    formerly: [],
    undo: null,
    secrets: [],
    resources,
  };
  const catalog = await blobs.put(Buffer.from(JSON.stringify(content)));
  await commit(
    removal.database,
    noteApplied({ site: 'shop', instance: INSTANCE, catalog, after: [], run: 'r-1' as RunId }),
  );
}

const expiry = (): number => new X509Certificate(readFileSync(path)).validToDate.getTime();

test('a preview lists the expiry and what uses the agent, and changes nothing', async () => {
  const hook = { kind: 'timer', key: 'hook', params: { argv: ['/opt/rolecall/current/node'], calendar: 'daily' } };
  await apply(undefined, hook);
  const before = expiry();
  const { deadlines, stops, stays } = await previewRemoval(removal);
  expect(deadlines).toEqual([{ at: before, what: `${path} expires, and nothing renews it` }]);
  expect(stops).toContain("timer hook, which refers to the agent's files");
  expect(stays.flatMap(({ items }) => items)).toEqual(
    expect.arrayContaining(['hook.timer (daily)', `${path}.key (private key)`]),
  );
  await previewRemoval(removal, 365);
  expect([expiry(), await removal.audit.list(10)]).toEqual([before, []]);
});

test('a preview names the restart that a reissued certificate will need, with the earlier expiry', async () => {
  await apply(undefined, { kind: 'service', key: 'web', params: { restartOn: [`certificate:${path}`] } });
  const users = { ok: true, stdout: '{"ports":[],"running":[{"unit":"web.service","isOlder":false}]}', stderr: '' };
  const running: Removal = { ...removal, exec: async (argv) => (argv[0] === AGENT_COMMAND[0] ? users : exec(argv)) };
  const [first] = (await previewRemoval(running, 365)).deadlines;
  expect(first).toEqual({ at: expiry(), what: expect.stringContaining('web.service cannot reload') });
});

test("promises no date after the CA's expiry, keeps the file's mode, and audits the certificate", async () => {
  await apply();
  const { deadlines } = await extendCertificates(removal, 3_650);
  expect(deadlines.at(-1)?.at).toBe(Math.min(expiry(), serviceCa.generations[0]?.notAfter ?? 0));
  expect(expiry()).toBeGreaterThan(Date.now() + 3_649 * DAY_MS);
  expect(statSync(path).mode & 0o777).toBe(0o640);
  expect(await removal.audit.list(10)).toMatchObject([{ operator: 'ada', verb: 'certificate.extended' }]);
});

test('names a port that keeps the earlier certificate, with its expiry', async () => {
  await using server = createServer({ key: KEY, cert: readFileSync(path) }, (socket) => socket.destroy());
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as { port: number };
  await apply({ from: 'controller', ports: [port] });
  const before = expiry();
  const { deadlines } = await extendCertificates(removal, 365);
  expect(deadlines[0]).toEqual({ at: before, what: expect.stringContaining(`port ${port} still presents an earlier`) });
});

test('does not claim that a port has no certificate if it does not answer', async () => {
  await using server = createTcpServer((socket) => socket.resume());
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as { port: number };
  await apply({ from: 'controller', ports: [port] });
  const { deadlines } = await previewRemoval(removal);
  expect(deadlines).toContainEqual({ at: null, what: expect.stringContaining(`port ${port} could not be read`) });
});

test('extends a self-signed certificate, and never shortens one', async () => {
  writeFileSync(path, signed(WANTED, privateKey, undefined));
  await apply({});
  await extendCertificates(removal, 365);
  await extendCertificates(removal, 10);
  expect(expiry()).toBeGreaterThan(Date.now() + 364 * DAY_MS);
});

test("signs with the site's own CA, until that expires", async () => {
  const [certificate, key] = ['crt', 'key'].map((extension) => readFileSync(join(dir, `ca/1.${extension}`), 'utf8'));
  await apply({ authority: { certificate, key } });
  const { deadlines } = await extendCertificates(removal, 3_650);
  const { notAfter } = serviceCa.generations[0] ?? {};
  expect([deadlines.at(-1)?.at, expiry()]).toEqual([notAfter, notAfter]);
});

test('refuses to switch to a CA that the peers may not trust yet', async () => {
  await apply();
  await serviceCa.prepare();
  serviceCa.switch();
  await expect(extendCertificates(removal, 365)).rejects.toThrow('another CA signed the current one');
});

test('reports a missing certificate as unknown, and refuses to reissue it', async () => {
  await apply();
  rmSync(path);
  expect((await previewRemoval(removal)).deadlines).toEqual([{ at: null, what: expect.stringContaining('missing') }]);
  await expect(extendCertificates(removal, 365)).rejects.toThrow('it is missing');
});

test('lists the dates for an old agent, but refuses to reissue', async () => {
  await apply();
  const unknown = { ok: false, stdout: '', stderr: 'unknown agent command "certificate"' };
  const old: Removal = { ...removal, exec: async (argv) => (argv[0] === AGENT_COMMAND[0] ? unknown : exec(argv)) };
  expect((await previewRemoval(old)).deadlines.map(({ at }) => at)).toEqual([null, expiry()]);
  await expect(previewRemoval(old, 365)).rejects.toMatchObject({ hint: 'run: controller hosts upgrade web-1' });
});
