import { existsSync } from 'node:fs';
import type { ReportOf, RunId } from '@rolecall/protocol';
import { partsOfAssignment } from '@rolecall/protocol/id-parts';
import { BLOCKS, unblockUnits } from '@rolecall/resources/blocked-units';
import type { InstanceHistory, Leftover } from '../../state/ledger/instance-history.ts';
import { activeOf } from '../../state/snapshot.ts';
import { type ActiveWork, workId } from '../../state/work.ts';
import { type Applied, applyCatalog } from '../engine/apply.ts';
import type { Observations } from '../engine/batch-reader.ts';
import type { BoundResource } from '../engine/bound.ts';
import { createdByNewInstance } from '../engine/new-resources.ts';
import type { ApplyHooks } from '../engine/settle.ts';
import { withPackageScope } from '../packages/scope.ts';
import { absentAmong, readPersistent } from './absent.ts';
import { beforeWrite, saveSteps } from './before-write.ts';
import { bindWork, pastOf, type Task, taskOf } from './bind-work.ts';
import type { WorkDeps } from './deps.ts';
import { type Effects, watchEffects } from './effect-watch.ts';
import { withOwnCommands } from './own-commands.ts';
import { withQuarantineCheck } from './quarantine-check.ts';
import { recoverPhases } from './resume.ts';
import { prepareStaging, recordByproducts, recordPartialByproducts, withUpcomingWatchers } from './staging.ts';
import { withGuards } from './with-guards.ts';

export type Counts = ReportOf<'finished'>['counts'];

/** The result of an assignment. `stopped` means that the agent is shutting down and the next one will resume it. */
export type Ended = Omit<ReportOf<'finished'>, 'report' | 'assignment'> | 'stopped';

/** Runs an assignment to completion, resuming from its recorded progress. `restrict` can refuse writes. */
export async function runAssignment(
  work: ActiveWork,
  given: WorkDeps,
  isStopped: () => boolean,
  restrict = (hooks: ApplyHooks): ApplyHooks => hooks,
): Promise<Ended> {
  const { assignment } = work.message;
  const task = await taskOf(work, given);
  const { catalog } = task;
  const { stage, run } = partsOfAssignment(assignment);
  const parts = withGuards(given, catalog, stage);
  const past = pastOf(task, parts);
  const leftovers = await leftoversAtStart(task, work, past);
  const isWhole = stage === 'converge';
  const { hide, ...bound } = await bindWork(task, { past, leftovers, isWhole }, parts);
  const { onOutput, hostFor } = parts.binding;
  const connection = work.message.mayDisconnect ? undefined : parts.connection;
  const checked = (await withUpcomingWatchers(bound.resources, task, parts))
    .map((resource) => withQuarantineCheck(resource, partsOfAssignment(assignment), parts))
    .map((resource) => connection?.wrap(resource, assignment) ?? resource);
  const unscoped = { resources: checked, host: hostFor({ id: assignment, hide, onOutput }) };
  const { resources, host, withResult } = withPackageScope(unscoped, work.message.packages, {
    isStaging: catalog.prepares !== undefined,
    lists: parts.packageLists?.of(run),
    saveSteps: (resource, steps) => saveSteps(resource, steps, work, catalog.undo, parts),
  });
  if ((isWhole || stage === 'stage') && existsSync(BLOCKS))
    await withOwnCommands(assignment, hide, parts, (own) =>
      unblockUnits(own, isWhole ? catalog.instance : undefined, catalog.resources),
    );
  const seen = await prepare(task, work, past, { leftovers, resources }, parts);
  const { next, changed, failed, fault } = work;
  const begun = await recoverPhases(work, resources, parts);
  // A previous agent's commands may have invalidated what `prepare` read.
  if (begun.size > 0) seen?.clear();
  const hooks = restrict(hooksFor(work, catalog.undo, parts, isStopped));
  const watch = watchEffects({ work, task, resources, host, hide, parts }, hooks);
  const isNew = createdByNewInstance(work, parts.journal.state.ledger);
  // Pass on `fault`, in case a previous agent hit a failure but stopped before it could send the final report.
  const applied = await applyCatalog(
    { resources, host, restartLedger: watch.restartLedger, next, changed, failed, fault, begun, seen, isNew },
    {
      ...hooks,
      beforeWrite: watch.beforeWrite,
      settled: (change, ...result) => hooks.settled(withResult(change), ...result),
    },
  );
  if (applied.outcome === 'cancelled' && isStopped()) return 'stopped';
  const ended = withEffects(endOf(work, applied, parts), await watch.finish(applied.fault));
  // A shutdown cuts the watch short, so the next agent repeats it.
  if (isStopped() && work.effects !== undefined) return 'stopped';
  await recordByproducts(task, work, parts);
  if (isWhole && ['failed', 'cancelled'].includes(ended.outcome))
    await recordPartialByproducts(task, resources, work, parts);
  return stage === 'job'
    ? { ...ended, output: await lastOutput(workId(assignment, resources.length - 1), parts) }
    : ended;
}

/** Returns the tail of the stdout of a job's last command, from which the job's value is derived. */
async function lastOutput(work: string, { commands }: WorkDeps): Promise<string> {
  const id = (await commands.startedFor(work)).at(-1);
  const settled = id === undefined ? undefined : await commands.settle(id, () => {});
  return settled?.is === 'ended' ? settled.completed.stdout.slice(-MAX_OUTPUT_LENGTH) : '';
}

const MAX_OUTPUT_LENGTH = 16_384;

function endOf(work: ActiveWork, { outcome, counts, fault }: Applied, parts: WorkDeps): Exclude<Ended, 'stopped'> {
  const current = activeOf(parts.journal.state, work.message.assignment) ?? work;
  const faultField = fault === undefined ? {} : { fault };
  const { removed, disturbed } = current;
  return { outcome, counts: { ...counts, changed: counts.changed - removed, removed }, disturbed, ...faultField };
}

const withEffects = (ended: Exclude<Ended, 'stopped'>, effects: Effects): Exclude<Ended, 'stopped'> => ({
  ...ended,
  ...effects,
  outcome: effects.fault === undefined ? ended.outcome : 'failed',
});

/** Leftovers are computed only once, so that their indexes stay the same if another agent resumes the work. */
async function leftoversAtStart(
  { catalog }: Task,
  work: ActiveWork,
  past: InstanceHistory,
): Promise<readonly Leftover[]> {
  if (partsOfAssignment(work.message.assignment).stage !== 'converge') return [];
  if (work.beyond !== undefined) return work.beyond.leftovers;
  return catalog.undo === null ? past.leftovers() : [];
}

/**
 * Journals any work outside the catalog and the resources that are initially absent. Returns the states that it read,
 * for reuse.
 */
async function prepare(
  task: Task,
  work: ActiveWork,
  past: InstanceHistory,
  { leftovers, resources }: { readonly leftovers: readonly Leftover[]; readonly resources: readonly BoundResource[] },
  parts: WorkDeps,
): Promise<Observations | undefined> {
  const { assignment } = work.message;
  const { stage, instance } = partsOfAssignment(assignment);
  await prepareStaging(task, work, parts);
  if (stage !== 'converge' || work.beyond !== undefined) return undefined;
  const { formerly, undo, resources: declared } = task.catalog;
  const { journal } = parts;
  const { instances } = journal.state.ledger;
  const leaves = undo !== null ? 'as told' : declared.length === 0 ? 'nothing' : 'declared';
  const isRenamed = formerly.some((name) => instances[name] !== undefined);
  const isKnown = undo !== null || instances[instance]?.catalogs.includes(task.hash) === true;
  const passed = undo === null ? await past.passedOn() : [];
  const seen = await readPersistent(isKnown ? [] : await past.newAmong(resources.slice(0, declared.length)));
  const absent = absentAmong(seen);
  if (
    passed.length > 0 ||
    leftovers.length > 0 ||
    Object.keys(absent).length > 0 ||
    leaves !== 'declared' ||
    isRenamed
  ) {
    journal.append({ is: 'prepared', assignment, formerly, work: { leftovers, leaves, absent, passed } });
  }
  return seen;
}

function hooksFor(work: ActiveWork, undo: RunId | null, parts: WorkDeps, isStopped: () => boolean): ApplyHooks {
  const { journal } = parts;
  const { assignment } = work.message;
  return {
    beforeWrite: (intended) => beforeWrite(intended, work, undo, parts, isStopped),
    untouched: ({ change }) => journal.append({ is: 'untouched', assignment, index: change.index }),
    settled(change, ended, durationMs, fault) {
      const outcome = ended === 'changed' && change.action === 'remove' ? 'removed' : ended;
      const commands = parts.ran?.take(workId(assignment, change.index)) ?? [];
      journal.report({
        report: 'resource',
        assignment,
        change,
        outcome,
        durationMs: Math.round(durationMs),
        ...(fault === undefined ? {} : { fault }),
        ...(commands.length === 0 ? {} : { commands: [...commands] }),
      });
      // Don't wait: the report is sent while the next resource runs. A failure surfaces at the next awaited sync.
      journal.sync().catch(() => {});
    },
    isCancelled: () => isStopped() || (activeOf(journal.state, assignment)?.cancelling ?? false),
  };
}
