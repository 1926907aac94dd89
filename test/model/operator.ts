import { hashOf } from '@rolecall/compiler/hash';
import type { RunEventOf, RunId } from '@rolecall/protocol';
import { commit } from '../../packages/controller/src/store/core/commit.ts';
import { setRetention } from '../../packages/controller/src/store/retention/retention.ts';
import { planRequest } from '../access/environments.ts';
import type { Step, Trouble } from './steps.ts';
import { until, type World } from './world.ts';

const HOUR_MS = 3_600_000;
const HOOK_SECRET = 'the secret of the webhook';
const site = 'shop';
const FOLLOW = {
  ...{ name: site, url: 'git://127.0.0.1/shop', branch: 'main', path: 'site.ts', parameters: {} },
  ...{ everyMs: 24 * HOUR_MS, webhookSecret: 'hook', reviewed: false },
};
const FREEZE = {
  is: 'freeze',
  name: 'sale',
  site,
  from: '2000-01-01T00:00',
  until: '2999-01-01T00:00',
  timeZone: 'UTC',
};
const HOURLY = { name: 'hourly', cron: '0 * * * *', timeZone: 'UTC', missed: 'run', overlap: 'skip' };

type Action<Is> = (world: World, step: Step & { readonly is: Is }) => Promise<unknown>;

const ACTIONS: { readonly [Is in Step['is']]: Action<Is> } = {
  async apply(world, { release, limit = null, trouble }) {
    const content = world.releases.bundles[release];
    await world.client.send('PUT', `/blobs/${hashOf(content)}`, content);
    const request = planRequest(hashOf(content), { limit, overrideWindow: 'a hotfix' });
    await execute(world, await world.client.call('runs.start', request), trouble);
  },
  rollback: async (world, { version, limit = null, trouble }) =>
    execute(world, await world.client.call('site.rollback', { site, version, limit }), trouble),
  async undo(world, { trouble }) {
    const [latest] = await world.client.call('runs.list', { kind: 'apply', limit: 1 });
    const { run, bundle } = await createdOf(world, latest?.run as RunId);
    const request = planRequest(bundle, { intent: { is: 'undo', run } });
    await execute(world, await world.client.call('runs.start', request), trouble);
  },
  commit: push,
  revert: push,
  async follow({ client }, { needsApproval }) {
    await client.call('secrets.set', { name: 'hook', value: btoa(HOOK_SECRET) });
    await client.call('git.follow', {
      ...FOLLOW,
      grants: [{ access: 'operate', ...(needsApproval && { approval: true }) }],
    });
  },
  unfollow: ({ client }) => client.call('git.unfollow', { name: site }),
  sync: ({ client }) => client.call('git.sync', { name: site }),
  async approve({ client }) {
    const [request] = await client.call('approvals.list', { open: true, limit: 1 });
    await client.events((await client.call('approvals.approve', { plan: request?.plan, digest: request?.digest })).run);
  },
  async refuse({ client }) {
    const [request] = await client.call('approvals.list', { open: true, limit: 1 });
    await client.call('approvals.refuse', { plan: request?.plan, why: 'not today' });
  },
  freeze: ({ client }) => client.call('windows.set', { period: FREEZE }),
  thaw: ({ client }) => client.call('windows.remove', { name: FREEZE.name }),
  schedule: (world) => runSchedule(world, { is: 'apply', site }),
  repair: (world) => runSchedule(world, { is: 'drift' }),
  runbook: (world, { isScheduled }) =>
    isScheduled ? runSchedule(world, { is: 'runbook', use: 'report', given: {} }) : startRunbook(world),
  edit: async (world, { host }) => world.host(host).agent.alter('file:/etc/release'),
  rotate: ({ client }) => client.call('rotations.start', { name: 'token' }),
  disconnect: (world) => world.disconnect('b'),
  reconnect: (world) => world.reconnect('b'),
  join: (world) => world.enroll('c'),
  async prune({ controller, client }) {
    // The API's minimum is a day. A negative period expires every run, however recent.
    await controller.inStore((database) => commit(database, setRetention(-HOUR_MS)));
    await client.call('data.prune');
  },
  restart: (world) => world.restart(),
};

export const STEP_KINDS = Object.keys(ACTIONS);

/** Performs a step, and waits for everything that follows from it. */
export async function perform(world: World, step: Step): Promise<void> {
  const { trouble } = step;
  for (const [name, { agent }] of world.hosts) {
    const fails = trouble?.is === 'fail' && trouble.host === name;
    agent.behaviour.interrupt = (assignment) =>
      fails && assignment.includes('/converge/') ? { after: 0, outcome: 'failed' } : undefined;
  }
  await (ACTIONS[step.is] as Action<Step['is']>)(world, step);
  world.now += HOUR_MS;
  await world.settle();
  if (!world.hosts.has('c')) return;
  // Other unattended work may have removed what blocked the automatic host, so let its next attempt come.
  world.now += HOUR_MS;
  await world.settle();
}

async function push(
  { branch, client }: World,
  { release }: Step & { readonly is: 'commit' | 'revert' },
): Promise<void> {
  branch.commits.push(release);
  if ((await client.call('git.list')).length > 0)
    await client.send('POST', `/hooks/${site}`, '', { 'x-gitlab-token': HOOK_SECRET });
}

async function startRunbook({ client, commands }: World): Promise<void> {
  try {
    const { run: plan } = await client.call('runbooks.plan', { name: 'report', parameters: {} });
    await client.events(plan);
    await client.events((await client.call('runbooks.start', { plan })).run);
  } catch (error) {
    if (!String(error).includes('"mixed_versions"')) throw error;
    commands.push('refused: mixed_versions');
  }
}

async function runSchedule(world: World, task: object): Promise<void> {
  world.now = (await world.client.call('schedules.set', { ...HOURLY, task })).next;
  await world.settle();
  await world.client.call('schedules.remove', { name: HOURLY.name });
}

/** Waits for the run to finish. */
const createdOf = async ({ client }: World, run: RunId) => (await client.events(run))[0] as RunEventOf<'created'>;

async function execute(
  world: World,
  { run: plan }: { readonly run: RunId },
  trouble: Trouble | undefined,
): Promise<void> {
  const { bundle, intent, limit } = await createdOf(world, plan);
  const start = async () =>
    (await world.client.call('runs.start', planRequest(bundle, { mode: 'apply', plan, intent, limit }))).run;
  if (trouble === undefined || trouble.is === 'fail') await world.client.events(await start());
  else await interrupt(world, start, trouble);
}

/** Holds a run on one host until the others have finished, and then cancels it or restarts the controller. */
async function interrupt(world: World, start: () => Promise<RunId>, { is, host }: Trouble): Promise<void> {
  const release = world.host(host).agent.hold();
  const run = await start();
  await until(`only ${host} is still working`, async () => {
    const events = await world.client.events(run, false);
    if (events.at(-1)?.event === 'finished') throw new Error(`The run ended before it reached ${host}`);
    const members = events
      .flatMap((event) => (event.event === 'graph' ? event.instances : []))
      .filter(({ instance }) => /^(app|report)@/.test(instance) && instance !== `report@${host}`);
    const ended = events.flatMap((event) => (event.event === 'ended' ? event.instance : []));
    const held = `app@${host}`;
    const isAccepted = events.some((event) => event.event === 'reported' && event.instance === held);
    return isAccepted && members.every(({ instance }) => instance === held || ended.includes(instance));
  });
  const timeouts = { ...world.offlineTimeouts };
  if (is === 'cancel') {
    // The first cancellation lets accepted work finish.
    await world.client.call('runs.cancel', { run });
    await world.client.call('runs.cancel', { run });
  } else {
    Object.assign(world.offlineTimeouts, { othersMs: HOUR_MS, lastMs: HOUR_MS });
    await world.restart();
    release();
  }
  await world.client.events(run);
  Object.assign(world.offlineTimeouts, timeouts);
  release();
}
