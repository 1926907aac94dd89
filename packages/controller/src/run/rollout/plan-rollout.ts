import type { Batch, Calendar, HostName, InstanceId, Rollout, RolloutSettings, UseName } from '@rolecall/protocol';
import type { InstanceState } from '../state/instance-state.ts';
import { isClusterMember, isDeferred, stopsService } from '../state/instance-status.ts';
import { batchesOf, type Candidate, groupOf, MAX_CANARY_GROUPS } from './batches.ts';
import { isGradual } from './settings.ts';

export interface RolloutRequest {
  readonly use: UseName;
  /** The use's members in this run, in their cluster's order. */
  readonly members: readonly InstanceState[];
  readonly settings: RolloutSettings;
  readonly calendars: readonly Calendar[];
  /** Instances whose last change did not succeed. */
  readonly unproven: ReadonlySet<InstanceId>;
  readonly keepOrder: boolean;
  /** All members restart together in this run. */
  readonly together: boolean;
  /** All members are new, and their role lets them start at the same time. */
  readonly startsTogether?: boolean;
  readonly irreversible: string | null;
  zoneOf(host: HostName): string;
}

export interface PlannedRollout {
  readonly rollout: Rollout;
  /** Where the rollout deviates from its settings, and why. */
  readonly deviations: readonly string[];
}

/** Plans the rollout of one use. Returns undefined if nothing would restrict it. Pure. */
export function planRollout(request: RolloutRequest): PlannedRollout | undefined {
  const { use, members, settings, calendars, unproven, irreversible } = request;
  const { batches, deviations } = isGradual(settings) ? divide(request) : { batches: [], deviations: [] };
  if (batches.length === 0 && calendars.length === 0) return undefined;
  const isNew = isNewCluster(members);
  const gateAt = settings.manualGate === true ? gateIn(batches) : null;
  const rollout: Rollout = {
    use,
    batches: [...batches],
    unproven: isNew ? [] : members.flatMap(({ instance, host, gone }) => (unproven.has(instance) && !gone ? host : [])),
    soakMs: isNew ? 0 : (settings.soakMs ?? 0),
    maxFailed: settings.maxFailed ?? 1,
    onFailure: settings.onFailure ?? 'stop',
    gateAt,
    skipChecks: settings.skipChecks ?? [],
    prometheus: settings.prometheus ?? null,
    irreversible,
    calendars: [...calendars],
  };
  const lacksGate = settings.manualGate === true && batches.length === 1;
  const lacksSoak = rollout.soakMs === 0 && rollout.prometheus !== null;
  return {
    rollout,
    deviations: [
      ...deviations,
      ...(lacksGate ? ['no manual gate, because there is only one batch'] : []),
      ...(lacksSoak ? ['no Prometheus query, because there is no soak'] : []),
    ],
  };
}

/** Returns the first batch behind the manual gate. If every batch is a canary, only the first goes before the gate. */
function gateIn(batches: readonly Batch[]): number | null {
  if (batches.length < 2) return null;
  const afterCanaries = batches.findLastIndex(({ canary }) => canary) + 1;
  return afterCanaries > 0 && afterCanaries < batches.length ? afterCanaries : 1;
}

/** The members of a new cluster cannot become healthy without each other. */
function isNewCluster(members: readonly InstanceState[]): boolean {
  const [first] = members;
  if (first === undefined) return false;
  if (first.parts.includes('clusterProbe')) return !first.formed;
  return isClusterMember(first) && members.every((member) => member.applied === null && !stopsService(member));
}

const willChange = (member: InstanceState): boolean => member.planned?.outcome === 'changed' || isDeferred(member);
const isOffline = ({ planned, catalog }: InstanceState): boolean =>
  planned?.outcome === 'unreachable' && catalog !== null;

const allOf = (members: readonly InstanceState[], canary = false): readonly Batch[] =>
  members.length === 0 ? [] : [{ hosts: members.map(({ host }) => host), canary }];

function divide(request: RolloutRequest): { readonly batches: readonly Batch[]; readonly deviations: string[] } {
  const { members, settings, unproven, keepOrder, together, zoneOf } = request;
  const changing = members.filter(willChange);
  // They already have the change. It must not reach another host until they have been judged.
  const unjudged = members.filter(
    ({ instance, planned, gone }) => planned?.outcome === 'ok' && !gone && unproven.has(instance),
  );
  if (changing.length + unjudged.length === 0) return { batches: [], deviations: [] };
  const offline = members.filter(isOffline);
  if (together || isNewCluster(members)) {
    const why = together ? 'its members must change together' : 'it is a new cluster, and has no soak either';
    return { batches: allOf([...unjudged, ...changing, ...offline]), deviations: [`not divided, because ${why}`] };
  }
  if (request.startsTogether && settings.manualGate !== true && !settings.soakMs)
    return { batches: allOf(changing), deviations: ['not divided, because it is new on all of its hosts'] };
  const candidatesOf = (chosen: readonly InstanceState[]): readonly Candidate[] =>
    chosen.map(({ host, planned }) => ({
      host,
      group: groupOf(host, planned?.changes ?? []),
      zone: zoneOf(host),
    }));
  // A host that an earlier attempt has broken is the best canary for the next one.
  const brokenFirst = (a: InstanceState, b: InstanceState) =>
    Number(unproven.has(b.instance)) - Number(unproven.has(a.instance));
  const staying = changing.filter(({ gone }) => !gone);
  const candidates = candidatesOf(keepOrder ? staying : staying.toSorted(brokenFirst));
  const canary = Math.max(settings.canary ?? 0, settings.manualGate === true ? 1 : 0);
  const rules = { canary, batch: settings.batch ?? [], total: members.length, keepOrder };
  const batches = [
    ...allOf(unjudged, true),
    ...batchesOf(candidates, rules),
    ...batchesOf(candidatesOf(changing.filter(({ gone }) => gone)), {
      ...rules,
      canary: staying.length > 0 ? 0 : canary,
    }),
    ...batchesOf(candidatesOf(offline), { ...rules, canary: 0 }),
  ];
  const groups = new Set(candidates.map(({ group }) => group)).size;
  const deviations = [
    keepOrder && candidates.length > 1 && "the cluster's own order decides which hosts go first",
    !keepOrder &&
      canary > 0 &&
      groups > MAX_CANARY_GROUPS &&
      `only the ${MAX_CANARY_GROUPS} largest of ${groups} groups of similar changes have a canary`,
  ];
  return { batches, deviations: deviations.filter((text) => text !== false) };
}

/** Returns the batches for rolling back `members`: the reverse of the order in which they changed. */
export function reverseRollout(
  original: Rollout,
  members: readonly InstanceState[],
  changed: ReadonlySet<HostName>,
): Rollout {
  const hosts = new Set(members.map(({ host }) => host));
  const reversed = original.batches.toReversed().map((batch) => batch.hosts.filter((host) => hosts.has(host)));
  // Hosts that were only staged are not urgent.
  const batches = [
    ...reversed.map((batch) => batch.filter((host) => changed.has(host))),
    reversed.flat().filter((host) => !changed.has(host)),
  ];
  return {
    ...original,
    batches: batches.filter((batch) => batch.length > 0).map((batch) => ({ hosts: batch, canary: false })),
    ...{ unproven: [], soakMs: 0, onFailure: 'stop', maxFailed: 1, gateAt: null, prometheus: null, calendars: [] },
  };
}
