import { mkdirSync, unlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { codeOf } from '../../error.ts';
import type { User } from '../accounts.ts';
import type { OperatorCommand } from '../contract.ts';
import { explainFileError } from '../files/failure.ts';
import { REQUEST, type StepRequest } from '../runner/request.ts';
import { environmentFor, interactiveEnvironment } from './environment.ts';
import type { CommandPaths } from './paths.ts';

/** Builds the runner's request for a command. */
export const requestFor = (
  command: OperatorCommand,
  user: User,
  hide: readonly string[],
  spool: string,
): StepRequest => ({
  argv: command.argv,
  next: command.next,
  as: user.uid === 0 ? undefined : { uid: user.uid, gid: user.gid },
  directory: command.directory ?? (command.interactive === undefined ? '/' : user.home),
  environment:
    command.interactive === undefined ? environmentFor(user, command.environment) : interactiveEnvironment(user),
  input: command.input,
  timeoutMs: command.timeoutMs,
  tty: command.tty ?? false,
  interactive: command.interactive,
  uninterruptible: command.uninterruptible ?? false,
  hide,
  spool,
  streamed: command.streamed,
});

/** Writes a request to a memory-backed directory that only root can read. */
export function writeRunnerRequest(request: StepRequest, places: CommandPaths): void {
  try {
    mkdirSync(places.memory, { recursive: true, mode: 0o700 });
    writeFileSync(join(places.memory, REQUEST), JSON.stringify(request), { flag: 'wx', mode: 0o600 });
  } catch (thrown) {
    throw explainFileError(thrown, 'writing the command request to', places.memory, join(places.memory, '..'));
  }
}

/** Withdraws a request. Returns true if no runner had taken it, in which case the command never ran and never will. */
export function withdrawRequest(places: CommandPaths): boolean {
  try {
    unlinkSync(join(places.memory, REQUEST));
    return true;
  } catch (thrown) {
    if (codeOf(thrown) === 'ENOENT') return false;
    throw thrown;
  }
}
