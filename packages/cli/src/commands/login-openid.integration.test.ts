import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { request } from 'node:https';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { LiveController } from '../../../controller/src/testing/live-controller.ts';
import { OpenIdProvider } from '../../../controller/src/testing/openid-provider.ts';

const BIN = join(import.meta.dirname, '../../../controller/bin/controller.js');

let provider: OpenIdProvider;
let live: LiveController;
beforeAll(async () => {
  provider = await OpenIdProvider.open();
  provider.claims = { email: 'anna@example.org', email_verified: true, groups: ['team'] };
  live = await LiveController.open({ signIn: provider.options({ team: [{ access: 'view' }] }) });
});
afterAll(async () => {
  await live?.close();
  await provider?.close();
});

const start = (...args: readonly string[]) =>
  spawn(process.execPath, [BIN, ...args], { env: { PATH: process.env.PATH, XDG_CONFIG_HOME: live.folder } });

async function cli(...args: readonly string[]) {
  const child = start(...args);
  const [stdout, stderr, [code]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'exit')]);
  return { code, stdout, stderr };
}

/** Follows redirects like a browser, and returns the link on the page that asks for consent. */
async function browse(url: string, cookie = ''): Promise<string> {
  const [response] = await once(request(url, { rejectUnauthorized: false, headers: { cookie } }).end(), 'response');
  const { location, 'set-cookie': cookies } = response.headers;
  if (location !== undefined) return browse(new URL(location, url).href, cookie || cookies[0].split(';')[0]);
  return /href="(.*)">Continue as anna@/.exec(await text(response))?.[1]?.replace('&amp;', '&') ?? '';
}

test('a sign-in in the browser gives the command line the rights of the groups, until the session ends', async () => {
  const fingerprint = (await cli('--data', live.data, 'contexts', 'fingerprint')).stdout.trim();
  const login = start('login', live.url, '--fingerprint', fingerprint, '--no-open');
  const link = await new Promise<string>((resolve) => {
    login.stderr.on('data', (chunk) => /^https:\S+begin\S+$/m.exec(`${chunk}`)?.forEach(resolve));
  });
  const callback = await browse(link);
  expect((await fetch(callback.replace(/state=.*/, 'state=other'))).status).toBe(404);
  const [[code]] = await Promise.all([once(login, 'exit'), fetch(callback)]);
  expect(code).toBe(0);

  expect(await cli('hosts')).toMatchObject({ code: 0 });
  expect(await cli('enroll')).toMatchObject({ code: 1, stderr: expect.stringContaining('anna@example.org') });
  const [session] = await live.call<{ id: string; operator: string }[]>('sessions.list', {});
  expect(session?.operator).toBe('anna@example.org');
  await live.call('sessions.end', { id: session?.id });
  expect(await cli('hosts')).toMatchObject({ code: 1, stderr: expect.stringContaining('run controller login again') });
});

test('a code is useless without its verifier', async () => {
  const callback = await browse(`${live.url}/sign-in/begin?to=/sign-in/cli/9/${'a'.repeat(43)}`);
  const body = JSON.stringify({ code: new URL(callback).searchParams.get('code'), verifier: 'a'.repeat(43) });
  expect((await live.ask('POST', '/sign-in/cli', { body })).status).toBe(401);
});
