import { X509Certificate } from 'node:crypto';
import { noteApplied } from '../../store/applied/applied.ts';
import { commit } from '../../store/core/commit.ts';
import { enrolled, enrolmentOf, newKeys, RawAgentConnection, sendEnrolment } from '../../testing/live-agent.ts';
import { errorInResponse, LiveController } from '../../testing/live-controller.ts';
import type { EnrolAnswer } from './exchange.ts';

let live: LiveController;
beforeAll(async () => {
  live = await LiveController.open();
});
afterAll(() => live.close());

const expire = async (id: string) =>
  live.inStore(async (database) => database.run('UPDATE enroll_token SET expires = 1 WHERE id = ?', id));
const parseResponse = ({ text }: { readonly text: string }) => JSON.parse(text) as EnrolAnswer;

async function refusal(body: unknown): Promise<{ readonly code: string; readonly message: string }> {
  const answer = await sendEnrolment(live, body);
  expect(answer.status).toBe(400);
  expect(errorInResponse(answer).message).toMatch(/^[^\n]{10,200}$/);
  return errorInResponse(answer);
}

test('issues a certificate for the key of a new host and names it after its hostname', async () => {
  const keys = newKeys();
  const { token } = await live.token();
  const answer = parseResponse(await sendEnrolment(live, enrolmentOf(token, 'Web-1.example.org', keys)));
  expect(answer).toMatchObject({ host: 'web-1', ca: live.ca });
  const certificate = new X509Certificate(answer.certificate);
  expect(certificate.checkPrivateKey(keys.key)).toBe(true);
  expect(certificate.verify(new X509Certificate(live.ca).publicKey)).toBe(true);
});

test('issues only one certificate when fifty hosts race for a single-use token', async () => {
  const { token } = await live.token();
  const answers = await Promise.all(
    Array.from({ length: 50 }, (_, i) => sendEnrolment(live, enrolmentOf(token, `many-${i}`, newKeys()))),
  );
  const [winner, ...more] = answers.filter(({ status }) => status === 200);
  expect(more).toEqual([]);
  const refusals = answers.filter((answer) => answer !== winner).map((answer) => errorInResponse(answer).message);
  expect(new Set(refusals)).toEqual(new Set(['this token has no uses left']));
  const hosts = await live.call<{ name: string }[]>('hosts.list', {});
  expect(hosts.filter(({ name }) => name.startsWith('many-'))).toHaveLength(1);
});

test('returns the same response for repeated requests, sequential or concurrent', async () => {
  const { token } = await live.token();
  const body = enrolmentOf(token, 'twice', newKeys());
  const first = await sendEnrolment(live, body);
  const later = await Promise.all(Array.from({ length: 10 }, () => sendEnrolment(live, body)));
  expect(first.status).toBe(200);
  for (const { status, text } of later) expect([status, text]).toEqual([200, first.text]);
  const { token: other } = await live.token();
  const together = enrolmentOf(other, 'together', newKeys());
  const answers = await Promise.all(Array.from({ length: 10 }, () => sendEnrolment(live, together)));
  expect(new Set(answers.map(({ text }) => text)).size).toBe(1);
});

test('repeating a request does not drop the connection that it established', async () => {
  const keys = newKeys();
  const { token } = await live.token();
  const body = enrolmentOf(token, 'steady', keys);
  const both = await Promise.all([sendEnrolment(live, body), sendEnrolment(live, body)]);
  const { certificate } = parseResponse(both[0]);
  const key = keys.key.export({ type: 'pkcs8', format: 'pem' }).toString();
  const link = await RawAgentConnection.greeted(live, { key, cert: certificate });
  expect(parseResponse(await sendEnrolment(live, body)).certificate).toBe(certificate);
  const hosts = await live.call<{ name: string; linked: boolean }[]>('hosts.list', {});
  expect(hosts.find(({ name }) => name === 'steady')?.linked).toBe(true);
  await link.close();
});

test('a token with three uses enrolls exactly three hosts', async () => {
  const { token } = await live.token({ uses: 3 });
  const enrol = (i: number) => sendEnrolment(live, enrolmentOf(token, `three-${i}`, newKeys()));
  expect([await enrol(1), await enrol(2), await enrol(3)].map(({ status }) => status)).toEqual([200, 200, 200]);
  expect(errorInResponse(await enrol(4)).message).toBe('this token has no uses left');
});

test('rejects expired, revoked and unknown tokens with a clear message', async () => {
  const [expired, revoked] = [await live.token(), await live.token()];
  await expire(expired.id);
  expect(await live.call('enroll.revoke', { id: revoked.id })).toEqual({ revoked: true });
  const messageFor = async (token: string) => (await refusal(enrolmentOf(token, 'nobody', newKeys()))).message;
  expect(await messageFor(expired.token)).toBe('this token expired at 1970-01-01T00:00:00.001Z');
  expect(await messageFor(revoked.token)).toBe('this token was revoked');
  expect(await messageFor(`rcj_${'x'.repeat(43)}`)).toBe('the controller does not recognise this token');
  expect(await messageFor("'; DROP TABLE host; --")).toBe('the controller does not recognise this token');
});

test('does not replay a response once the token is revoked', async () => {
  const { id, token } = await live.token();
  const body = enrolmentOf(token, 'over', newKeys());
  expect((await sendEnrolment(live, body)).status).toBe(200);
  await live.call('enroll.revoke', { id });
  expect((await refusal(body)).message).toBe('this token was revoked');
});

test('rejects an invalid proof of possession without consuming the token', async () => {
  const { token } = await live.token();
  const keys = newKeys();
  const right = enrolmentOf(token, 'proven', keys);
  const other = enrolmentOf((await live.token()).token, 'proven', keys);
  for (const proof of [enrolmentOf(token, 'proven', keys, newKeys().key).proof, other.proof, '', 'AAAA']) {
    expect(await refusal({ ...right, proof })).toEqual({
      code: 'bad_enrolment',
      message: 'the host did not prove possession of its key',
    });
  }
  const sealingKey = newKeys().sealingKey;
  expect((await refusal({ ...right, sealingKey })).code).toBe('bad_enrolment');
  expect((await refusal({ ...right, publicKey: 'no key' })).message).toBe('the host did not send a P-256 public key');
  expect((await refusal({ ...right, more: 1 })).code).toBe('malformed');
  expect((await sendEnrolment(live, right)).status).toBe(200);
});

test('rejects a name in use without consuming the token, unless the token is for that name', async () => {
  const former = await enrolled(live, 'taken');
  const { token } = await live.token();
  const { code, message } = await refusal(enrolmentOf(token, 'taken', newKeys()));
  expect([code, message]).toEqual(['name_taken', 'a host named taken is already enrolled']);
  expect((await sendEnrolment(live, enrolmentOf(token, 'not-taken', newKeys()))).status).toBe(200);
  const later = await enrolled(live, 'taken');
  expect(later.hostId).not.toBe(former.hostId);
  await expect(RawAgentConnection.open(live, former)).rejects.toThrow('403 taken has since been re-enrolled');
});

test('a token bound to a name overrides the hostname', async () => {
  const { token } = await live.token({ host: 'wanted' });
  expect(parseResponse(await sendEnrolment(live, enrolmentOf(token, '!!', newKeys()))).host).toBe('wanted');
  const { token: free } = await live.token();
  expect((await refusal(enrolmentOf(free, '!!', newKeys()))).code).toBe('bad_host_name');
});

test("an automatic host that reuses a name does not inherit the earlier host's labels", async () => {
  for (const labels of [{ tier: 'db', backup: 'yes' }, { tier: 'web' }] as Record<string, string>[]) {
    const { token } = await live.token({ labels, automatic: true });
    await sendEnrolment(live, enrolmentOf(token, 'recycled', newKeys()));
    const hosts = await live.call<{ name: string; labels: object }[]>('hosts.list', {});
    expect(hosts.find(({ name }) => name === 'recycled')?.labels).toEqual(labels);
    await live.call('hosts.revoke', { host: 'recycled' });
  }
});

test('an ordinary token cannot take the name of a revoked automatic host that still has roles', async () => {
  const enrollWith = async (automatic: boolean) =>
    enrolmentOf((await live.token(automatic ? { automatic } : {})).token, 'auto', newKeys());
  await sendEnrolment(live, await enrollWith(true));
  const applied = { site: 'shop', instance: 'web@auto', catalog: '0'.repeat(64), after: [], run: 'r-1' };
  await live.inStore(async (database) => commit(database, noteApplied(applied as never)));
  await live.call('hosts.revoke', { host: 'auto' });
  expect((await refusal(await enrollWith(false))).message).toContain('the site shop still has its roles');
  expect((await sendEnrolment(live, await enrollWith(true))).status).toBe(200);
});

test('allows the name of a revoked host to be reused', async () => {
  await enrolled(live, 'left');
  await live.call('hosts.revoke', { host: 'left' });
  const { token } = await live.token();
  expect(parseResponse(await sendEnrolment(live, enrolmentOf(token, 'left', newKeys()))).host).toBe('left');
});

test('audits rejected enrollments without recording the token', async () => {
  const { id, token } = await live.token();
  await live.call('enroll.revoke', { id });
  await refusal(enrolmentOf(token, 'noted', newKeys()));
  const entries = await live.call<{ operator: string; verb: string; subject: string }[]>('audit.list', { limit: 1000 });
  expect(entries[0]).toMatchObject({
    operator: 'host noted',
    verb: 'enrol.refused',
    subject: `token ${id}: this token was revoked`,
  });
  expect(JSON.stringify(entries)).not.toContain(token);
});

test('keeps labels across re-enrollment, and hosts.label changes them', async () => {
  const labels = async () => {
    const hosts = await live.call<{ name: string; labels: object }[]>('hosts.list', {});
    return hosts.find(({ name }) => name === 'labelled')?.labels;
  };
  const enrol = async (given: Readonly<Record<string, string>>) => {
    const { token } = await live.token({ host: 'labelled', labels: given });
    expect((await sendEnrolment(live, enrolmentOf(token, 'labelled', newKeys()))).status).toBe(200);
  };
  await enrol({ tier: 'data', rack: 'a' });
  await enrol({});
  expect(await labels()).toEqual({ tier: 'data', rack: 'a' });
  await enrol({ rack: 'b' });
  expect(await labels()).toEqual({ tier: 'data', rack: 'b' });
  const changed = { labels: { rack: 'b', zone: '1' } };
  expect(await live.call('hosts.label', { host: 'labelled', set: { zone: '1' }, remove: ['tier'] })).toEqual(changed);
  expect(await labels()).toEqual(changed.labels);
});
