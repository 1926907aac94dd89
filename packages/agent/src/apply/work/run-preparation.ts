import type { Change, Fault } from '@rolecall/protocol';
import { partsOfAssignment } from '@rolecall/protocol/id-parts';
import { transactionsOf } from '@rolecall/protocol/package-transaction';
import type { EarlyInstall, Preparation } from '@rolecall/protocol/preparation';
import { blockUnits } from '@rolecall/resources/blocked-units';
import { isEmptyHost } from '../../facts/activity/empty-host.ts';
import type { ActiveWork } from '../../state/work.ts';
import type { ApplyHooks } from '../engine/settle.ts';
import { taskOf } from './bind-work.ts';
import type { WorkDeps } from './deps.ts';
import { download } from './downloads.ts';
import { withOwnCommands } from './own-commands.ts';
import { type Ended, runAssignment } from './run-assignment.ts';

const NOT_YET: Fault = { code: 'not_begun', message: "it waits for its role's turn" };

/** Runs the stage `prepare`. A failure is reported with a successful outcome, and the controller decides what follows. */
export async function runPreparation(
  work: ActiveWork,
  preparation: Preparation,
  parts: WorkDeps,
  isStopped: () => boolean,
): Promise<Ended> {
  const installed = preparation.install && (await installEarly(work, preparation.install, parts, isStopped));
  if (installed === 'stopped') return installed;
  const downloadFault = await download(work, preparation, parts);
  const fault = installed?.fault ?? downloadFault;
  const { changed } = work;
  return {
    outcome: work.cancelling ? 'cancelled' : changed > 0 ? 'changed' : 'ok',
    counts: { ok: 0, changed, removed: 0, failed: 0, skipped: 0 },
    disturbed: false,
    ...(installed?.sideEffects && { sideEffects: installed.sideEffects }),
    ...(fault && { fault }),
  };
}

/** Applies the catalog up to the first resource that has to wait. The result has an error only if a write failed. */
async function installEarly(
  work: ActiveWork,
  install: EarlyInstall,
  parts: WorkDeps,
  isStopped: () => boolean,
): Promise<Pick<Exclude<Ended, 'stopped'>, 'fault' | 'sideEffects'> | 'stopped'> {
  const { assignment } = work.message;
  const isResumed = work.next > 0 || work.writing.length > 0;
  if (!isResumed && !(await isEmptyHost(install))) return {};
  // After an interruption, the host may no longer be empty.
  const writable = new Set(isResumed ? work.writing.map(({ change }) => change.index) : install.writable);
  const { instance } = partsOfAssignment(assignment);
  const { resources } = (await taskOf(work, parts)).catalog;
  const unblocked: string[] = [];
  const block = async (): Promise<void> => {
    if (unblocked.length > 0)
      await withOwnCommands(assignment, [], parts, (host) => blockUnits(host, instance, unblocked.splice(0)));
  };
  let fault: Fault | undefined;
  const restrict = (hooks: ApplyHooks): ApplyHooks => ({
    ...hooks,
    async beforeWrite(intended) {
      await block();
      return intended.every(({ bound }) => writable.has(bound.index)) ? hooks.beforeWrite(intended) : NOT_YET;
    },
    settled(change, outcome, durationMs, error) {
      const wasBegun = work.writing.some((write) => write.change.index === change.index);
      if (wasBegun && resources[change.index]?.params.start === false) unblocked.push(...packagesAddedBy(change));
      if (outcome !== 'failed') return hooks.settled(change, outcome, durationMs, error);
      if (!wasBegun) return;
      // The cause may be a dependency that is not up yet, so the role's turn tries again.
      fault ??= error;
      parts.journal.report({ report: 'resource', assignment, change, outcome: 'skipped', durationMs: 0 });
    },
  });
  const ended = await runAssignment(work, parts, isStopped, restrict).finally(block);
  if (ended === 'stopped') return ended;
  return { ...(fault && { fault }), ...(ended.sideEffects && { sideEffects: ended.sideEffects }) };
}

/** A unit often belongs to a dependency, as nginx's does. */
const packagesAddedBy = (change: Change): string[] => [
  change.key,
  ...transactionsOf(change).flatMap(({ steps }) => steps.flatMap(({ name, from }) => (from === null ? name : []))),
];
