import type { Fault } from '@rolecall/protocol';
import { failInstances } from '@rolecall/protocol/fail-instances';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import type { RunView } from '@rolecall/protocol/run-view';

const STALE_LISTS: Fault = {
  code: 'package_lists',
  message: 'updates may be missing, because the package lists could not be fetched',
};

/**
 * Marks hosts that were patched from old lists as failed. The lists are refreshed before the run starts, so the run
 * itself does not know about the failure.
 */
export function withStaleLists(run: RunView, hosts: readonly string[]): RunView {
  const stale = new Set(hosts);
  return failInstances(run, STALE_LISTS, ({ instance }) => stale.has(partsOfInstance(instance).host));
}
