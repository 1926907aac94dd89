import type { HostName, RunScope } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { reachOf } from '../../auth/operators/reach.ts';
import { Rights } from '../../auth/operators/rights.ts';
import type { Hub, SecretSealer } from '../../contract/hub.ts';
import type { Services } from '../../contract/services.ts';
import type { SiteScope } from '../../contract/site-scope.ts';
import { candidatesFor } from '../../query/names-only.ts';
import type { Reach } from '../../query/reach.ts';
import type { PlanDeps } from '../deps.ts';
import { OperatorScope } from './operator-scope.ts';
import { withScopeErrors } from './out-of-scope.ts';

/** Returns planning dependencies that give a site's code only what all of `scopes` allow. */
export function withScopes(deps: PlanDeps, scopes: readonly RunScope[] = []): PlanDeps {
  if (scopes.length === 0) return deps;
  const { services } = deps;
  const operators = scopes.map(({ operator, grants }) => new Rights(services.database, operator, grants));
  const scope = new OperatorScope(services, operators);
  const selectHosts = operators.reduce(selectingFor, services.selectHosts);
  const scoped = {
    ...deps,
    services: { ...services, scope, selectHosts, secrets: secretsIn(scope, services.secrets) },
  };
  return scopes.reduce<PlanDeps>((inner, { operator, within }) => withinHosts(inner, operator, within), scoped);
}

/**
 * Makes hosts outside `within` appear offline, because a site can send its hosts queries that run as root. Without
 * `within`, all hosts are reachable.
 */
export function withinHosts(deps: PlanDeps, operator: string, within: readonly string[] | undefined): PlanDeps {
  if (within === undefined) return deps;
  const { services } = deps;
  const grants = within.map((where) => ({ access: 'operate' as const, where }));
  const reach = reachOf(services.database, operator, 'runs.start', grants);
  if (reach === undefined) return deps;
  return {
    ...deps,
    services: { ...services, hub: hubWithin(services.hub, reach) },
    evaluatorOf: (bundle) => withScopeErrors(deps.evaluatorOf(bundle), operator, (host) => reach.has(host)),
  };
}

function hubWithin(hub: Hub, reach: Reach): Hub {
  const refuse = (host: HostName) =>
    Promise.reject(new ControllerError('unreachable', `${host} is outside the operator's scope`));
  return {
    isLinked: (host) => reach.has(host) && hub.isLinked(host),
    isOutOfScope: (host) => !reach.has(host) || hub.isOutOfScope?.(host) === true,
    clonesOf: (host) => (reach.has(host) ? hub.clonesOf?.(host) : undefined),
    revisionOf: (host) => hub.revisionOf(host),
    question: (host, ...asked) => (reach.has(host) ? hub.question(host, ...asked) : refuse(host)),
    plan: (host, wanted) => (reach.has(host) ? hub.plan(host, wanted) : refuse(host)),
    send: (host, message) => reach.has(host) && hub.send(host, message),
    listen: (listener) => hub.listen(listener),
  };
}

function selectingFor(select: Services['selectHosts'], rights: Rights): Services['selectHosts'] {
  return async (query, site, reach) => {
    const candidates = candidatesFor(query, rights.visible);
    return (await select(query, site, reach ?? candidates)).filter((host) => candidates?.has(host) ?? true);
  };
}

/** Queries carry secrets too, so the check on catalogs is not enough. */
const secretsIn = (scope: SiteScope, secrets: SecretSealer): SecretSealer => ({
  versions: (names) => secrets.versions(names),
  look: (name, at) => secrets.look(name, at),
  set: (name, value) => secrets.set(name, value),
  ensureGenerated: (wanted) => secrets.ensureGenerated(wanted),
  sealVersions: async (host, versions) => {
    await scope.checkSecrets(
      host,
      versions.map(({ name }) => name),
    );
    return secrets.sealVersions(host, versions);
  },
  sealFor: async (host, names) => {
    await scope.checkSecrets(host, names);
    return secrets.sealFor(host, names);
  },
});
