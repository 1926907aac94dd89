import type { EvaluatorCall, HostName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Evaluator } from '../evaluator/evaluator.ts';

/**
 * A role cannot tell a member outside the operator's scope from one that is down. Its diagnosis of the cluster, and
 * advice such as restoring a backup, would then be false, so this evaluator reports the missing access instead.
 */
export function withScopeErrors(
  evaluator: Evaluator,
  operator: string,
  inScope: (host: HostName) => boolean,
): Evaluator {
  const explain = (call: EvaluatorCall, cause: unknown): unknown => {
    if (call.call !== 'decide' && call.call !== 'order' && call.call !== 'recipe') return cause;
    const hidden = call.peers.map(({ name }) => name).filter((host) => !inScope(host));
    if (hidden.length === 0 || !(cause instanceof ControllerError)) return cause;
    return new ControllerError(
      'not_allowed',
      `cannot determine the state of ${call.use}: ${operator} has no access to ${hidden.length} of its hosts`,
      { hint: `use a token that covers every host of ${call.use}`, cause },
    );
  };
  return {
    bundle: evaluator.bundle,
    ask: (call) => evaluator.ask(call).catch((cause: unknown) => Promise.reject(explain(call, cause))),
    close: () => evaluator.close(),
  };
}
