import type { Change, UseName } from '@rolecall/protocol';
import { isSystemService } from '@rolecall/protocol/system-services';
import type { InstanceState } from './instance-state.ts';
import type { RunState } from './state.ts';

/** Whether a resource is a service other than the operating system's own. */
export const isSiteService = ({ kind, key }: Pick<Change, 'kind' | 'key'>): boolean =>
  kind === 'service' && !isSystemService(key);

/** Whether the instance has never been applied, and its plan touches no service that already exists. */
export const isFirstStart = ({ applied, formerly, gone, planned }: InstanceState): boolean =>
  applied === null &&
  formerly.length === 0 &&
  !gone &&
  planned?.outcome === 'changed' &&
  planned.changes.every((change) => !isSiteService(change) || change.action === 'create');

/**
 * Returns the uses whose decision has `key`, and that this run starts for the first time on all of their hosts. Nothing
 * of them is running yet, so there is nothing that their order could protect.
 */
export const firstStarts = (run: RunState, key: 'startsTogether' | 'startsWithout'): ReadonlySet<UseName> =>
  new Set(
    run.decided
      .filter(({ decided }) => Boolean(decided[key]) && run.created?.intent.is === 'converge')
      .filter(({ use }) => run.instances.ofUse(use).every((member) => !member.formed && isFirstStart(member)))
      .map(({ use }) => use),
  );
