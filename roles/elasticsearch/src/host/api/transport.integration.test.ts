import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, type RequestListener, type Server } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { systemContext } from '@rolecall/roles/program';
import { readNode } from '../../answers.ts';
import { fakeNode } from '../../testing/fake-node.ts';
import { SETTINGS } from '../../testing/simulation.ts';
import { httpTransport } from './transport.ts';

const node = fakeNode();
const at = (name: string): string => join(node.folder, name);
const openssl = (command: string) => execFileSync('openssl', command.split(' '), { cwd: node.folder, stdio: 'pipe' });
const NEW_KEY = '-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes';

async function listen(server: Server): Promise<string> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

async function serveTls({ days = 1, address = '127.0.0.1', trusted = 'ca.crt' }): Promise<AsyncDisposable> {
  for (const name of ['ca', 'other'])
    openssl(`req -x509 ${NEW_KEY} -keyout ${name}.key -out ${name}.crt -subj /CN=${name}`);
  openssl(`req ${NEW_KEY} -keyout node.key -out node.csr -subj /CN=127.0.0.1`);
  writeFileSync(at('names'), address === '' ? 'basicConstraints=CA:false\n' : `subjectAltName=IP:${address}\n`);
  openssl(`x509 -req -in node.csr -CA ca.crt -CAkey ca.key -set_serial 1 -days ${days} -extfile names -out node.crt`);
  const identity = { key: readFileSync(at('node.key')), cert: readFileSync(at('node.crt')) };
  const server = createTlsServer(identity, (_, response) => response.end('{"status":"green"}'));
  node.set({ here: `https://${await listen(server)}`, authority: at(trusted) });
  writeFileSync(at('client.curl'), `silent\nshow-error\ncacert = "${at(trusted)}"\n`);
  return server;
}

test.each([
  [{}, 0, ''],
  [{ address: '' }, 0, ''],
  [{ trusted: 'node.crt' }, 0, ''],
  [{ trusted: 'other.crt' }, 1, 'unable to get local issuer'],
  [{ address: '127.0.0.2' }, 1, 'does not match'],
])('with the certificate %j, a task exits with %i, and agrees with curl', async (certificate, exitCode, reason) => {
  await using _server = await serveTls(certificate);
  expect(await node.member('joined')).toMatchObject({ exitCode, stderr: expect.stringContaining(reason) });
  expect((await node.member('look')).exitCode).toBe(exitCode);
});

test('does not drain a node whose certificate has expired', async () => {
  await using _server = await serveTls({ days: 0 });
  await setTimeout(1_100);
  expect(await node.member('drain', '3')).toMatchObject({
    exitCode: 1,
    stderr: expect.stringContaining('the certificate of es-1 has expired'),
  });
  expect(readNode(await node.member('look'))).toMatchObject({ ended: true });
});

test.each<[string, RequestListener]>([
  ['never starts', () => undefined],
  ['never ends', (_, response) => response.write('green')],
  ['is cut off', (_, response) => response.write('green', () => response.destroy())],
])('a reply that %s is an error', async (_, respond) => {
  await using server = createServer(respond);
  const send = await httpTransport(systemContext(SETTINGS));
  const reply = send({ method: 'GET', origin: `http://${await listen(server)}`, path: '/', timeoutMs: 500 });
  await expect(reply).rejects.toMatchObject({ name: 'ConnectionError', wasSent: true });
});
