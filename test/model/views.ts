import type { RunRow } from '@rolecall/protocol';
import { ALTERED } from '../../packages/controller/src/testing/fake-agent.ts';
import type { Model } from './model.ts';
import type { Instance } from './site-model.ts';
import type { World } from './world.ts';

/** One thing that a user can look at: what the model predicts, and what the real system shows. */
interface View {
  expected(model: Model): unknown;
  actual(world: World, model: Model): unknown;
}

const site = 'shop';
/** The controller suppresses repeats of these for a period of real time. */
const THROTTLED = ['drift-unknown', 'automatic-blocked'];

const names = (hosts: readonly Instance[], matches: (host: Instance) => unknown): string[] =>
  [...new Set(hosts.filter(matches).map(({ name }) => name))].sort();
const verdict = ({ kind, outcome }: RunRow): string => `${kind} ${outcome}`;

export const VIEWS: Readonly<Record<string, View>> = {
  files: {
    expected: ({ site }) =>
      site.hosts.map(({ name, edited, current }) => `${name}: ${edited ? ALTERED : current?.release}`),
    actual: ({ hosts }) =>
      [...hosts].map(([name, { agent }]) => {
        const file = agent.read('file:/etc/release');
        return `${name}: ${file === undefined || file === ALTERED ? file : JSON.parse(file).content}`;
      }),
  },
  secrets: {
    expected: ({ site, secretVersion }) => site.members.map(() => secretVersion),
    actual: ({ hosts }) =>
      [...hosts.values()].flatMap(({ received }) => {
        const delivered = received.flatMap((message) => (message.type === 'apply' ? message.sealed : []));
        return delivered.findLast(({ name }) => name === 'token')?.version ?? [];
      }),
  },
  commands: {
    expected: ({ site }) => site.effects.commands,
    actual: ({ commands }) => commands.splice(0),
  },
  runs: {
    expected: ({ site }) => site.effects.runs,
    async actual({ client, seenRuns }) {
      const runs = (await client.call('runs.list', { mode: 'apply', limit: 10 })).filter(
        ({ run }) => !seenRuns.has(run),
      );
      for (const { run } of runs) seenRuns.add(run);
      return runs.reverse().map(verdict);
    },
  },
  webhooks: {
    expected: ({ site }) => site.effects.notices.toSorted(),
    actual: ({ receiver }) =>
      receiver.bodies
        .splice(0)
        .map((body) => JSON.parse(body))
        .filter(({ event }) => !THROTTLED.includes(event))
        .map(({ event, kind, outcome, host }) => [event, kind, outcome, host].filter(Boolean).join(' '))
        .sort(),
  },
  'git.list': {
    expected: ({ follow, commits }) => (follow ? [`commit ${commits.length} ${follow.state}`] : []),
    actual: async ({ client }) =>
      (await client.call('git.list')).map(
        ({ head }) => `commit ${Number(head?.commit)} ${head?.state.replace('unchanged', 'applied')}`,
      ),
  },
  'sites.held': {
    expected: ({ follow }) => follow?.state === 'waiting',
    actual: async ({ client }) =>
      (await client.call('sites.held')).some(({ cause, needsOperator }) => cause === 'commit' && !needsOperator),
  },
  'site.history': {
    expected: ({ site }) => [
      `desired ${site.desired?.number}`,
      ...site.versions.slice(-10).map((version) => {
        const now = names(site.instances, ({ current, attempted }) => current === version || attempted === version);
        const before = names(site.instances, ({ previous }) => previous === version);
        return `${version.number} ${site.stateOf(version)}, succeeded ${version.succeeded === true}, on [${now}], was on [${before}]`;
      }),
    ],
    async actual({ client }) {
      const { desired, versions } = await client.call('site.history', { site, limit: 10 });
      const rows = versions.map(
        ({ version, state, succeeded, hosts, previousHosts }) =>
          `${version} ${state}, succeeded ${succeeded}, on [${hosts.names.sort()}], was on [${previousHosts.names.sort()}]`,
      );
      return [`desired ${desired}`, ...rows.reverse()];
    },
  },
  'site.versions': {
    expected: ({ site }) => [
      ...site.members.map(({ name, current }) => `app@${name}: ${current?.number}`),
      ...site.runbooks.map(({ name, current }) => `report@${name}: ${current?.number}`),
    ],
    actual: async ({ client }) =>
      (await client.call('site.versions', { site })).versions
        .flatMap(({ version, uses, hosts }) =>
          uses.flatMap((use) => hosts.names.map((name) => `${use}@${name}: ${version}`)),
        )
        .sort(),
  },
  'sites.list': {
    expected: ({ site }) => [{ applied: site.lastDeployment, failed: site.hosts.some(({ unmended }) => unmended) }],
    actual: async ({ client }) =>
      (await client.call('sites.list')).map(({ applied, failed }) => ({
        applied: applied && verdict(applied),
        failed: failed !== undefined,
      })),
  },
  overview: {
    expected: ({ site, follow }) => ({
      offline: names(site.hosts, ({ offline }) => offline),
      failed: site.hosts.some(({ unmended }) => unmended),
      approvals: follow?.state === 'awaiting-approval' ? 1 : 0,
    }),
    async actual({ client }) {
      const { away, failed, approvals } = await client.call('overview');
      return {
        offline: away.first.map(({ host }) => host),
        failed: failed.first.some(({ mended }) => !mended),
        approvals: approvals.length,
      };
    },
  },
  'hosts.map': {
    expected: ({ site }) => ({
      offline: names(site.hosts, ({ offline }) => offline),
      failed: names(site.hosts, ({ offline, failed }) => !offline && failed),
      drifted: names(site.hosts, ({ offline, failed, drifted }) => !offline && !failed && drifted),
    }),
    async actual({ client }, { site }) {
      const {
        offline = [],
        failed = [],
        drifted = [],
      } = (await client.call('hosts.map', { by: null }))[0]?.hosts ?? {};
      // Any plan may notice an edit before a check does.
      const unchecked = names(site.hosts, (host) => host.edited && !host.drifted);
      return { offline, failed, drifted: drifted.filter((name) => !unchecked.includes(name)) };
    },
  },
  'rotations.list': {
    expected: ({ rotation }) => (rotation === 'none' ? [] : [rotation]),
    actual: async ({ client }) =>
      (await client.call('rotations.list')).map(({ phase, error }) => (error ? 'stopped' : phase)),
  },
  metrics: {
    expected: ({ site }) => [
      `rolecall_hosts{state="away"} ${names(site.hosts, ({ offline }) => offline).length}`,
      'rolecall_runs_open 0',
      `rolecall_failed_instances{site="shop"} ${site.instances.filter(({ unmended }) => unmended).length}`,
    ],
    actual: async ({ client }) =>
      (await client.send('GET', '/metrics')).match(/^rolecall_(hosts\{state="away"|runs_open|failed_instances).*/gm),
  },
};
