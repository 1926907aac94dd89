import { type EvaluatorAnswer, type HostName, secretsIn } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { PlanDeps } from '../deps.ts';
import type { Evaluator } from '../evaluator/evaluator.ts';
import { reachOfVersion, type SourceApply, withinOf } from '../history/site-version.ts';
import { withinHosts, withScopes } from './scoped.ts';
import { scopesOfVersion } from './version-scopes.ts';

/** Evaluator calls whose results are executed on a host, other than an instance's own resources and jobs. */
const RUN_ON_HOST: ReadonlySet<string> = new Set(['probe', 'clusterProbe', 'stage', 'drain', 'undrain']);

/**
 * Returns plan dependencies for evaluating an applied version on behalf of another operator, as in a patch or a
 * rollback. The version's code is confined to its own operator's scope and the hosts that already have it. Other hosts
 * are not observed, and probing them fails. The limit is part of the evaluator, so it also applies to the run's health
 * checks.
 */
export function confinedTo(unscoped: PlanDeps, version: SourceApply, having: ReadonlySet<HostName>): PlanDeps {
  const deps = withScopes(unscoped, scopesOfVersion(version));
  const reach = reachOfVersion(deps.services.database, version);
  if (reach === undefined && deps === unscoped) return deps;
  const confine = (evaluator: Evaluator): Evaluator => ({
    bundle: evaluator.bundle,
    close: () => evaluator.close(),
    async ask(call) {
      const { call: name, host } = call as { readonly call: string; readonly host?: HostName };
      if (host === undefined) return evaluator.ask(call);
      if (having.has(host) || (reach?.has(host) ?? true)) {
        const answer = await evaluator.ask(call);
        // The run sends these with its own operator's rights.
        const isSent = name === 'observe' || RUN_ON_HOST.has(name);
        if (isSent) await deps.services.scope?.checkSecrets(host, secretsIn(JSON.stringify(answer)));
        return answer;
      }
      if (name === 'observe') return {} satisfies EvaluatorAnswer<'observe'> as never;
      if (!RUN_ON_HOST.has(name)) return evaluator.ask(call);
      throw new ControllerError(
        'out_of_scope',
        `the site applied by ${version.operator} is not allowed to run code on ${host}`,
      );
    },
  });
  return { ...deps, evaluatorOf: (bundle) => confine(deps.evaluatorOf(bundle)) };
}

/** Returns plan dependencies for the preflight of an applied version, which queries every host that its site lists. */
export const withLimitsOf = (deps: PlanDeps, version: SourceApply): PlanDeps =>
  withinHosts(withScopes(deps, scopesOfVersion(version)), version.operator, withinOf(version));
