import type { Fault } from '@rolecall/protocol';
import { foldNames } from '@rolecall/protocol/fold-names';
import { leavesUnfinished, UNFINISHED } from '@rolecall/protocol/unfinished-packages';
import type { InstanceState } from '../state/instance-state.ts';
import type { RunState } from '../state/state.ts';

const upgradesPackages = ({ planned }: InstanceState): boolean =>
  (planned?.changes ?? []).some(({ kind, action }) => kind === 'packageUpdates' && action !== 'keep');

/** Returns an error if a patch run succeeded but left packages half installed, which apt regards as up to date. */
export function verifyPatch({ created, instances }: RunState): Fault | undefined {
  if (created?.intent.is !== 'patch') return undefined;
  const affected = [...instances.values()].filter((node) => leavesUnfinished(node.planned, upgradesPackages(node)));
  if (affected.length === 0) return undefined;
  return {
    ...UNFINISHED,
    message: `Some packages are only half installed on ${foldNames(affected.map(({ host }) => host))}`,
  };
}
