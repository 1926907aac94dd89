import {
  APPLIED_ON,
  ASSUME_BLANK,
  type HostName,
  REPEATS,
  type RunEventOf,
  type SiteDocument,
  type UseName,
} from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Services } from '../../contract/services.ts';
import { whyOffline } from '../../contract/why-offline.ts';
import type { Evaluator } from '../evaluator/evaluator.ts';
import { formsCluster } from '../graph/forms-cluster.ts';
import { appliedHosts, recordFor } from '../history/moved-names.ts';
import type { PreparedUse, UseContext } from '../prepared.ts';
import { anyHostFound } from './any-host-found.ts';
import { type Answers, type Observed, observe } from './observe.ts';

type Decision = RunEventOf<'decided'>;

/** Returns whether a use's role makes any cluster-level decisions. */
export const isCluster = ({ role }: Pick<PreparedUse, 'role'>): boolean =>
  (['decide', 'order', 'clusterProbe'] as const).some((part) => role.has.includes(part));

/** Controls how members are queried. */
interface QueryOptions {
  readonly site: SiteDocument;
  readonly observes: boolean;
  readonly assumesBlank?: boolean | undefined;
  readonly asked: boolean;
  /** A use to bootstrap again, ignoring its stored record. */
  readonly anew?: UseName | undefined;
  /** Whether the run repeats a version that is already deployed. */
  readonly repeats?: boolean | undefined;
  readonly observed?: Observed | undefined;
}

/**
 * Makes the cluster decisions for one use: queries its members, combines the results with the stored record, and orders
 * the hosts.
 */
export async function decide(
  services: Services,
  evaluator: Evaluator,
  { site, observes, assumesBlank, asked, anew, repeats, observed }: QueryOptions,
  { role, hosts }: Pick<PreparedUse, 'role' | 'hosts'>,
  before: UseContext,
): Promise<Decision> {
  // To a role, a formed cluster without observations looks lost, so a cluster that is not queried is treated as new.
  const isNew = anew === before.use || !observes;
  const known = isNew ? null : await recordFor(services.database, site, before.use);
  const founder = hosts[0] as HostName;
  const record = known ?? { founder, formed: false };
  // For a new cluster, `observe` and `decide` must see a null record. Later calls get the new one.
  const asking = { ...before, record: known };
  const shouldObserve = observes && role.has.includes('observe');
  const needsAll = shouldObserve && !asked && known === null && formsCluster({ role });
  if (needsAll) requireAllOnline(services, before.use, hosts);
  const answers = shouldObserve ? await observe(services, evaluator, asking, observed) : {};
  // A member may have gone offline instead of answering.
  if (needsAll) requireAllOnline(services, before.use, hosts);
  const decided = role.has.includes('decide')
    ? await evaluator.ask({
        call: 'decide',
        ...asking,
        answers: isNew
          ? { ...answers, ...(assumesBlank && { [ASSUME_BLANK]: {} }) }
          : await withAppliedHosts(services, site, before.use, { ...answers, ...(repeats && { [REPEATS]: {} }) }),
      })
    : {};
  const context = { ...before, record, decided };
  const order = role.has.includes('order')
    ? await evaluator.ask({ call: 'order', ...context, instances: [...hosts] })
    : [...hosts];
  const hasLiveMembers = Object.values(answers).some(anyHostFound);
  return {
    event: 'decided',
    use: before.use,
    decided,
    record,
    founding: known === null && !hasLiveMembers && formsCluster({ role }),
    order,
  };
}

/** Returns a use's context with fresh decisions based on the cluster's current state. Nothing is recorded. */
export async function decideAgain(
  services: Services,
  evaluator: Evaluator,
  site: SiteDocument,
  context: UseContext,
): Promise<UseContext> {
  const asking = { ...context, decided: {} };
  const answers = await withAppliedHosts(services, site, context.use, await observe(services, evaluator, asking));
  return { ...context, decided: await evaluator.ask({ call: 'decide', ...asking, answers }) };
}

async function withAppliedHosts(
  { database }: Services,
  site: SiteDocument,
  use: UseName,
  answers: Answers,
): Promise<Answers> {
  const entries = (await appliedHosts(database, site, use)).map((host) => [host, { is: 'value', value: true }]);
  return { ...answers, [APPLIED_ON]: Object.fromEntries(entries) };
}

/** Refuses to bootstrap a cluster until all members have been queried, because an offline member may hold its data. */
function requireAllOnline({ hub }: Services, use: string, hosts: readonly HostName[]): void {
  const offline = hosts.find((host) => !hub.isLinked(host));
  if (offline === undefined) return;
  const hint = hub.isOutOfScope?.(offline)
    ? `use a token that covers every host of ${use}`
    : `bring the host back online, or remove it from ${use}`;
  throw new ControllerError(
    'not_observed',
    `cannot bootstrap ${use}: ${whyOffline(hub, offline)} and may already hold the cluster's data`,
    { hint },
  );
}
