import type { RunView } from '@rolecall/protocol/run-view';
import type { Context } from '../context.ts';

/** Records the codes of a run's errors, so that the command ends with links to the manual. */
export function recordErrorCodes({ instances, finished }: RunView, { errorCodes }: Context): void {
  const results = [...instances.values()].flatMap((instance) => [instance.planned, ...instance.done, instance]);
  for (const result of [...results, finished]) if (result?.fault != null) errorCodes?.add(result.fault.code);
}
