import type { RunId } from '@rolecall/protocol';
import { checkRun, type Limited } from '../../auth/operators/visibility.ts';
import { shellOf } from '../../store/commands/shells.ts';

/** Requires access to all hosts of the run. */
export const onRun = async <I extends { readonly run: RunId }, A>(
  input: I,
  next: (input: I) => A,
  caller: Limited,
): Promise<Awaited<A>> => {
  await checkRun(caller, input.run);
  return await next(input);
};

/** Requires access to all hosts of the plan. */
export const onPlan = async <I extends { readonly plan: RunId }, A>(
  input: I,
  next: (input: I) => A,
  caller: Limited,
): Promise<Awaited<A>> => {
  await checkRun(caller, input.plan);
  return await next(input);
};

/** Requires access to the shell's host. */
export const onShell = async <I extends { readonly id: string }, A>(
  input: I,
  next: (input: I) => A,
  caller: Limited,
): Promise<Awaited<A>> => {
  const shell = await shellOf(caller.database, input.id);
  if (shell !== undefined) caller.reach.check([shell.host]);
  return await next(input);
};
