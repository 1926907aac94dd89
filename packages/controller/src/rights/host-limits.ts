import type { FollowedHosts, Input, Output, RunId, Verb } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import type { Handler } from '../contract/handler.ts';
import { driftOnHosts } from '../drift/summary.ts';
import { targetsOf } from '../drift/targets.ts';
import { ControllerError } from '../error.ts';
import { nextTurn, TURN_MS } from '../in-turns.ts';
import { checkLabelsInScope } from '../operators/labels.ts';
import { reachOf } from '../operators/reach.ts';
import { checkRun, hostsOfSite, type Limited, seesRun, siteSeenBy } from '../operators/seen.ts';
import { findHost } from '../store/hosts.ts';
import { shellOf } from '../store/shells.ts';
import { checkNotForeignBackup, visibleArtifactList, visibleArtifacts } from './artifact-limits.ts';

type Answer<V extends Verb> = ReturnType<Handler<V>>;

/** How a verb is kept to the hosts of its caller's grants: it asks the handler, or refuses. */
export type HostLimit<V extends Verb> = (
  input: Input<V>,
  ask: (input: Input<V>) => Answer<V>,
  by: Limited,
) => Answer<V>;

/** It neither tells of a host nor touches one. */
const free = <I, A>(input: I, ask: (input: I) => A): A => ask(input);

/** Its handler looks only at hosts within the caller's reach, or refuses others. */
const kept = free;

/** It is about the whole fleet, so nobody may call it whose grants are for some hosts. */
const whole = (_: unknown, __: unknown, { operator }: Limited): never => {
  throw new ControllerError('not_allowed', `${operator} may on some hosts only, and this is about all of them`);
};

/** It is about these hosts. */
const about =
  <V extends Verb>(hostsOf: (input: Input<V>, by: Limited) => readonly string[]): HostLimit<V> =>
  (input, ask, by) => {
    by.reach.check(hostsOf(input, by));
    return ask(input);
  };

/** It is about one run, and so about all of that run's hosts. */
const aboutRun = <I extends { readonly run: RunId }, A>(input: I, ask: (input: I) => A, by: Limited): A => {
  checkRun(by, input.run);
  return ask(input);
};

/** The same for a plan. */
const aboutPlan = <I extends { readonly plan: RunId }, A>(input: I, ask: (input: I) => A, by: Limited): A => {
  checkRun(by, input.plan);
  return ask(input);
};

/** It is about a shell, and so about its host. */
const aboutShell = <I extends { readonly id: string }, A>(input: I, ask: (input: I) => A, by: Limited): A => {
  const shell = shellOf(by.database, input.id);
  if (shell !== undefined) by.reach.check([shell.host]);
  return ask(input);
};

/** Its answer is told without what is on other hosts. */
const telling = <V extends Verb>(
  without: (answer: Output<V>, by: Limited) => Output<V> | Promise<Output<V>>,
): HostLimit<V> =>
  (async (input: Input<V>, ask: (input: Input<V>) => unknown, by: Limited) =>
    without((await ask(input)) as Output<V>, by)) as unknown as HostLimit<V>;

/** Rows of runs that the caller may see: one is seen by whoever may see all of its hosts. */
async function ofSeenRuns<Row extends { readonly run: RunId }>(
  rows: readonly Row[],
  by: Limited,
  most = rows.length,
): Promise<Row[]> {
  const seen: Row[] = [];
  let until = performance.now() + TURN_MS;
  for (const row of rows) {
    if (seen.length === most) break;
    if (seesRun(by, row.run)) seen.push(row);
    if (performance.now() < until) continue;
    await nextTurn();
    until = performance.now() + TURN_MS;
  }
  return seen;
}

/** Hosts of others are left out, also those that were given away while somebody looks. */
async function* following(
  input: Input<'hosts.follow'>,
  ask: (input: Input<'hosts.follow'>) => AsyncIterable<FollowedHosts>,
  { database, operator, reach: { where } }: Limited,
): AsyncIterable<FollowedHosts> {
  const grants = where.map((one) => ({ access: 'view' as const, where: one }));
  let [reach, since] = [reachOf(database, operator, 'hosts.follow', grants), performance.now()];
  for await (const piece of ask(input)) {
    if (performance.now() - since > RENEWED_MS)
      [reach, since] = [reachOf(database, operator, 'hosts.follow', grants), performance.now()];
    const isWithin = (host: string): boolean => reach?.has(host) ?? false;
    if (piece.is === 'fit') yield { ...piece, hosts: piece.hosts.filter(({ name }) => isWithin(name)) };
    else if (piece.is === 'left' || piece.is === 'unknown') yield { ...piece, hosts: piece.hosts.filter(isWithin) };
    else yield piece;
  }
}

/** So long a stream relies on what labels were, in milliseconds. */
const RENEWED_MS = 60_000;

/** So many runs are looked through for those that somebody may see. */
const LOOKED_AT = 1_000;

/** Every verb, by what it tells of hosts and does to them. One that is missing here is refused to whoever may only on some hosts. */
export const HOST_LIMITS: { readonly [V in Verb]?: HostLimit<V> } = {
  status: kept,
  'web.ticket': free,
  'hosts.list': kept,
  'hosts.revoke': about(({ host }) => [host]),
  'hosts.remove': about(({ host }) => [host]),
  'hosts.label': (input, ask, { database, operator, reach }) => {
    reach.check([input.host]);
    const labels = Object.entries({ ...findHost(database, input.host)?.labels, ...input.set });
    const remaining = labels.filter(([name]) => !input.remove.includes(name));
    checkLabelsInScope(operator, reach, input.host, Object.fromEntries(remaining));
    return ask(input);
  },
  'hosts.upgrade': kept,
  'facts.get': about(({ host }) => [host]),
  'facts.history': about(({ host }) => [host]),
  query: kept,
  'query.at': kept,
  'query.changed': kept,
  'query.live': kept,
  'command.run': kept,
  'hosts.follow': following,
  'hosts.show': about(({ host }) => [host]),
  'hosts.timeline': about(({ host }) => [host]),
  'packages.get': about(({ host }) => [host]),
  'facts.paths': kept,
  overview: kept,
  'enroll.create': whole,
  'enroll.list': whole,
  'enroll.revoke': whole,

  'site.validate': telling(({ site, findings }, { reach }) => {
    reach.check(Object.keys(site?.hosts ?? {}));
    return { site, findings };
  }),
  'site.graph': telling(({ nodes, findings }, { reach }) => {
    reach.check(nodes.map(({ instance }) => partsOfInstance(instance).host));
    return { nodes, findings };
  }),
  'site.contents': whole,
  'site.preflight': whole,
  'site.applied': telling((applied, { database, operator, reach }) => {
    if (hostsOfSite(database, applied.site).some((host) => reach.has(host))) return applied;
    throw new ControllerError('not_allowed', `${operator} has no access to any host with that role`);
  }),
  'site.preload': free,
  'runs.start': kept,
  'runs.events': aboutRun,
  'runs.waits': aboutRun,
  'runs.logs': aboutRun,
  'runs.cancel': aboutRun,
  'runs.list': async (input, ask, by) => ofSeenRuns(await ask({ ...input, limit: LOOKED_AT }), by, input.limit),
  why: telling((answer, by) => {
    checkRun(by, answer.run);
    return answer;
  }),
  'sites.list': telling((rows, by) => rows.flatMap((row) => siteSeenBy(by, row) ?? [])),
  'sites.show': async (input, ask, by) => {
    by.reach.check(hostsOfSite(by.database, input.site));
    const { planned, runs, ...shown } = await ask(input);
    return {
      ...shown,
      planned: planned && seesRun(by, planned.run) ? planned : null,
      runs: await ofSeenRuns(runs, by),
    };
  },
  'sites.check': kept,
  'plans.show': aboutPlan,
  'plans.moved': aboutPlan,
  'plans.again': aboutPlan,
  'approvals.ask': aboutPlan,
  'approvals.list': telling((rows, by) => rows.filter(({ plan }) => seesRun(by, plan))),
  'approvals.approve': aboutPlan,
  'approvals.refuse': aboutPlan,
  'approvals.withdraw': aboutPlan,
  'changes.list': kept,
  'changes.hosts': kept,
  'shell.open': about(({ host }) => [host]),
  'shell.follow': aboutShell,
  'shell.type': aboutShell,
  'shell.resize': aboutShell,
  'shell.end': aboutShell,
  'shell.replay': aboutShell,
  'shell.list': telling((rows, { reach }) => rows.filter(({ host }) => reach.has(host))),
  'jobs.list': telling(ofSeenRuns),
  'jobs.settle': whole,
  'locks.list': telling(ofSeenRuns),
  'locks.release': whole,
  'identity.list': telling((rows, { reach }) =>
    rows.filter(({ instance }) => reach.has(partsOfInstance(instance).host)),
  ),
  'identity.settle': about(({ instance }) => [partsOfInstance(instance).host]),
  'drift.list': telling((sites, { database, reach }) =>
    sites
      .filter(({ site }) => targetsOf(database, site).some(({ host }) => reach.has(host)))
      .map((site) => driftOnHosts(site, reach.has)),
  ),
  'drift.check': whole,

  'data.status': free,
  'data.retain': whole,
  'data.prune': whole,
  'blobs.missing': free,
  'artifacts.begin': (input, ask, by) => {
    checkNotForeignBackup(input.sha256, by);
    return ask(input);
  },
  'artifacts.list': telling(visibleArtifactList),
  'artifacts.unused': telling(visibleArtifacts),
  'artifacts.prune': whole,
  'offline.agent': whole,
  'offline.take': whole,
  'packs.list': free,
  'packs.show': free,
  'packs.admit': whole,
  'packs.revoke': whole,
  // Secrets are limited by name, in `grantsForCall` and `filterOutput`.
  'secrets.list': free,
  'secrets.set': free,
  'secrets.show': free,
  'secrets.writeOnly': whole,
  'secrets.remove': free,
  'authority.show': free,
  'authority.change': whole,
  'tokens.create': whole,
  'tokens.update': whole,
  'tokens.list': whole,
  'tokens.revoke': whole,
  'sessions.list': whole,
  'sessions.end': whole,
  'groups.list': whole,
  'audit.list': whole,
  'audit.verify': whole,
};

/** Answers a call whose operator may only on some hosts. @throws ControllerError `not_allowed` */
export function withinReach(verb: Verb, input: unknown, ask: (input: unknown) => unknown, by: Limited): unknown {
  const limit = (Object.hasOwn(HOST_LIMITS, verb) ? HOST_LIMITS[verb] : whole) as typeof whole | HostLimit<never>;
  return (limit as (input: unknown, ask: (input: unknown) => unknown, by: Limited) => unknown)(input, ask, by);
}
