import { createHash, X509Certificate } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readSettings, settingsFiles } from '../../settings.ts';
import { type Certified, makeAuthority, type TestAuthority } from '../../testing/certificates.ts';
import { FakeController } from '../../testing/fake-controller.ts';
import { caFingerprintOfFile } from './authority.ts';
import { type EnrolOptions, enrol } from './enroll.ts';

let authority: TestAuthority;
let controller: FakeController;
let directory: string;
beforeEach(async () => {
  authority = await makeAuthority();
  controller = await FakeController.start(authority);
  controller.tokens.set('token-1', undefined);
  directory = mkdtempSync(join(tmpdir(), 'enrol-'));
});
afterEach(async () => {
  await controller.stop();
  rmSync(directory, { recursive: true });
});

const enrolWith = (overrides: Partial<EnrolOptions> = {}) =>
  enrol({
    controller: { url: controller.url, ca: authority.ca },
    token: 'token-1',
    hostname: 'box',
    settingsFolder: directory,
    stateFolder: '/var/lib/rolecall',
    force: false,
    ...overrides,
  });

test('a host gets a certificate for a locally generated key', async () => {
  expect(await enrolWith()).toEqual({ is: 'enrolled', host: 'db-1' });
  const files = settingsFiles(directory);
  const certificate = new X509Certificate(readFileSync(files.certificate));
  expect(certificate.verify(new X509Certificate(authority.ca).publicKey)).toBe(true);
  for (const secret of [files.key, files.sealingKey, files.settings]) expect(statSync(secret).mode & 0o777).toBe(0o600);
  expect(readSettings(directory)).toMatchObject({
    controller: controller.url,
    host: 'db-1',
    stateFolder: '/var/lib/rolecall',
  });
});

test('keeps the enrollment for the same token, and generates new keys for a different one', async () => {
  await enrolWith();
  const key = readFileSync(settingsFiles(directory).key, 'utf8');
  expect((await enrolWith()).is).toBe('kept');
  controller.tokens.set('token-2', undefined);
  const authorityOfFirst = caFingerprintOfFile(settingsFiles(directory).ca);
  const { hostId } = readSettings(directory);
  expect((await enrolWith({ token: 'token-2' })).is).toBe('enrolled');
  expect(readFileSync(settingsFiles(directory).key, 'utf8')).not.toBe(key);
  expect(readSettings(directory).formerly).toEqual({ authority: authorityOfFirst, hostId });
});

const patchSettings = (change: object) => {
  const { settings } = settingsFiles(directory);
  writeFileSync(settings, JSON.stringify({ ...JSON.parse(readFileSync(settings, 'utf8')), ...change }));
};

test('a clone of an enrolled machine gets its own identity, even with the same token', async () => {
  await enrolWith();
  const key = readFileSync(settingsFiles(directory).key, 'utf8');
  patchSettings({ machine: 'another' });
  // Simulate a multi-use token.
  controller.tokens.set('token-1', undefined);
  expect((await enrolWith({ unlessEnrolled: true })).is).toBe('enrolled');
  expect(readFileSync(settingsFiles(directory).key, 'utf8')).not.toBe(key);
  // Settings from a release that didn't record the machine.
  patchSettings({ machine: undefined });
  expect((await enrolWith()).is).toBe('kept');
});

test('unlessEnrolled keeps the enrollment for any token of the same controller only', async () => {
  await enrolWith();
  controller.tokens.set('token-2', undefined);
  expect(await enrolWith({ token: 'token-2', unlessEnrolled: true })).toEqual({ is: 'enrolled before', host: 'db-1' });
  expect(controller.tokens.get('token-2')).toBeUndefined();
  const another = await makeAuthority();
  const other = await FakeController.start(another);
  other.tokens.set('token-3', undefined);
  const otherOptions = { controller: { url: other.url, ca: another.ca }, token: 'token-3', unlessEnrolled: true };
  expect((await enrolWith(otherOptions)).is).toBe('enrolled');
  await other.stop();
});

test('a retry after a failed attempt reuses the same key', async () => {
  const lost = controller.url.replace('127.0.0.1', 'localhost');
  await expect(enrolWith({ controller: { url: lost, ca: authority.ca, pin: 'sha256//AAAA' } })).rejects.toThrow(
    'pinned',
  );
  const key = readFileSync(`${settingsFiles(directory).key}.new`, 'utf8');
  expect((await enrolWith()).is).toBe('enrolled');
  expect(readFileSync(settingsFiles(directory).key, 'utf8')).toBe(key);
});

test('rejects a used or unknown token with a hint', async () => {
  await expect(enrolWith({ token: 'nothing' })).rejects.toMatchObject({
    code: 'enrolment_refused',
    message: 'the controller refused the enrollment: the token was used already',
    hint: expect.stringContaining('controller enroll'),
  });
});

test("doesn't send the token to a controller certified by another CA", async () => {
  const other = await makeAuthority();
  await expect(enrolWith({ controller: { url: controller.url, ca: other.ca } })).rejects.toMatchObject({
    code: 'unreachable',
  });
  expect(controller.tokens.get('token-1')).toBeUndefined();
});

test("checks the controller's key against the pin", async () => {
  const served: Certified = await authority.server();
  const key = new X509Certificate(served.certificate).publicKey.export({ type: 'spki', format: 'der' });
  const wrong = `sha256//${createHash('sha256').update(key).digest('base64')}`;
  await expect(enrolWith({ controller: { url: controller.url, ca: authority.ca, pin: wrong } })).rejects.toThrow(
    'pinned',
  );
});
