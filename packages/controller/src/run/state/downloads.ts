import { type Change, MAX_DOWNLOADS } from '@rolecall/protocol';
import { isFetchError } from '@rolecall/protocol/fetch-errors';
import { changesPackageSources, transactionsOf } from '@rolecall/protocol/package-transaction';
import type { Preparation } from '@rolecall/protocol/preparation';
import type { InstanceState } from './instance-state.ts';

/** The built-in kinds whose providers have `download`. */
const DOWNLOADING_KINDS = new Set(['artifact', 'container', 'compose']);

const isWrite = ({ action }: Change): boolean => action === 'create' || action === 'update';
const downloadsContent = (change: Change): boolean => DOWNLOADING_KINDS.has(change.kind) && isWrite(change);

/** If the plan could not resolve a transaction, the package manager has to find the dependencies. */
const packagesFor = (change: Change): Preparation['packages'] =>
  transactionsOf(change).flatMap(({ steps, unknown }) => {
    const isUnresolved = unknown !== undefined && steps.length === 0 && change.kind === 'package' && isWrite(change);
    return isUnresolved
      ? [{ name: change.key }]
      : steps.flatMap(({ name, to }) => (to === null ? [] : { name, version: to }));
  });

const needsDownload = (change: Change): boolean => downloadsContent(change) || packagesFor(change).length > 0;

/** The scheduler asks this about every waiting instance in every round. */
const answers = new WeakMap<object, boolean>();

export function hasDownloads({ planned, job }: InstanceState): boolean {
  if (job !== null || planned?.outcome !== 'changed') return false;
  if (!answers.has(planned)) answers.set(planned, planned.changes.some(needsDownload));
  return answers.get(planned) === true;
}

/** Only the last attempt before a drain downloads from sources that are about to change. */
export function downloadsOf({ planned, preparation }: Pick<InstanceState, 'planned' | 'preparation'>): Preparation {
  const all = planned?.changes ?? [];
  const changes = preparation?.isFinal === false && all.some(changesFoundations) ? [] : all;
  return {
    packages: changes.flatMap(packagesFor).slice(0, MAX_DOWNLOADS),
    resources: changes
      .filter(downloadsContent)
      .map(({ index }) => index)
      .slice(0, MAX_DOWNLOADS),
  };
}

/** Kinds that decide where a download comes from or where it lands. */
const FOUNDATIONS = new Set(['filesystem', 'mount', 'firewall', 'hostsEntry']);

export const changesFoundations = (change: Change): boolean =>
  FOUNDATIONS.has(change.kind) || changesPackageSources(change);

/** Whether a download has failed that the change would repeat as it is. An earlier resource could set up a proxy or a login. */
export function isUnobtainable({ planned, preparation }: InstanceState): boolean {
  const changes = planned?.changes ?? [];
  const earlier = changes.slice(0, changes.findLastIndex(needsDownload));
  return isFetchError(preparation?.fault) && earlier.every(needsDownload);
}
