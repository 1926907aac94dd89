import { setTimeout as pause } from 'node:timers/promises';
import type { Outcome } from './operator.ts';
import type { Stage } from './procedures.ts';
import type { Schedule } from './schedule.ts';

const JITTER_MS = 1_500;
const POLL_MS = 200;
/** A line of progress for a resource or an instance that is done. */
const DONE = / \| .*\b(changed|removed|ok)$/;

/**
 * Runs a command, and the fault in its middle. The moment is counted in finished steps rather than in seconds, so it
 * does not depend on the machine's speed.
 */
export async function runWithFault(
  { operator, cluster }: Stage,
  words: readonly string[],
  { moment, scenario }: Schedule,
  fault: (when: string) => Promise<void>,
): Promise<Outcome> {
  const preview = await operator.preview(words);
  if (words[0] === 'apply' && !/"action": ?"/.test(preview)) throw new Error('the apply has nothing to change');
  const steps = preview.match(/"(action|instance)": ?"/g)?.length ?? 0;
  // Nothing runs after the last step, and a step that is only planned prints no line.
  const target = Math.floor(moment * steps * 0.8);
  let done = 0;
  let last: string | undefined;
  let outcome: Promise<Outcome> | undefined;
  const onStderr = (chunk: Buffer): void => {
    const lines = chunk.toString().split('\n');
    done += lines.filter((line) => DONE.test(line)).length;
    last = lines.findLast((line) => line.includes(' | ')) ?? last;
  };
  const running = operator.run([...words, '--verbose'], { onStderr });
  const ended = (): void => {
    outcome = running;
  };
  running.then(ended, ended);
  const isDue = async (): Promise<boolean> =>
    scenario === undefined ? last !== undefined && done >= target : scenario.isDue(cluster).catch(() => false);
  while (outcome === undefined && !(await isDue())) await pause(POLL_MS);
  if (outcome !== undefined && scenario !== undefined) {
    throw new Error(`the command ended before the scenario was due:\n${(await outcome).output}`);
  }
  await pause(((moment * 13) % 1) * JITTER_MS);
  const when = outcome === undefined ? `after "${last}"` : 'after the command had ended';
  const [result] = await Promise.all([running, fault(when)]);
  return result;
}
