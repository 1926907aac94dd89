import { once } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import { connect } from 'node:tls';
import { LiveController } from '../testing/live-controller.ts';

const DAY_MS = 86_400_000;

async function connectTo(live: LiveController) {
  const socket = connect({ port: live.port, host: '127.0.0.1', ca: live.ca });
  await once(socket, 'secureConnect');
  return socket;
}

async function renewedCertificate(live: LiveController) {
  for (let attempt = 0; attempt < 400; attempt++) {
    const socket = await connectTo(live);
    const certificate = socket.getPeerX509Certificate();
    socket.destroy();
    if (certificate && certificate.validToDate.getTime() > Date.now() + DAY_MS) return certificate;
    await setTimeout(50);
  }
  throw new Error('the server still presents its first certificate');
}

// Raising the lifetime makes a certificate due for renewal, without letting it expire on a busy machine.
test('renews the server certificate, keeping its key and open connections', async () => {
  const lifetimes = { hostDays: 1, serverDays: 1, lookMs: 50 };
  const live = await LiveController.open({ lifetimes });
  try {
    const socket = await connectTo(live);
    const first = socket.getPeerX509Certificate();
    lifetimes.serverDays = 90;
    const renewed = await renewedCertificate(live);
    expect(first?.publicKey.equals(renewed.publicKey)).toBe(true);
    expect(socket.destroyed).toBe(false);
    socket.destroy();
  } finally {
    await live.close();
  }
}, 120_000);

test('presents the new certificate if the renewal falls due during startup', async () => {
  const days = [1];
  const lifetimes = {
    hostDays: 1,
    lookMs: DAY_MS,
    get serverDays() {
      return days.shift() ?? 90;
    },
  };
  const live = await LiveController.open({ lifetimes });
  try {
    expect((await renewedCertificate(live)).validToDate.getTime()).toBeGreaterThan(Date.now() + 89 * DAY_MS);
  } finally {
    await live.close();
  }
}, 120_000);
