import { join } from 'node:path';
import { writeDurably } from '../durable.ts';
import { messageOf } from '../error.ts';
import type { RunnerWords } from '../host/commands/unit.ts';
import type { Log } from '../log.ts';

/** The text of `runner/main.ts`, written into the bundle when it is built. */
const BUNDLED = process.env.ROLECALL_RUNNER_TEXT;

/**
 * Writes the runner's program into the agent's state folder, and answers how to start it. Node would spend most of a runner's start on
 * compiling the rest of the agent. Where the file cannot be written, as on a full disk, the agent's own verb `step` does the same work.
 */
export function installRunner(
  agent: readonly [node: string, bundle: string],
  folder: string,
  log: Log,
  text = BUNDLED,
): RunnerWords {
  if (text === undefined) return [...agent, 'step'];
  const file = join(folder, 'runner.cjs');
  try {
    writeDurably(file, text);
    return [agent[0], file];
  } catch (thrown) {
    log('warning', `commands start more slowly, because ${file} cannot be written: ${messageOf(thrown)}`);
    return [...agent, 'step'];
  }
}
