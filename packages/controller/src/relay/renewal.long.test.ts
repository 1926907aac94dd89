import { X509Certificate } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { ConnectedTestAgent } from '../testing/connected-agent.ts';
import { LiveController } from '../testing/live-controller.ts';
import { LiveRelay } from '../testing/live-relay.ts';

const LIFETIME_S = 60;

test('a relay and its host outlive their first certificates', async () => {
  await using cleanup = new AsyncDisposableStack();
  const lifetimes = { hostDays: LIFETIME_S / 86_400, serverDays: 397, lookMs: 60_000 };
  const live = cleanup.adopt(await LiveController.open({ lifetimes }), (opened) => opened.close());
  const relay = cleanup.adopt(await LiveRelay.open(live, 'east'), (opened) => opened.stop());
  const agent = cleanup.adopt(await ConnectedTestAgent.enrolled(relay, 'a'), (started) => started.stop());
  await pause(new X509Certificate(agent.shown.cert).validToDate.getTime() + 1_000 - Date.now());
  const check = () => relay.ask('GET', '/certificate', { as: agent.shown });
  expect(await check()).toMatchObject({ status: 200 });
  await relay.stop();
  await relay.start();
  expect(await check()).toMatchObject({ status: 200 });
});
