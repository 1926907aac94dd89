import { createPrivateKey, createPublicKey, type KeyObject, sign, X509Certificate } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { watch } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { type HostName, renewalText } from '@rolecall/protocol';
import { certificateExpiries } from '../store/hosts/certificates.ts';
import { ConnectedTestAgent } from '../testing/connected-agent.ts';
import { enrolled, newKeys, pemOf, RawAgentConnection } from '../testing/live-agent.ts';
import { LiveController } from '../testing/live-controller.ts';

/** A short certificate lifetime. An agent has a third of that time to renew, even on a busy machine. */
const HOST_MS = 21_000;
const DAY_MS = 86_400_000;
const LONG_MS = 300_000;

let live: LiveController;
// Not in a hook, because the tests run concurrently and hooks do not work with concurrent tests.
const opened = LiveController.open({
  lifetimes: { hostDays: HOST_MS / DAY_MS, serverDays: 1, lookMs: LONG_MS },
}).then((controller) => {
  live = controller;
});
afterAll(() => live.close());

const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
const hostRow = async (name: string) => {
  const hosts = await live.call<{ name: string; linked: boolean; certificateEnd: number }[]>('hosts.list', {});
  return hosts.find((host) => host.name === name);
};

async function until(condition: () => Promise<boolean> | boolean, withinMs: number): Promise<void> {
  const end = performance.now() + withinMs;
  while (!(await condition())) {
    if (performance.now() > end) throw new Error(`it never came to be: ${condition}`);
    await pause(50);
  }
}

test.concurrent(
  'an agent renews repeatedly with a new key each time, and outlives its first certificate',
  async () => {
    await opened;
    const agent = await ConnectedTestAgent.enrolled(live, 'a');
    try {
      const first = agent.shown;
      await until(() => agent.shown.cert !== first.cert, HOST_MS);
      const second = agent.shown;
      expect(new X509Certificate(second.cert).publicKey.equals(new X509Certificate(first.cert).publicKey)).toBe(false);
      // Using the new certificate invalidates the old one long before it expires.
      expect(Date.now()).toBeLessThan(new X509Certificate(first.cert).validToDate.getTime());
      await expect(RawAgentConnection.open(live, first)).rejects.toThrow(
        '403 the certificate for a was superseded by a renewed one',
      );
      await until(() => agent.shown.cert !== second.cert, 2 * HOST_MS);
      await until(() => Date.now() > new X509Certificate(first.cert).validToDate.getTime(), 2 * HOST_MS);
      await until(async () => (await hostRow('a'))?.linked === true, LONG_MS);
      expect(readdirSync(agent.files.key.replace('/agent.key', '')).filter((name) => name.includes('renewed'))).toEqual(
        [],
      );
      expect((await hostRow('a'))?.certificateEnd).toBeGreaterThan(Date.now());
    } finally {
      await agent.stop();
    }
  },
  LONG_MS,
);

/** Returns a renewal request for this key. */
function requestFor(inUse: string, key: KeyObject) {
  const publicKey = createPublicKey(key).export({ type: 'spki', format: 'pem' }).toString();
  const text = renewalText(new X509Certificate(inUse).serialNumber.toLowerCase(), publicKey);
  return { type: 'renew', publicKey, proof: sign('sha256', Buffer.from(text), key).toString('base64') };
}

test.concurrent(
  'accepts the old certificate until the new one is used',
  async () => {
    await opened;
    const old = await enrolled(live, 'b');
    await pause(HOST_MS * 0.55);
    const link = await RawAgentConnection.greeted(live, old);
    const { key } = newKeys();
    link.send(requestFor(old.cert, key));
    const { certificate: cert } = await link.next('certificate');
    await link.close();
    await (await RawAgentConnection.greeted(live, old)).close();
    await (await RawAgentConnection.greeted(live, { cert, key: pemOf(key) })).close();
    await expect(RawAgentConnection.open(live, old)).rejects.toThrow(
      '403 the certificate for b was superseded by a renewed one',
    );
    const entries = await live.call<{ operator: string; verb: string }[]>('audit.list', { limit: 1_000 });
    expect(entries).toContainEqual(expect.objectContaining({ operator: 'host b', verb: 'certificate.renewed' }));
  },
  LONG_MS,
);

test.concurrent(
  'closes the connection on a request that is too early, reuses the key or lacks a proof',
  async () => {
    await opened;
    type Shown = Awaited<ReturnType<typeof enrolled>>;
    const refusalOf = async (host: string, afterMs: number, requestOf: (shown: Shown) => object) => {
      const shown = await enrolled(live, host);
      await pause(afterMs);
      const link = await RawAgentConnection.greeted(live, shown);
      link.send(requestOf(shown));
      return (await link.ended).reason;
    };
    const late = HOST_MS * 0.55;
    const unproven = ({ cert }: Shown) => ({ ...requestFor(cert, newKeys().key), proof: 'AAAA' });
    expect(
      await Promise.all([
        // Constant renewal requests would keep the controller busy.
        refusalOf('c1', 0, ({ cert }) => requestFor(cert, newKeys().key)),
        refusalOf('c2', late, () => ({ type: 'renew', publicKey: 'x', proof: 'AAAA' })),
        refusalOf('c3', late, ({ cert, key }) => requestFor(cert, createPrivateKey(key))),
        refusalOf('c4', late, unproven),
        refusalOf('c5', late, () => requestFor(live.ca, newKeys().key)),
      ]),
    ).toEqual([
      'the certificate is not due for renewal yet',
      'the host did not send a new P-256 public key',
      'the host did not send a new P-256 public key',
      'the host did not prove possession of its new key',
      'the host did not prove possession of its new key',
    ]);
  },
  LONG_MS,
);

test.concurrent(
  'an agent that is killed during a renewal reconnects with either certificate',
  async () => {
    await opened;
    const agent = await ConnectedTestAgent.enrolled(live, 'd');
    try {
      for (let i = 0; i < 2; i++) {
        const { cert } = agent.shown;
        await appeared(agent.files.renewedKey);
        await agent.stop();
        agent.start();
        await until(async () => (await hostRow('d'))?.linked === true, HOST_MS);
        await until(() => agent.shown.cert !== cert, HOST_MS);
      }
    } finally {
      await agent.stop();
    }
  },
  LONG_MS,
);

test.concurrent(
  'accepts a certificate that is newer than any in a restored backup',
  async () => {
    await opened;
    const agent = await ConnectedTestAgent.enrolled(live, 'e');
    try {
      const { cert } = agent.shown;
      await until(() => agent.shown.cert !== cert, HOST_MS);
      const fresh = agent.shown;
      await until(async () => (await hostRow('e'))?.linked === true, LONG_MS);
      await agent.stop();
      await live.inStore(async (database) => {
        const serial = new X509Certificate(fresh.cert).serialNumber.toLowerCase();
        await database.run('DELETE FROM certificate WHERE serial = ?', serial);
        const [before] = await database.all<{ serial: string; generation: number }>(
          "SELECT * FROM certificate WHERE identity = (SELECT id FROM identity WHERE host = 'e') ORDER BY generation DESC",
        );
        const { serial: former = '', generation = 0 } = before ?? {};
        await database.run(
          "UPDATE identity SET serial = ?, generation = ?, not_after = 0 WHERE host = 'e'",
          former,
          generation,
        );
      });
      await (await RawAgentConnection.greeted(live, fresh)).close();
      const end = await live.inStore(async (database) => (await certificateExpiries(database)).get('e' as HostName));
      expect(end).toBe(new X509Certificate(fresh.cert).validToDate.getTime());
      await (await RawAgentConnection.greeted(live, fresh)).close();
    } finally {
      await agent.stop();
    }
  },
  LONG_MS,
);

test.concurrent(
  'a rejected agent logs the reason and keeps retrying',
  async () => {
    await opened;
    const agent = await ConnectedTestAgent.enrolled(live, 'g');
    try {
      await until(async () => (await hostRow('g'))?.linked === true, LONG_MS);
      await live.call('hosts.revoke', { host: 'g' });
      const refused = () =>
        agent.lines.filter((line) => line.includes('the controller refused the connection: g was revoked'));
      await until(() => refused().length > 1, LONG_MS);
    } finally {
      await agent.stop();
    }
  },
  LONG_MS,
);

test.concurrent(
  'GET /certificate identifies a host, and rejects a request without a certificate',
  async () => {
    await opened;
    const shown = await enrolled(live, 'f');
    expect(await live.ask('GET', '/certificate', { as: shown })).toMatchObject({ status: 200, text: '{"host":"f"}' });
    expect((await live.ask('GET', '/certificate')).status).toBe(403);
  },
  LONG_MS,
);

/** Resolves as soon as the file is created. */
async function appeared(file: string): Promise<void> {
  for await (const { filename } of watch(dirname(file), { signal: AbortSignal.timeout(HOST_MS) })) {
    if (filename === basename(file)) return;
  }
}
