import { readFileSync } from 'node:fs';
import { REVISION } from '@rolecall/protocol';
import type { HostLink } from '@rolecall/resources';
import * as fc from 'fast-check';
import { resource } from '../../testing/memory.ts';
import { assignmentNamed, TestSite } from '../../testing/site.ts';

const setting = (name: string) => resource('setting', name, { value: 'on' });
const settings = (attempt: number) =>
  Array.from({ length: 20 }, (_, i) => resource('setting', `s${i}`, { value: String(attempt) }));

let site: TestSite;
beforeEach(async () => {
  site = await TestSite.start();
});
afterEach(() => site.end());

test('hello includes the supported revisions and the journal position', async () => {
  site.startAgent();
  await site.linked();
  expect(site.controller.messages('hello')[0]).toMatchObject({
    revision: REVISION,
    lastSeq: 0,
    firstUnacknowledged: 1,
    term: 0,
    active: [],
  });
});

/** Returns the `HostLink` that a running agent passes to providers. */
async function seenLink(): Promise<HostLink | undefined> {
  let seen: HostLink | undefined;
  const provider: typeof site.memory.setting = {
    ...site.memory.setting,
    read: (host, desired) => {
      seen = host.link;
      return site.memory.setting.read(host, desired);
    },
  };
  site.startAgent({ providers: { setting: provider } });
  await site.linked();
  site.controller.send(site.applyMessage([setting('one')]));
  await site.controller.until(() => site.controller.finished(assignmentNamed(1)));
  return seen;
}

test('reconnect resolves on a new connection and records the time in a file', async () => {
  const link = await seenLink();
  const witness = () => Number(readFileSync(link?.witness ?? '', 'utf8'));
  const [before, links] = [witness(), site.controller.links];
  await new Promise((resolve) => setTimeout(resolve, 20));
  expect(await link?.reconnect(10_000)).toBe(true);
  expect(site.controller.links).toBe(links + 1);
  expect(witness()).toBeGreaterThan(before);
});

test('reconnect returns false if no handshake succeeds in time', async () => {
  const link = await seenLink();
  site.controller.options.welcome = { revision: 99 };
  expect(await link?.reconnect(300)).toBe(false);
});

test('delivers every report exactly once and in order across random disconnects', async () => {
  site.startAgent();
  await site.linked();
  await fc.assert(
    fc.property(
      fc.array(fc.nat(60), { minLength: 2, maxLength: 6 }),
      fc.array(fc.boolean(), { minLength: 4, maxLength: 4 }),
      async (pauses, acknowledged) => {
        const before = site.controller.reports.length;
        site.controller.options.onReport = (seq) => acknowledged[seq % acknowledged.length] ?? true;
        const attempt = before + 1;
        site.controller.send(site.applyMessage(settings(attempt), { assignment: assignmentNamed(attempt) }));
        for (const pause of pauses) {
          await new Promise((resolve) => setTimeout(resolve, pause));
          site.controller.cut();
        }
        site.controller.options.onReport = () => true;
        await site.controller.until(() => site.controller.finished(assignmentNamed(attempt)) ?? resend(attempt));
        const seqs = site.controller.reports.map(({ seq }) => seq);
        expect(seqs).toEqual(seqs.map((_, i) => i + 1));
        expect(site.controller.reports.length - before).toBe(22);
      },
    ),
    { numRuns: 6, endOnFailure: true },
  );
});

/** Resends the assignment, as a controller does when a host reconnects. */
function resend(attempt: number): false {
  site.controller.send(site.applyMessage(settings(attempt), { assignment: assignmentNamed(attempt) }));
  return false;
}

test.each([
  ['an unknown message', '{"type":"selfDestruct"}', 4400, 'unknown_type'],
  ['a malformed one', '{"type":"acknowledge","seq":"one"}', 4400, 'malformed'],
  ['no JSON at all', 'hello?', 4400, 'invalid JSON'],
  ['a message that is nested too deeply', '['.repeat(40), 4400, 'nested'],
  ['a frame of 10 MB', 'x'.repeat(10 * 1024 * 1024), 1009, ''],
])('%s closes the connection with a reason, and the agent reconnects', async (_, text, code, reason) => {
  site.startAgent();
  await site.linked();
  site.controller.sendText(text);
  const closed = await site.controller.until(() => site.controller.closes[0]);
  expect(closed.code).toBe(code);
  expect(closed.reason).toContain(reason);
  await site.controller.until(() => site.controller.messages('hello').length === 2);
  const message = site.applyMessage([setting('a')]);
  site.controller.send(message);
  await site.controller.until(() => site.controller.finished(message.assignment));
  expect(site.fatal).toEqual([]);
});

test('a binary frame from the controller closes the connection', async () => {
  site.startAgent();
  await site.linked();
  site.controller.sendText(Buffer.from([1, 2, 3]));
  expect((await site.controller.until(() => site.controller.closes[0])).code).toBe(4400);
});

test('reconnects after three missed heartbeats', async () => {
  site.startAgent();
  await site.linked();
  await site.controller.until(() => site.controller.messages('beat').length > 0);
  site.controller.freeze();
  await site.controller.until(() => site.controller.links === 2);
  expect(site.lines.join('\n')).toContain('no heartbeat');
});

test('disconnects on goAway and reconnects within the spread', async () => {
  site.startAgent();
  await site.linked();
  site.controller.send({ type: 'goAway', spreadMs: 300 });
  expect((await site.controller.until(() => site.controller.closes[0])).code).toBe(1000);
  await site.controller.until(() => site.controller.links === 2, 30_000);
});

test('starts a new epoch if the controller is ahead of the journal', async () => {
  site.controller.options.welcome = { acknowledged: 17 };
  site.startAgent();
  await site.linked();
  expect((await site.controller.until(() => site.controller.closes[0])).code).toBe(4409);
  site.controller.options.welcome = {};
  await site.controller.until(() => site.controller.messages('hello').length === 2);
  const [first, second] = site.controller.messages('hello');
  expect(second?.epoch).not.toBe(first?.epoch);
});

test("doesn't trust a controller certified by another CA", async () => {
  const other = await TestSite.start();
  site.startAgent({ settings: { ...site.settings, controller: other.controller.url } });
  await site.controller.until(() => site.lines.some((line) => line.includes('connection failed')));
  expect(other.controller.links).toBe(0);
  await other.end();
});

test('an unsupported revision closes the connection', async () => {
  site.controller.options.welcome = { revision: REVISION.max + 1 };
  site.startAgent();
  await site.linked();
  expect((await site.controller.until(() => site.controller.closes[0])).code).toBe(4406);
});
