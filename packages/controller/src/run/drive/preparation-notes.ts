import { MAX_DOWNLOADS, type RunEventOf } from '@rolecall/protocol';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { changesPackageSources, isPackageKind } from '@rolecall/protocol/package-transaction';
import { warned } from '../../plan/notes.ts';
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
  if (why === undefined) return [];
  const text = diagnostic('downloads_while_drained', `may have to download while it is drained: ${shortened(why)}`);
  return [warned(node.use, text, [node.host])];
}

function unusedWorkOf(node: InstanceState): string {
  const { installed = [], fault } = node.preparation ?? {};
  if (hasBegunChange(node) || !node.wrote || node.preparation === undefined) return '';
  const work = [installed.length > 0 ? `installed ${installed.join(', ')}` : 'wrote some files', fault?.message];
  return shortened(work.filter(Boolean).join('; '));
}

/** Returns warnings about instances that installed packages early, and whose turn never came. */
export function unusedPreparationNotes({ instances }: RunState): RunEventOf<'noted'>[] {
  const unused = instances.values().filter(unusedWorkOf);
  return [...Map.groupBy(unused, ({ use }) => use)].flatMap(([use, members]) =>
    [...Map.groupBy(members, unusedWorkOf)].map(([work, alike]) => {
      const text = diagnostic('prepared_not_applied', `was prepared, but not applied: ${work}`);
      return warned(
        use,
        text,
        alike.map(({ host }) => host),
      );
    }),
  );
}
