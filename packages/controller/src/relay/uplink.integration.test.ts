import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pino } from 'pino';
import { WebSocketServer } from 'ws';
import { INTERRUPTED } from '../agents/relays/channel.ts';
import { HostCa } from '../pki/ca/host-ca.ts';
import { portOf } from '../server/listen.ts';
import { Uplink } from './uplink.ts';

test('a relay learns about a standby, and moves there when the leader goes silent', async () => {
  await using cleanup = new AsyncDisposableStack();
  const directory = cleanup.adopt(mkdtempSync(join(tmpdir(), 'uplink-')), (path) => rmSync(path, { recursive: true }));
  const hostCa = await HostCa.open(directory);
  const { key, certificate } = await hostCa.serverIdentity(['127.0.0.1']);
  const addresses: string[] = [];
  const visited: string[] = [];
  for (const name of ['leader', 'standby']) {
    const server = cleanup.use(createServer({ key, cert: certificate }).listen(0, '127.0.0.1'));
    await once(server, 'listening');
    addresses.push(`https://127.0.0.1:${portOf(server)}`);
    // Each replies to the first heartbeat, and to nothing after that.
    new WebSocketServer({ server, autoPong: false }).on('connection', (socket) => {
      visited.push(name);
      socket.once('message', () => socket.send(JSON.stringify({ addresses, standbys: addresses.slice(1) })));
    });
  }
  const identity = { name: 'east', url: 'https://127.0.0.2', key, certificate, ca: hostCa.certificate, tokenHash: '' };
  const uplink = new Uplink({ ...identity, controllers: addresses.slice(0, 1) }, pino({ level: 'silent' }));
  cleanup.defer(() => uplink.stop());
  uplink.start();
  const [[settings]] = await Promise.all([once(uplink, 'settings'), once(uplink, 'connected')]);
  expect(settings.controllers).toEqual(addresses);
  const closeCodes: number[] = [];
  uplink.multiplexer?.open({ kind: 'http', address: '' }).on('close', (code) => closeCodes.push(code));
  await once(uplink, 'connected');
  expect([visited, closeCodes]).toEqual([['leader', 'standby'], [INTERRUPTED]]);
});
