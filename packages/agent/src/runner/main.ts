// The runner as a program of its own. The agent's bundle holds its text, and `install-runner.ts` writes that to the host.
import { messageOf } from '../error.ts';
import { runStep } from './run-step.ts';

runStep(process.argv[2] ?? '').catch((thrown: unknown) => {
  process.stderr.write(`${messageOf(thrown)}\n`);
  process.exitCode = 1;
});
