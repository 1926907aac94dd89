import { readFileSync } from 'node:fs';
import {
  ALL_AT_ONCE,
  type Declared,
  type Fault,
  type HostName,
  instanceId,
  type PatchWish,
  REVISION_OF_UPDATES,
  type Source,
  type UseName,
} from '@rolecall/protocol';
import { ControllerError } from '../../error.ts';
import { emptyGraph } from '../../graph/graph.ts';
import { appliedOf } from '../../store/applied.ts';
import { storeCatalog } from '../catalog.ts';
import type { PlanDeps } from '../deps.ts';
import { lastApplied } from '../last-applied.ts';
import { prepare } from '../prepare.ts';
import type { Carried, Prepared, PreparedInstance } from '../prepared.ts';
import { turnsOf } from './turns.ts';

/** No site can be called so: their names have no brackets. */
const SITE = '(patch)';
/** Stands for the host itself. A site is unlikely to have a use of this name. */
const USE = 'system-packages' as UseName;
const SOURCE: Source = { file: 'controller patch', line: 1, column: 1 };
const NEEDS_REBOOT = readFileSync(new URL('./needs-reboot.sh', import.meta.url), 'utf8');

export interface PatchRequest {
  readonly wish: PatchWish;
  readonly limit: string | null;
  readonly isAway?: (host: HostName) => boolean;
}

/**
 * Works out how hosts are patched. Each host is one node: everything on it is drained first, and members of one cluster take turns.
 * @throws ControllerError where no site was applied, or one of them cannot be worked out
 */
export async function preparePatch(deps: PlanDeps, { wish, limit, isAway }: PatchRequest): Promise<Prepared> {
  const { services } = deps;
  const hosts = services.selectHosts(limit ?? '*');
  const sites = await sitesOn(deps, limit, isAway);
  const [first] = sites;
  if (first === undefined) {
    throw new ControllerError('no_site', 'no site was applied yet, so nobody knows what runs on these hosts', {
      hint: 'controller run EXPRESSION -- apt-get upgrade -y  patches hosts without looking at what runs there',
    });
  }
  const carried = Map.groupBy(sites.flatMap(carriedOf(deps)), ({ one }) => one.host);
  const turns = turnsOf([...carried.values()].flat().filter(isMember).map(membershipOf));
  const instances = hosts.map((host) => nodeOf(deps, wish, host, carried.get(host) ?? [], turns.get(host) ?? []));
  const site = { ...first.site, name: SITE, hosts: {}, uses: [], secrets: [] };
  return { site, graph: emptyGraph, evaluator: first.evaluator, decisions: [], notes: [], instances };
}

/** Every site as it was last applied, worked out for these hosts. */
async function sitesOn(
  deps: PlanDeps,
  limit: string | null,
  isAway: PatchRequest['isAway'],
): Promise<readonly Prepared[]> {
  const sites: Prepared[] = [];
  for (const { bundle } of lastApplied(deps.services.database)) {
    sites.push(await prepare(deps, { bundle, limit, ...(isAway && { isAway }) }));
  }
  return sites;
}

/** What of a site is up on its hosts. */
const carriedOf =
  ({ services: { database } }: PlanDeps) =>
  ({ site, evaluator, uses, instances }: Prepared): readonly Carried[] => {
    const applied = appliedOf(database, site.name);
    return instances
      .filter(({ instance, job, gone, context }) => job === null && !gone && context !== null && applied.has(instance))
      .map((one) => ({ of: { site, evaluator, ...(uses && { uses }) }, one }));
  };

/** Hosts of a role without a cluster have nothing to do with one another. */
const isMember = ({ one }: Carried): boolean => one.locks.length > 0;

const membershipOf = ({ of, one }: Carried) => ({
  host: one.host,
  cluster: `${of.site.name} ${one.context?.use}`,
  position: one.position,
});

function nodeOf(
  { services }: PlanDeps,
  wish: PatchWish,
  host: HostName,
  carries: readonly Carried[],
  after: readonly HostName[],
): PreparedInstance {
  const instance = instanceId(USE, host);
  const common = {
    instance,
    host,
    after: after.map((other) => instanceId(USE, other)),
    position: 0,
    maxUnavailable: ALL_AT_ONCE,
    together: false,
    formed: false,
    parts: ['drain', 'undrain', 'probe'] satisfies PreparedInstance['parts'],
    context: null,
    frozen: null,
    gone: false,
    formerly: [],
    becomes: null,
    locks: carries.flatMap(({ one }) => one.locks),
    job: null,
    carries,
  };
  const revision = services.hub.revisionOf(host);
  if (revision !== undefined && revision < REVISION_OF_UPDATES)
    return { ...common, catalog: null, secrets: [], outcome: 'failed', why: older(host) };
  const stored = storeCatalog(services, { host, instance }, wantedOn(wish, carries.flatMap(pinnedIn(services))));
  return { ...common, ...stored, outcome: null, why: null };
}

const older = (host: HostName): Fault => ({
  code: 'older_agent',
  message: `the agent of ${host} is of an older release, which cannot patch`,
  hint: 'bring it up to date: controller hosts upgrade',
});

const declared = (kind: string, key: string, params: Declared['params']): Declared => ({
  kind: kind as Declared['kind'],
  key,
  params,
  source: SOURCE,
});

function wantedOn({ only, reboot, ticket }: PatchWish, except: readonly string[]): readonly Declared[] {
  const updates = declared('packageUpdates', only, { only, except: [...new Set(except)].sort() });
  if (reboot === 'never') return [updates];
  const name = reboot === 'always' ? `patch ${ticket}` : 'patch';
  const when = reboot === 'always' ? { when: 'once' } : { command: ['sh', '-c', NEEDS_REBOOT] };
  return [updates, declared('reboot', name, { name, ...when })];
}

/** Packages that a site wants in a version of its own: the next apply would bring that back. */
const pinnedIn =
  ({ blobs }: PlanDeps['services']) =>
  ({ one: { catalog } }: Carried): readonly string[] => {
    const bytes = catalog === null ? undefined : blobs.get(catalog);
    if (bytes === undefined) return [];
    const { resources } = JSON.parse(Buffer.from(bytes).toString('utf8')) as {
      readonly resources: readonly Declared[];
    };
    return resources.flatMap(({ kind, params }) =>
      kind === 'package' && typeof params.version === 'string' ? [String(params.name).split(':', 1).join()] : [],
    );
  };
