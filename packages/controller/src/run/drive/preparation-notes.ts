import { MAX_DOWNLOADS, type RunEventOf } from '@rolecall/protocol';
import { changesPackageSources, isPackageKind } from '@rolecall/protocol/package-transaction';
import { downloadsOf, hasDownloads } from '../state/downloads.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { hasBegunChange } from '../state/instance-status.ts';
import type { RunState } from '../state/state.ts';

/** A warning has at most 500 characters. The run's result lists every package. */
const MAX_DETAIL = 350;

const shortened = (text: string): string => (text.length > MAX_DETAIL ? `${text.slice(0, MAX_DETAIL)}…` : text);

function whyNotDownloaded({ preparation, planned, staged }: InstanceState): string | undefined {
  if (preparation === undefined) return 'it was not prepared, which needs a current agent (controller hosts upgrade)';
  const changes = planned?.changes ?? [];
  if (!staged && changes.some(changesPackageSources) && changes.some(({ kind }) => isPackageKind(kind)))
    return 'it changes the package sources first. List that change in the `stage` of its role';
  const { packages, resources } = downloadsOf({ planned });
  const isCutOff = Math.max(packages.length, resources.length) === MAX_DOWNLOADS;
  return preparation.fault?.message ?? (isCutOff ? `only ${MAX_DOWNLOADS} downloads are made in advance` : undefined);
}

/** Returns a warning for an instance that is about to be drained without all of its downloads. */
export function drainNotes(node: InstanceState): RunEventOf<'noted'>[] {
  const why = hasDownloads(node) ? whyNotDownloaded(node) : undefined;
  return why
    ? [
        {
          event: 'noted',
          about: node.use,
          hosts: [node.host],
          note: `may have to download while it is drained: ${shortened(why)}`,
        },
      ]
    : [];
}

function unusedWorkOf(node: InstanceState): string | undefined {
  if (node.preparation === undefined || hasBegunChange(node)) return undefined;
  const { installed, fault } = node.preparation;
  if (installed.length > 0)
    return `installed ${shortened(installed.join(', '))}. Apply again to set them up, or roll back`;
  return fault === null ? 'downloaded its packages, artifacts or images' : undefined;
}

/** Returns warnings about prepared instances whose turn never came. */
export function unusedPreparationNotes({ instances }: RunState): RunEventOf<'noted'>[] {
  const unused = instances.values().filter(unusedWorkOf);
  return [...Map.groupBy(unused, ({ use }) => use)].flatMap(([use, members]) =>
    [...Map.groupBy(members, unusedWorkOf)].map(([work, alike]) => ({
      event: 'noted' as const,
      about: use,
      hosts: alike.map(({ host }) => host),
      note: `was prepared, but not applied: ${work}`,
    })),
  );
}
