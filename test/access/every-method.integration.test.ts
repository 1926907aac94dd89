import { createHash } from 'node:crypto';
import { type ApiMethod, api, type RunId, type Sha256, type ToAgent } from '@rolecall/protocol';
import { addArtifact } from '../../packages/controller/src/store/content/artifacts.ts';
import { commit } from '../../packages/controller/src/store/core/commit.ts';
import { schemaViolations } from '../api/schema-violations.ts';
import { Environments, type HostName } from './environments.ts';
import { ROUTE_RULES, RULES, type Rule, type Targets } from './rules.ts';
import { KINDS, type Kind, TOKEN_KINDS, type TokenKind } from './token-kinds.ts';

const METHODS = Object.keys(api) as ApiMethod[];
const HOSTS: readonly HostName[] = ['staging-1', 'prod-1'];
const PRIVATE_TEXT = { 'staging-1': 'private text of staging', 'prod-1': 'private text of production' };

let fleet: Environments;
let targets: Targets;
const tokens = new Map<Kind, string>();

beforeAll(async () => {
  fleet = await Environments.open();
  const [bundle, staging, shared] = [
    await fleet.upload('production'),
    await fleet.upload('staging'),
    await fleet.upload('shared'),
  ];
  const applied = await fleet.apply(bundle);
  await fleet.apply(staging);
  fleet.hosts['prod-1'].agent.alter('file:/etc/app/note');
  const plan = await fleet.plan(bundle);
  await fleet.call('approvals.ask', { plan });
  const { id: shell } = await fleet.call('shell.open', { host: 'prod-1' });
  await fleet.call('shell.end', { id: shell });
  const backup = createHash('sha256').update('backup').digest('hex') as Sha256;
  const artifact = { sha256: backup, name: 'prod-backup', version: null, size: 1, added: 0, operator: 'host prod-1' };
  await fleet.controller.inStore(async (database) => commit(database, addArtifact(artifact)));
  targets = { bundle, shared, applied, plan, shell, backup };
  for (const kind of KINDS) tokens.set(kind, await fleet.token(kind, ...TOKEN_KINDS[kind].grants));
  await fleet.takeMessages();
}, 180_000);
afterAll(() => fleet?.close());

test('every API method has an access rule', () => {
  expect(METHODS.filter((method) => [RULES[method] ?? []].flat().length === 0)).toEqual([]);
});

test('the checks detect program runs, private files and production data', async () => {
  const asViewer = TOKEN_KINDS['staging-viewer'];
  const { text } = await fleet.send('plans.show', { plan: targets.plan, from: 0 });
  await fleet.plan(targets.bundle);
  await fleet.send('command.run', { where: 'prod-1', argv: ['id'], tty: false, timeoutMs: 60_000 });
  expect(await misuseOfHosts(asViewer)).toEqual(
    expect.arrayContaining([
      'sent a plan to prod-1',
      'ran a program on prod-1 (question)',
      'ran a program on prod-1 (command)',
    ]),
  );
  expect(leaksIn(text, asViewer)).toEqual(
    expect.arrayContaining(['revealed "prod-1"', `revealed "${PRIVATE_TEXT['prod-1']}"`]),
  );
});

test.each(Object.entries(ROUTE_RULES))('GET %s follows its rule for each kind of token', async (path, allowed) => {
  const anonymous = await fleet.controller.ask('GET', path);
  expect(anonymous.status).toBe(allowed === 'public' ? 200 : 401);
  for (const kind of KINDS) {
    const headers = { authorization: `Bearer ${tokens.get(kind)}` };
    const { status, text } = await fleet.controller.ask('GET', path, { headers });
    if (allowed === 'public') expect(text).toBe(anonymous.text);
    else
      expect([kind, status, leaksIn(text, TOKEN_KINDS[kind])]).toEqual([kind, allowed.includes(kind) ? 200 : 403, []]);
  }
});

test('service discovery marks the hosts whose match is unknown', async () => {
  const headers = { authorization: `Bearer ${tokens.get('viewer')}` };
  const { text } = await fleet.controller.ask('GET', '/prometheus-targets?port=9100&where=cpu.count>0', { headers });
  expect(JSON.parse(text)).toMatchObject([
    { targets: ['10.0.0.2:9100'], labels: { __meta_rolecall_match: 'true' } },
    { targets: ['10.0.0.1:9100'], labels: { __meta_rolecall_match: 'true' } },
    { targets: ['prod-spare:9100'], labels: { __meta_rolecall_match: 'unknown' } },
  ]);
});

test('an invalid rollout of a command gets an error, even if the match of some hosts is unknown', async () => {
  const command = { where: 'cpu.count > 0', argv: ['id'], tty: false, timeoutMs: 60_000, rollout: { by: 'no-label' } };
  expect((await fleet.send('command.run', command)).error?.code).toBe('bad_rollout');
});

test.each(METHODS)(
  '%s follows its rule for each kind of token',
  async (method) => {
    const problems: string[] = [];
    for (const [index, rule] of [RULES[method] ?? []].flat().entries()) {
      for (const kind of KINDS) {
        const found = await problemsOf(method, rule, kind);
        problems.push(...found.map((problem) => `call ${index + 1}, ${kind}: ${problem}`));
      }
    }
    expect(problems).toEqual([]);
  },
  180_000,
);

test('a token for one runbook is refused every other call', async () => {
  const token = await fleet.token('runbook-only', { access: 'admin', runbooks: ['migrate'] });
  const accepted: ApiMethod[] = [];
  for (const method of METHODS) {
    for (const rule of [RULES[method] ?? []].flat())
      if ((await fleet.send(method, rule.input(targets), token)).error?.code !== 'not_allowed') accepted.push(method);
  }
  expect(accepted).toEqual(['status', 'web.ticket', 'runbooks.list']);
  const headers = { authorization: `Bearer ${token}` };
  for (const path of ['/data', '/metrics', '/prometheus-targets?port=9100', `/blobs/${targets.bundle}`])
    expect([403, 404]).toContain((await fleet.controller.ask('GET', path, { headers })).status);
});

async function problemsOf(method: ApiMethod, rule: Rule, kind: Kind): Promise<readonly string[]> {
  const isAllowed = rule.allowed.includes(kind);
  const input = api[method].input.parse((isAllowed && rule.harmless) || rule.input(targets));
  const { text, error } = await fleet.send(method, input, tokens.get(kind));
  // Runs continue in the background and may reach hosts later, so wait for them.
  const started = api[method].streams || !STARTS_RUNS.test(method) ? [] : [...text.matchAll(/"run":"([^"]+)"/g)];
  for (const [, run] of started) {
    if (method === 'ansible.start') await fleet.call('ansible.finish', { run, exitCode: 0 }, tokens.get(kind));
    await fleet.events(run as RunId);
  }
  const isRefused = error?.code === 'not_allowed' || error?.code === 'needs_approval';
  const token: TokenKind = TOKEN_KINDS[kind];
  return [
    ...(isRefused === isAllowed || error?.code === 'internal' ? [`unexpected response: ${text.slice(0, 200)}`] : []),
    // A refusal may name the hosts that the call was aimed at.
    ...leaksIn(isRefused ? text.replaceAll(/prod-(1|spare)|prod\/\w+/g, '') : text, token),
    ...(await misuseOfHosts(token)),
    ...(error === undefined ? schemaViolations(method, text) : []),
  ];
}

const STARTS_RUNS = /\.(start|check|again|approve)$/;

function leaksIn(text: string, { sees, runsOn, readsOn = runsOn }: TokenKind): readonly string[] {
  const production = [
    'prod-1',
    'prod-app',
    'prod-zone',
    'prod-backup',
    'prod/',
    '"production"',
    '10.0.0.2',
    targets.bundle,
  ];
  const hidden = [
    ...(sees.includes('prod-1') ? [] : production),
    ...HOSTS.filter((host) => !readsOn.includes(host)).map((host) => PRIVATE_TEXT[host]),
  ];
  return hidden.filter((word) => text.includes(word)).map((word) => `revealed "${word}"`);
}

/** Describes what hosts were sent that the token does not allow. */
async function misuseOfHosts({ sees, runsOn, plansOn = runsOn }: TokenKind): Promise<readonly string[]> {
  const messages = await fleet.takeMessages();
  return HOSTS.flatMap((host) =>
    messages[host].flatMap((message) => {
      const mayRun = runsOn.includes(host) || (plansOn.includes(host) && runsOnlyAppliedProgram(message));
      if (runsProgram(message) && !mayRun) return `ran a program on ${host} (${message.type})`;
      if (message.type === 'plan' && !plansOn.includes(host)) return `sent a plan to ${host}`;
      if (runsNewGuards(message) && !runsOn.includes(host)) return `let new guards run on ${host}`;
      if (message.type === 'question' && !sees.includes(host)) return `queried ${host}`;
      return [];
    }),
  );
}

const runsProgram = (message: ToAgent): boolean =>
  ['command', 'apply', 'type'].includes(message.type) ||
  (message.type === 'question' && message.asks.some(({ ask }) => ask === 'command'));

/** An unapproved plan may repeat the query of the applied role `app`. The site `shared` is never applied. */
const runsOnlyAppliedProgram = (message: ToAgent): boolean =>
  message.type === 'question' && message.asks.every((ask) => ask.ask !== 'command' || ask.argv.join(' ') === 'id');

const runsNewGuards = (message: ToAgent): boolean =>
  message.type === 'plan' && message.instance.startsWith('motd@') && message.unapproved !== true;
