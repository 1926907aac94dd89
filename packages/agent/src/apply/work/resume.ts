import type { Change } from '@rolecall/protocol';
import { ResourceError } from '@rolecall/resources/error';
import { faultOf } from '../../fault.ts';
import type { Settled } from '../../host/contract.ts';
import { type ActiveWork, workId } from '../../state/work.ts';
import { changed, isVerifiable, type Phase } from '../engine/advance.ts';
import { type BoundResource, changeTo, idOf } from '../engine/bound.ts';
import type { CrashRecord } from './crash-loop.ts';
import type { WorkDeps } from './deps.ts';

/**
 * Recovers the phases of the resources that a previous agent was writing, by index. Other resources start from the
 * beginning. A resource that repeatedly crashed the agent is marked as failed.
 */
export async function recoverPhases(
  work: ActiveWork,
  resources: readonly BoundResource[],
  parts: WorkDeps,
): Promise<ReadonlyMap<number, Phase>> {
  const phases = new Map<number, Phase>();
  const culprit = parts.deaths?.work === workId(work.message.assignment, work.next) ? resources[work.next] : undefined;
  if (parts.deaths !== undefined && culprit !== undefined) {
    phases.set(culprit.index, failed(culprit, changeTo(culprit, 'update', []), crashLoopError(culprit, parts.deaths)));
  }
  for (const { change } of work.writing) {
    const bound = resources[change.index];
    if (bound !== undefined && bound !== culprit)
      phases.set(change.index, await recoverPhase(work, bound, change, parts));
  }
  return phases;
}

/**
 * A previous agent's commands keep running without it. Waits for them and forwards their output before anything is
 * read. The commands of a batch use the ID of its first resource.
 */
async function recoverPhase(
  work: ActiveWork,
  bound: BoundResource,
  interrupted: Change,
  parts: WorkDeps,
): Promise<Phase> {
  const { commands, binding } = parts;
  const id = workId(work.message.assignment, bound.index);
  let last: Settled | undefined;
  for (const command of await commands.startedFor(id)) last = await commands.settle(command, binding.onOutput);
  try {
    await parts.connection?.resume(id);
  } catch (error) {
    return { at: 'failed', change: interrupted, fault: faultOf(error, bound.hide) };
  }
  if (bound.provider.action === 'run' && last !== undefined) {
    const phase = afterCommand(bound, last, interrupted);
    if (phase !== undefined) return phase;
  }
  // Free the ID so that the command can run again. Its earlier output was forwarded above.
  await commands.forget(id);
  return bound.provider.action === 'run' && last === undefined ? { at: 'accepted' } : { at: 'accepted', interrupted };
}

/**
 * Returns the phase of an action whose command had started. Returns undefined if its guard should decide or it can be
 * rerun.
 */
function afterCommand(bound: BoundResource, last: Settled, change: Change): Phase | undefined {
  switch (last.is) {
    case 'ended': {
      const { exitCode, signal } = last.completed;
      if (exitCode === 0) return isVerifiable(bound) ? { at: 'verifying', change } : changed(change);
      const how = signal === null ? `exited with code ${exitCode}` : `was killed by ${signal}`;
      const lastLines = last.completed.stderr.split('\n').filter((line) => line !== '');
      return failed(bound, change, new ResourceError('command_failed', `${idOf(bound)} ${how}`, { lastLines }));
    }
    case 'lost':
      if (isVerifiable(bound) || bound.provider.repeatable?.(bound.params)) return undefined;
      return failed(
        bound,
        change,
        new ResourceError('interrupted', `${idOf(bound)} was interrupted, outcome unknown`, {
          hint: 'check the host; add a guard (`unless` or `creates`) so that the command can resume automatically',
        }),
      );
  }
}

const crashLoopError = (bound: BoundResource, { times, how }: CrashRecord): ResourceError =>
  new ResourceError(
    'agent_died',
    `giving up on ${idOf(bound)}: the agent crashed ${times} times while applying it (${how})`,
    {
      hint: 'run `journalctl -u rolecall-agent` on the host to find out why; a common cause is a very large file',
    },
  );

const failed = (bound: BoundResource, change: Change, error: ResourceError): Phase => ({
  at: 'failed',
  change,
  fault: faultOf(error, bound.hide),
});
