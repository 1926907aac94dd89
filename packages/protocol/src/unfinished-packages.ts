import { failInstances } from './fail-instances.ts';
import type { Fault } from './outcome.ts';
import { NOT_CONFIGURED, NOT_INSTALLED } from './package-transaction.ts';
import type { RunEventOf } from './run-event.ts';
import type { InstanceView, RunView } from './run-view.ts';

export const UNFINISHED: Fault = {
  code: 'package_unfinished',
  message: 'the host is not fully patched, because some packages are only half installed',
  hint: 'run "dpkg --audit" on the host, repair the packages that it lists, and patch again',
};

/** Returns true if a successful patch with this plan leaves packages half installed. */
export function leavesUnfinished(planned: RunEventOf<'planned'> | null | undefined, wasUpgraded: boolean): boolean {
  const warns = (prefix: string): boolean =>
    (planned?.warnings ?? []).some(({ kind, sentence }) => kind === 'packageUpdates' && sentence.startsWith(prefix));
  // An upgrade configures all pending packages first, and fails if it cannot.
  return warns(NOT_INSTALLED) || (warns(NOT_CONFIGURED) && !wasUpgraded);
}

const hasUnfinished = ({ planned, done }: InstanceView): boolean =>
  leavesUnfinished(
    planned,
    done.some(({ change }) => change.kind === 'packageUpdates'),
  );

/** Marks patched hosts as failed if packages remain half installed. apt regards such packages as up to date. */
export const withUnfinishedPackages = (run: RunView): RunView => failInstances(run, UNFINISHED, hasUnfinished);
