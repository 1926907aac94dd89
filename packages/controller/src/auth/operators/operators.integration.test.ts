import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { join } from 'node:path';
import { type Access, api } from '@rolecall/protocol';
import { enrolled } from '../../testing/live-agent.ts';
import { errorInResponse, LiveController } from '../../testing/live-controller.ts';

let live: LiveController;
beforeAll(async () => {
  live = await LiveController.open();
});
afterAll(() => live.close());

const create = async (name: string, access: Access, ttlMs: number | null = null) =>
  (await live.call<{ token: string }>('tokens.create', { name, access, ttlMs })).token;
const authorized = (token: string) => ({ headers: { authorization: `Bearer ${token}` } });
const statusWith = async (token: string) =>
  (await live.ask('POST', '/api/status', { ...authorized(token), body: '{}' })).status;
/** For each required access level, the levels that satisfy it. */
const INCLUDED: Readonly<Record<Access, readonly Access[]>> = {
  view: ['view', 'operate', 'admin'],
  operate: ['operate', 'admin'],
  admin: ['admin'],
};

test('allows each method exactly for tokens with its declared access level', async () => {
  const tokens = {
    view: await create('looks', 'view'),
    operate: await create('operates', 'operate'),
    admin: await create('rules', 'admin'),
  };
  for (const [verb, { access: required }] of Object.entries(api)) {
    for (const [access, token] of Object.entries(tokens) as [Access, string][]) {
      // Send invalid JSON, so that an authorized call fails with 400 and has no effect.
      const { status } = await live.ask('POST', `/api/${verb}`, { ...authorized(token), body: 'not JSON' });
      expect([verb, access, status]).toEqual([verb, access, INCLUDED[required].includes(access) ? 400 : 403]);
    }
  }
});

test('no mutating method is available with view access', () => {
  const viewMethods = Object.entries(api).filter(([, { access }]) => access === 'view');
  const changing = /\.(start|cancel|run|set|remove|revoke|create|put|approve|delete)$/;
  expect(viewMethods.map(([verb]) => verb).filter((verb) => changing.test(verb))).toEqual([]);
});

test('a viewer cannot upload blobs', async () => {
  const response = await live.ask('PUT', `/blobs/${'0'.repeat(64)}`, {
    ...authorized(await create('eyes', 'view')),
    body: 'x',
  });
  expect(response.status).toBe(403);
  expect(errorInResponse(response).message).toBe('eyes has view access, but uploading a blob requires operate');
});

test('stores only the hash of a token, never lists it, and audits it by name', async () => {
  const token = await create('ci', 'admin', 3_600_000);
  for (const name of ['store.db', 'store.db-wal'])
    expect(readFileSync(join(live.data, name)).includes(token)).toBe(false);
  await live.call('enroll.revoke', { id: 'none' }, token);
  const listed = await live.call<{ name: string; access: string; lastUsed: number | null }[]>('tokens.list', {});
  expect(JSON.stringify(listed)).not.toContain(token);
  expect(listed.find(({ name }) => name === 'ci')).toMatchObject({ access: 'admin', lastUsed: expect.any(Number) });
  const audit = await live.call<{ operator: string; verb: string; subject: string }[]>('audit.list', { limit: 2 });
  expect(audit).toMatchObject([
    { operator: 'ci', verb: 'enroll.revoke' },
    { operator: 'admin', verb: 'tokens.create', subject: 'ci may admin' },
  ]);
});

test('rejects a name that was ever used, and the name of the owner', async () => {
  await create('once', 'view');
  await live.call('tokens.revoke', { name: 'once' });
  for (const name of ['once', 'admin'])
    await expect(create(name, 'view')).rejects.toThrow(`the token name ${name} has already been used`);
  await expect(create('Not A Name', 'view')).rejects.toThrow('malformed');
});

test('rejects revoked and expired tokens', async () => {
  const [revoked, expired] = [await create('left', 'admin'), await create('brief', 'admin', 5_000)];
  expect([await statusWith(revoked), await statusWith(expired)]).toEqual([200, 200]);
  expect(await live.call('tokens.revoke', { name: 'left' })).toEqual({ revoked: true });
  expect(await live.call('tokens.revoke', { name: 'left' })).toEqual({ revoked: false });
  expect(await statusWith(revoked)).toBe(401);
  await new Promise((resolve) => setTimeout(resolve, 5_000));
  expect(await statusWith(expired)).toBe(401);
});

test('aborts an open call when its token is revoked or expires', async () => {
  const open = async (token: string) => {
    const headers = { authorization: `Bearer ${token}`, 'content-length': 100, expect: '100-continue' };
    const sent = request(new URL('/api/status', live.url), { method: 'POST', headers, ca: live.ca, agent: false });
    sent.write('{');
    const ended = new Promise<string>((resolve) => {
      sent.on('error', (error: NodeJS.ErrnoException) => resolve(error.code ?? ''));
      sent.on('response', (response: IncomingMessage) => resolve(String(response.statusCode)));
    });
    // The controller sends this once it has the headers.
    await once(sent, 'continue');
    return { ended };
  };
  const revoked = await open(await create('slow', 'view'));
  await live.call('tokens.revoke', { name: 'slow' });
  expect(await revoked.ended).toBe('ECONNRESET');
  const expiring = await open(await create('short', 'view', 5_000));
  expect(await expiring.ended).toBe('ECONNRESET');
});

test('redacts secrets in command arguments from the audit log and the command record', async () => {
  const canary = 'CANARY-55aa';
  await enrolled(live, 'a');
  await live.call('secrets.set', { name: 'typed', value: Buffer.from(canary).toString('base64') });
  const input = { where: 'host = a', argv: ['login', `--password=${canary}`], tty: false, timeoutMs: 1_000 };
  const response = await live.ask('POST', '/api/command.run', {
    ...authorized(live.operator),
    body: JSON.stringify(input),
  });
  expect(response.text).toContain('"unreachable"');
  const [entry] = await live.call<{ verb: string; subject: string }[]>('audit.list', { limit: 1 });
  expect(entry).toMatchObject({ verb: 'command.run', subject: "a: login '--password=***'" });
  expect(
    await live.inStore(async (database) => JSON.stringify(await database.all('SELECT argv FROM command'))),
  ).not.toContain(canary);
});
