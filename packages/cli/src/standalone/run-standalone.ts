import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Context } from '../context.ts';
import { EXIT } from '../exit.ts';
import { pasteable } from '../hints/pasteable.ts';
import { openClient } from '../open.ts';
import { report } from '../warn.ts';
import { Agents } from './agents.ts';
import { chosenFolder, startStandalone } from './controller.ts';
import { awaitInterrupted, cancelInterrupted, interruptedRuns } from './interrupted-runs.ts';
import { hostsOf, hostsOfRun, machinesOf } from './machines.ts';
import type { StandaloneCommand, StandaloneOptions } from './request.ts';
import { unfinishedWorkWarnings } from './unfinished-work.ts';

/** Runs a command with a temporary controller and temporary agents, and returns its exit code. */
export async function runStandalone(
  outer: Context,
  options: StandaloneOptions,
  { subject, applies, action }: StandaloneCommand,
): Promise<number> {
  await using opened = new AsyncDisposableStack();
  const isThrowaway = options.image === true && chosenFolder(outer) === undefined;
  const throwaway = isThrowaway ? mkdtempSync(join(tmpdir(), 'rolecall-image-')) : undefined;
  if (throwaway !== undefined) opened.defer(() => rmSync(throwaway, { recursive: true, force: true }));
  const controller = opened.use(await startStandalone(outer, throwaway));
  const context = { ...outer, options: { ...outer.options, ...controller.options } };
  const client = openClient(context);
  const interrupted = await interruptedRuns(client, applies);
  const named = await hostsOf(controller, client, context, subject);
  if (named === undefined) return EXIT.refused;
  const waiting = await Promise.all(interrupted.map((run) => hostsOfRun(controller, client, run)));
  const machines = await machinesOf(context, options, [...new Set([...named, ...waiting.flat()])]);
  const names: readonly string[] = machines.map(({ name }) => name);
  const unknown = options.replace?.find((host) => !names.includes(host));
  if (unknown !== undefined) throw new ControllerError('usage', `--replace: this command has no host named ${unknown}`);
  for (const run of interrupted) await cancelInterrupted(client, context, run);
  if (!applies) report(context, await unfinishedWorkWarnings(client, names));
  const mode = options.image ? 'image' : applies ? 'keep' : 'visit';
  const agents = opened.use(new Agents(context, { controller, client, mode, replace: options.replace ?? [] }));
  const problems = await agents.start(machines);
  if (agents.count === 0 && problems !== EXIT.success) return problems;
  for (const run of interrupted) if (!(await awaitInterrupted(client, context, run))) return EXIT.interrupted;
  const code = await action(context);
  await agents.stop();
  if (!isThrowaway)
    context.stderr.write(
      `The state is in ${context.options.data}. ${pasteable('To list its runs: controller --standalone runs')}\n`,
    );
  if (code === EXIT.refused || code === EXIT.interrupted) return code;
  // With --limit, the run itself reports the hosts that matter.
  return code | agents.cleanupCode | (options.limit === undefined || 'hosts' in subject ? problems : EXIT.success);
}
