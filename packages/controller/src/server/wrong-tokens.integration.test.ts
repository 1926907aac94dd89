import { enrolled, enrolmentOf, newKeys, RawAgentConnection, sendEnrolment } from '../testing/live-agent.ts';
import { errorInResponse, LiveController } from '../testing/live-controller.ts';

let live: LiveController;
beforeEach(async () => {
  live = await LiveController.open();
});
afterEach(() => live.close());

const wrong = () => `rc${Math.random() < 0.5 ? 'j' : 'o'}_${'x'.repeat(43)}`;
const withToken = (token: string) => ({ headers: { authorization: `Bearer ${token}` } });

/** Every endpoint that accepts a token without a client certificate. */
const ENDPOINTS: Readonly<Record<string, () => Promise<{ readonly status: number }>>> = {
  'a verb': () => live.ask('POST', '/api/status', { ...withToken(wrong()), body: '{}' }),
  'a verb that is not there': () => live.ask('POST', '/api/nothing', withToken(wrong())),
  'a blob': () => live.ask('GET', `/blobs/${live.files.bundle.sha256}`, withToken(wrong())),
  'a blob that is not there': () => live.ask('GET', `/blobs/${'0'.repeat(64)}`, withToken(wrong())),
  'storing a blob': () => live.ask('PUT', `/blobs/${'0'.repeat(64)}`, { ...withToken(wrong()), body: 'x' }),
  'the script': () => live.ask('GET', `/join/${wrong()}`),
  'whether a host is linked': () => live.ask('GET', '/joined', withToken(wrong())),
  enrolment: () => sendEnrolment(live, enrolmentOf(wrong(), 'guesser', newKeys())),
};

test.each(Object.keys(ENDPOINTS))('rate-limits token guessing on %s', async (endpoint) => {
  const guess = ENDPOINTS[endpoint] ?? (() => Promise.reject(new Error(endpoint)));
  const started = performance.now();
  let attempts = 0;
  while ((await guess()).status !== 429) attempts++;
  expect(attempts).toBeGreaterThanOrEqual(20);
  expect(attempts).toBeLessThanOrEqual(21 + (performance.now() - started) / 1_000);
});

test('rejects even a valid token while rate-limited, and accepts it afterwards', async () => {
  const right = { ...withToken(live.operator), body: '{}' };
  // The limit allows another attempt every second. If the valid token gets that one, guess again.
  let refused = await live.ask('POST', '/api/status', right);
  for (let guesses = 0; guesses < 100 && refused.status === 200; guesses++) {
    await ENDPOINTS['a verb']?.();
    refused = await live.ask('POST', '/api/status', right);
  }
  const wait = Number(refused.headers['retry-after']);
  expect([refused.status, wait > 0 && wait < 25]).toEqual([429, true]);
  expect(errorInResponse(refused).message).toBe(`too many invalid tokens from your address: try again in ${wait} s`);
  await new Promise((resolve) => setTimeout(resolve, wait * 1_000));
  expect((await live.ask('POST', '/api/status', right)).status).toBe(200);
});

test('does not limit hosts at the same address or count valid tokens', async () => {
  const identity = await enrolled(live, 'a');
  for (let i = 0; i < 30; i++) await live.call('status', {});
  for (let i = 0; i < 30; i++) await ENDPOINTS['a verb']?.();
  expect((await live.ask('GET', `/blobs/${live.files.bundle.sha256}`, { as: identity })).status).toBe(200);
  await (await RawAgentConnection.greeted(live, identity)).close();
});

test('does not write anonymous attempts to the audit log', async () => {
  const before = await live.call<unknown[]>('audit.list', { limit: 1_000 });
  for (const guess of Object.values(ENDPOINTS)) await guess();
  expect(await live.call('audit.list', { limit: 1_000 })).toEqual(before);
});
