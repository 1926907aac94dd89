import { type DiagnosticText, diagnostic, joinDiagnostics } from '@rolecall/protocol/diagnostic';
import type { Asker, Guard, Host } from '../contract/host.ts';
import type { Observed, Provider } from '../contract/provider.ts';
import { commandFailed, runChecked } from '../host/checked.ts';
import { pendingRestarts } from '../host/pending-restarts.ts';
import { readEach } from '../host/read-each.ts';
import { runGuard } from '../host/run-guard.ts';
import type { CommandParams } from './resource.ts';
import { printedWarnings } from './warnings.ts';

export interface CommandState {
  readonly done: boolean;
}

/** A guard runs in the same context as its command: `psql` may need the user, and `npm` the directory. */
const guardContextOf = ({ user, directory, environment }: CommandParams): Asker | undefined =>
  [user, directory, environment].every((option) => option === undefined) ? undefined : { user, directory, environment };

const guardOf = (params: CommandParams): Guard | undefined =>
  params.unless && { argv: params.unless, as: guardContextOf(params) };

const isGuarded = ({ unless, creates }: CommandParams): boolean => unless !== undefined || creates !== undefined;

async function guardPasses(host: Host, params: CommandParams): Promise<boolean> {
  const { name, creates } = params;
  if (creates !== undefined && (await host.stat(creates)) !== undefined) return true;
  const guard = guardOf(params);
  if (guard === undefined) return false;
  const completed = await runGuard(host, guard);
  if (completed.timedOut) throw commandFailed(`failed to check whether ${name} is needed`, guard.argv, completed);
  return completed.exitCode === 0;
}

/** The ID under which the host tracks the command's pending runs. */
const idOf = ({ name }: CommandParams): string => `command:${name}`;

async function read(host: Host, params: CommandParams): Promise<Observed<CommandState>> {
  if (params.runOn !== undefined && (await pendingRestarts(host, idOf(params))).length === 0)
    return { is: 'present', state: { done: true } };
  return (await guardPasses(host, params)) ? { is: 'present', state: { done: true } } : { is: 'absent' };
}

/** Runs the command. Returns the warnings that it printed, and one if it left programs running. */
async function run(host: Host, params: CommandParams): Promise<readonly DiagnosticText[]> {
  const { name, argv, timeoutMs, user, directory, environment, tty } = params;
  const hint = 'Fix the error in its output, then try again. Earlier changes are kept.';
  const command = { argv, timeoutMs, user, directory, environment, tty };
  const { backgroundNotice, stdout, stderr } = await runChecked(host, `${name} failed`, command, hint);
  // If the guard still fails, the command has failed and its run stays pending.
  if (params.runOn !== undefined && (!isGuarded(params) || (await guardPasses(host, params))))
    await host.settle(idOf(params));
  return [
    ...(backgroundNotice === undefined ? [] : [diagnostic('background_programs_stopped', backgroundNotice)]),
    ...printedWarnings(`${stderr}\n${stdout}`),
  ];
}

/** A command is done if its guard passes, and always runs if it has none. With `runOn`, it only runs when triggered. */
export const commandProvider: Provider<CommandParams, CommandState> = {
  action: 'run',
  repeatable: ({ onInterrupted }) => onInterrupted === 'rerun',
  provable: (params) => params.runOn !== undefined || isGuarded(params),
  changesNothing: ({ changesNothing = false }) => changesNothing,
  // Controllers recognize the end of this message, so it must not get a hint of its own.
  warnings: ({ changesNothing, name }, state) =>
    changesNothing && state === undefined ? [diagnostic('runs_on_every_apply', `${name} runs on every apply`)] : [],
  listensTo: ({ runOn = [] }: CommandParams) => runOn.map((because) => ({ action: 'run', because })),
  guardOf,
  want: () => ({ done: true }),
  read: (host, resources) => readEach(resources, (params) => read(host, params)),
  async write(host, changes) {
    const warnings: DiagnosticText[] = [];
    for (const { params } of changes) warnings.push(...(await run(host, params)));
    return joinDiagnostics(warnings) || undefined;
  },
  /** A command's effects can't be undone. */
  async remove() {},
};
