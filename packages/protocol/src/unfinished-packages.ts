import { failInstances } from './fail-instances.ts';
import type { Fault } from './outcome.ts';
import { NOT_CONFIGURED, NOT_INSTALLED } from './package-transaction.ts';
import type { InstanceView, RunView } from './run-view.ts';

const UNFINISHED: Fault = {
  code: 'package_unfinished',
  message: 'the host is not fully patched, because some packages are only half installed',
  hint: 'run "dpkg --audit" on the host, repair the packages that it lists, and patch again',
};

function hasUnfinished({ planned, done }: InstanceView): boolean {
  const warns = (prefix: string): boolean =>
    (planned?.warnings ?? []).some(({ kind, sentence }) => kind === 'packageUpdates' && sentence.startsWith(prefix));
  // An upgrade configures all pending packages first, and fails if it cannot.
  const wasUpgraded = done.some(({ change }) => change.kind === 'packageUpdates');
  return warns(NOT_INSTALLED) || (warns(NOT_CONFIGURED) && !wasUpgraded);
}

/** Marks patched hosts as failed if packages remain half installed. apt regards such packages as up to date. */
export const withUnfinishedPackages = (run: RunView): RunView => failInstances(run, UNFINISHED, hasUnfinished);
