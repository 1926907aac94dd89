import { readFileSync } from 'node:fs';
import {
  ALL_AT_ONCE,
  type Declared,
  type Fault,
  type HostName,
  instanceId,
  type PatchOptions,
  partsOfInstance,
  REVISION_OF_UPDATES,
  type Sha256,
  type Source,
  type UseName,
} from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { flatMapAsync } from '../../async-arrays.ts';
import { resourcesIn } from '../../content/blobs/resources-in.ts';
import { exposuresIn, findVulnerabilities } from '../../query/vulnerabilities.ts';
import { storeCatalog } from '../catalog/catalog.ts';
import type { PlanDeps } from '../deps.ts';
import { emptyGraph } from '../graph/graph.ts';
import { mapWithConcurrency } from '../map-with-concurrency.ts';
import { warned } from '../notes.ts';
import type { Carried, Prepared, PreparedInstance } from '../prepared.ts';
import { type CveFix, cveFixOf, cveWarnings } from './cve-fix.ts';
import { allApplied, evaluateInstancesOn } from './host-instances.ts';
import { noSiteHint } from './no-site-hint.ts';
import { patchHoldsOf } from './patch-holds.ts';
import { turnsOf } from './turns.ts';

/** Cannot collide with a real site, because site names may not contain parentheses. */
const SITE = '(patch)';
/** Pseudo-use that represents the host itself. A real site is unlikely to use this name. */
const USE = 'system-packages' as UseName;
const SOURCE: Source = { file: 'controller patch', line: 1, column: 1 };
const NEEDS_REBOOT = readFileSync(new URL('./needs-reboot.sh', import.meta.url), 'utf8');

export interface PatchRequest {
  readonly patch: PatchOptions;
  readonly limit: string | null;
  readonly isAway?: (host: HostName) => boolean;
}

/**
 * Prepares a patch run. Each host is a single node: all of its instances are drained first, and members of the same
 * cluster are patched one at a time.
 * @throws ControllerError if no site has been applied, or an applied site cannot be evaluated
 */
export async function preparePatch(deps: PlanDeps, { patch, limit, isAway }: PatchRequest): Promise<Prepared> {
  const { services } = deps;
  const hosts = await services.selectHosts(limit ?? '*');
  const bundle = (await allApplied(deps)).find((state) => state.bundle !== null)?.bundle;
  if (bundle == null) {
    throw new ControllerError(
      'no_site',
      'no site has been applied yet, so the controller does not know which services run on these hosts',
      { hint: noSiteHint(patch, limit) },
    );
  }
  const found = await evaluateInstancesOn(deps, hosts, isAway ? { isAway } : {});
  const carried = Map.groupBy(found.carried, ({ one }) => one.host);
  const applied = Map.groupBy(found.applied, ({ instance }) => partsOfInstance(instance).host);
  const report = patch.cve === undefined ? undefined : await findVulnerabilities(services.database, hosts, patch.cve);
  const exposures = report && exposuresIn(report);
  const turns = turnsOf(found.carried.filter(isMember).map(membershipOf));
  const instances = await mapWithConcurrency(hosts, async (host) =>
    nodeOf(deps, patch, host, {
      carries: carried.get(host) ?? [],
      after: turns.get(host) ?? [],
      pinned: [
        ...(await flatMapAsync(applied.get(host) ?? [], async ({ catalog }) => pinnedIn(services, catalog))),
        ...(carried.get(host) ?? []).flatMap(patchHoldsOf).flatMap(({ packages }) => packages),
      ],
      unknown: found.unknown.get(host),
      fix: patch.cve === undefined ? undefined : cveFixOf(patch.cve, exposures?.get(host)),
    }),
  );
  // A run requires a site and an evaluator. This site is a placeholder and is never sent to a host.
  const evaluator = deps.evaluatorOf(bundle);
  const site = {
    ...(await evaluator.ask({ call: 'site' })),
    name: SITE,
    hosts: {},
    uses: [],
    roles: [],
    secrets: [],
    acceptWarnings: undefined,
  };
  const notes = found.carried
    .flatMap(patchHoldsOf)
    .map(({ host, reason }) => warned(host, diagnostic('update_held', reason)));
  const cveNotes = (report ? cveWarnings(report) : []).map((text) => warned(USE, text));
  return { site, graph: emptyGraph, evaluator, decisions: [], notes: [...notes, ...cveNotes], instances };
}

interface HostState {
  readonly carries: readonly Carried[];
  /** Hosts that must be patched first. */
  readonly after: readonly HostName[];
  readonly pinned: readonly string[];
  readonly unknown: Fault | undefined;
  readonly fix: CveFix | undefined;
}

/** Only cluster members hold locks. Hosts of other roles are independent of each other. */
const isMember = ({ one }: Carried): boolean => one.locks.length > 0;

const membershipOf = ({ of, one }: Carried) => ({
  host: one.host,
  cluster: `${of.site.name} ${one.context?.use}`,
  position: one.position,
});

async function nodeOf(
  { services }: PlanDeps,
  patch: PatchOptions,
  host: HostName,
  { carries, after, pinned, fix, unknown = fix?.fault }: HostState,
): Promise<PreparedInstance> {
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
  if (unknown !== undefined) return { ...common, catalog: null, secrets: [], outcome: 'failed', why: unknown };
  const revision = services.hub.revisionOf(host);
  if (revision !== undefined && revision < REVISION_OF_UPDATES)
    return { ...common, catalog: null, secrets: [], outcome: 'failed', why: agentTooOld(host) };
  const stored = await storeCatalog(services, { host, instance }, patchResources(patch, pinned, fix));
  return { ...common, ...stored, outcome: null, why: null };
}

const agentTooOld = (host: HostName): Fault => ({
  code: 'older_agent',
  message: `the agent on ${host} is too old to support patching`,
  hint: `upgrade it with: controller hosts upgrade ${host}`,
});

const declared = (kind: string, key: string, params: Declared['params']): Declared => ({
  kind: kind as Declared['kind'],
  key,
  params,
  source: SOURCE,
});

function patchResources(
  { only, reboot, ticket }: PatchOptions,
  except: readonly string[],
  fix: CveFix | undefined,
): readonly Declared[] {
  const updates = declared('packageUpdates', only, {
    only,
    except: [...new Set(except)].sort(),
    ...(fix && { packages: [...fix.packages] }),
  });
  if (reboot === 'never' || fix?.isAffected === false) return [updates];
  const name = reboot === 'always' ? `patch ${ticket}` : 'patch';
  const when = reboot === 'always' ? { when: 'once' } : { command: ['sh', '-c', NEEDS_REBOOT] };
  return [updates, declared('reboot', name, { name, ...when })];
}

/** Returns the packages that an applied catalog pins to a version. The next apply would downgrade them again. */
const pinnedIn = async ({ blobs }: PlanDeps['services'], catalog: Sha256): Promise<readonly string[]> =>
  (await resourcesIn(blobs, catalog)).flatMap(({ kind, params }) =>
    kind === 'package' && typeof params.version === 'string' ? [String(params.name).split(':', 1).join()] : [],
  );
