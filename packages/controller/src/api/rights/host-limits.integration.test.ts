import { api, type Grant, type HostName } from '@rolecall/protocol';
import * as fc from 'fast-check';
import { addCommand } from '../../store/commands/commands.ts';
import { commit } from '../../store/core/commit.ts';
import { enrolled } from '../../testing/live-agent.ts';
import { errorInResponse, LiveController } from '../../testing/live-controller.ts';
import { HOST_LIMITS } from './host-limits.ts';

const HOSTS = ['h-one', 'h-two', 'h-three', 'h-four', 'h-five'];
const TIERS = ['web', 'db', ''];

let live: LiveController;
beforeAll(async () => {
  live = await LiveController.open();
  for (const host of HOSTS) await enrolled(live, host);
});
afterAll(() => live.close());

test('defines a host limit for every API method', () => {
  expect(Object.keys(api).filter((method) => !Object.hasOwn(HOST_LIMITS, method))).toEqual([]);
});

interface HostSelector {
  readonly text: string;
  readonly fits: (host: string, tier: string) => boolean;
}

const leaf = fc.oneof(
  fc.constantFrom(...HOSTS).map((name): HostSelector => ({ text: `host = ${name}`, fits: (host) => host === name })),
  fc
    .constantFrom('web', 'db')
    .map((expected): HostSelector => ({ text: `label.tier = ${expected}`, fits: (_, tier) => tier === expected })),
  fc.constant<HostSelector>({ text: 'not label.tier exists', fits: (_, tier) => tier === '' }),
);
const expression = fc.oneof(
  leaf,
  fc.tuple(leaf, leaf).map(
    ([a, b]): HostSelector => ({
      text: `${a.text} or ${b.text}`,
      fits: (...args) => a.fits(...args) || b.fits(...args),
    }),
  ),
  leaf.map((inner): HostSelector => ({ text: `not (${inner.text})`, fits: (...args) => !inner.fits(...args) })),
);

let count = 0;
const tokenFor = async (grants: readonly Grant[]): Promise<string> =>
  (await live.call<{ token: string }>('tokens.create', { name: `limited-${++count}`, grants, ttlMs: null })).token;

test('prevents a limited operator from seeing or changing other hosts', async () => {
  const labelled = fc.array(fc.constantFrom(...TIERS), { minLength: HOSTS.length, maxLength: HOSTS.length });
  await fc.assert(
    fc.property(labelled, expression, async (tiers, grant) => {
      for (const [i, host] of HOSTS.entries())
        await live.call('hosts.label', {
          host,
          ...(tiers[i] ? { set: { tier: tiers[i] }, remove: [] } : { set: {}, remove: ['tier'] }),
        });
      const token = await tokenFor([{ access: 'admin', where: grant.text }]);
      const within = HOSTS.filter((host, i) => grant.fits(host, tiers[i] ?? '')).sort();
      const ask = async (method: string, input: unknown) => {
        const answer = await live.ask('POST', `/api/${method}`, {
          headers: { authorization: `Bearer ${token}` },
          body: JSON.stringify(input),
        });
        return answer.status === 200 ? namedIn(answer.text) : errorInResponse(answer).code;
      };
      // Read-only methods omit other hosts.
      for (const [method, input] of Object.entries(readOnlyCalls()))
        expect([method, await ask(method, input)]).toEqual([method, within]);
      for (const host of HOSTS) {
        const isWithin = within.includes(host);
        // Single-host methods are denied for other hosts. Their results for allowed hosts are tested elsewhere.
        for (const [method, input] of Object.entries(singleHostCalls(host)))
          expect([method, host, (await ask(method, input)) !== 'not_allowed']).toEqual([method, host, isWithin]);
      }
      const all = await ask('command.run', { where: '*', argv: ['true'], tty: false, timeoutMs: 1_000 });
      expect(all).toEqual(within.length === HOSTS.length ? within : 'not_allowed');
      for (const method of FLEET_WIDE) expect([method, await ask(method, {})]).toEqual([method, 'not_allowed']);
    }),
    { numRuns: 12 },
  );
});

const namedIn = (text: string): readonly string[] => HOSTS.filter((host) => text.includes(`"${host}"`)).sort();

const PROCESSES = { ask: { ask: 'processes' }, select: [], timeoutMs: 100 };
const readOnlyCalls = () => ({
  'hosts.list': {},
  query: { where: '*', select: ['host'] },
  'query.at': { where: '*', select: ['host'], at: Date.now() },
  'query.live': { where: '*', ...PROCESSES },
});
const singleHostCalls = (host: string) => ({
  'facts.get': { host },
  'facts.history': { host, since: 0, most: 1 },
  'hosts.label': { host, set: {}, remove: [] },
  'command.run': { where: `host = ${host}`, argv: ['true'], tty: false, timeoutMs: 1_000 },
  'identity.settle': { instance: `redis@${host}`, path: null, site: null, as: 'forget' },
  'shell.open': { host, argv: ['true'] },
});
const FLEET_WIDE = ['tokens.list', 'sessions.list', 'audit.verify', 'enroll.list', 'drift.check'];

test('rejects grants that depend on roles or facts', async () => {
  await expect(tokenFor([{ access: 'view', where: 'role = redis' }])).rejects.toThrow('cannot depend on');
  await expect(tokenFor([{ access: 'view', where: 'mem.total > 1GiB' }])).rejects.toThrow('cannot depend on');
});

test('limits a grant to its methods, and lets runs.start upload its site', async () => {
  const token = await tokenFor([{ access: 'operate', verbs: ['runs.start', 'hosts.*'] }]);
  const status = async (method: string, path: string, body: string) =>
    (await live.ask(method, path, { headers: { authorization: `Bearer ${token}` }, body })).status;
  expect(await status('POST', '/api/hosts.list', '{}')).toBe(200);
  expect(await status('POST', '/api/blobs.missing', '{"hashes":[]}')).toBe(200);
  expect(await status('POST', '/api/status', '{}')).toBe(403);
  expect(await status('GET', '/metrics', '')).toBe(403);
  await expect(tokenFor([{ access: 'view', verbs: ['runs.strat'] }])).rejects.toThrow('runs.start');
});

test('denies commands to an operator who needs approval, since they cannot be approved', async () => {
  const token = await tokenFor([{ access: 'operate', approval: true }]);
  const input = { where: 'host = h-one', argv: ['true'], tty: false, timeoutMs: 1_000 };
  await expect(live.call('command.run', input, token)).rejects.toThrow('is not allowed to call command.run');
  expect(await live.call('blobs.missing', { hashes: [] }, token)).toEqual([]);
});

test('combines grants, and runs privileged queries only on hosts with the higher access', async () => {
  const token = await tokenFor([{ access: 'view' }, { access: 'operate', where: 'host = h-one' }]);
  const asked = async (ask: object): Promise<readonly string[]> => {
    const headers = { authorization: `Bearer ${token}` };
    const body = JSON.stringify({ where: '*', ask, select: [], timeoutMs: 100 });
    return namedIn((await live.ask('POST', '/api/query.live', { headers, body })).text);
  };
  expect(await asked({ ask: 'processes' })).toEqual([...HOSTS].sort());
  expect(await asked({ ask: 'tcp', host: '127.0.0.1', port: 1, timeoutMs: 100 })).toEqual(['h-one']);
});

test('shows command arguments only to operators who may run commands on that host', async () => {
  const token = await tokenFor([{ access: 'view' }, { access: 'operate', where: 'host = h-one' }]);
  await live.inStore(async (database) => {
    for (const host of ['h-one', 'h-two'] as HostName[])
      await commit(database, addCommand({ id: `on-${host}`, host, operator: 'ann', argv: ['mysql', '-phunter2'] }));
  });
  const argvOn = async (host: string) => {
    const input = { host, kinds: ['command'], since: 0, from: null, most: 200 };
    const { events } = await live.call<{ events: { argv: string[] }[] }>('hosts.timeline', input, token);
    return events.map(({ argv }) => argv).filter(([program]) => program === 'mysql');
  };
  expect([await argvOn('h-one'), await argvOn('h-two')]).toEqual([[['mysql', '-phunter2']], [['mysql']]]);
});
