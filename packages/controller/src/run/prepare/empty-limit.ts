import type { Input } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { PlanDeps, Prepared } from '../../plan/index.ts';
import { evaluate } from '../../query/evaluate.ts';
import { pathNodesIn } from '../../query/path-nodes.ts';
import { checkedQuery, documentFor, type HostView, viewHosts } from '../../query/select.ts';

/** Maximum number of hosts listed in the hint. */
const MAX_LISTED = 10;

/**
 * Rejects a limit that matches no host of the site, so that a typo is not reported as "nothing to do".
 * @throws ControllerError `no_host`
 */
export async function refuseEmptyLimit(
  { services }: { readonly services: Pick<PlanDeps['services'], 'selectHosts'> },
  { limit, intent }: Pick<Input<'runs.start'>, 'limit' | 'intent'>,
  {
    site,
    instances,
  }: { readonly site: Pick<Prepared['site'], 'name' | 'hosts'>; readonly instances: readonly unknown[] },
): Promise<void> {
  if (limit === null) return;
  const chosen = await services.selectHosts(limit, site);
  if (chosen.length === 0) {
    throw new ControllerError('no_host', `no enrolled hosts match "${limit}"`, {
      hint: 'list hosts with: controller hosts',
    });
  }
  if (intent.is !== 'converge' || instances.length > 0 || chosen.some((host) => Object.hasOwn(site.hosts, host)))
    return;
  const hosts = Object.keys(site.hosts);
  const hint = `its hosts are ${hosts.slice(0, MAX_LISTED).join(', ')}${hosts.length > MAX_LISTED ? ', …' : ''}`;
  throw new ControllerError('no_host', `no hosts in ${site.name} match "${limit}"`, { hint });
}

/**
 * Rejects a patch of no hosts if names, labels and roles alone exclude them all. An expression such as
 * `updates.security > 0` may rightly match nothing.
 * @throws ControllerError `no_host`
 */
export async function refuseEmptyPatch({ services }: PlanDeps, where: string): Promise<void> {
  const expression = checkedQuery(where);
  const views = await viewHosts(services.database, (host) => services.hub.isLinked(host));
  const parts = (expression.is === 'and' ? expression.parts : [expression]).filter((part) =>
    pathNodesIn(part).every(({ path }) => /^(host|role|label\..+)$/.test(path)),
  );
  const matches = (view: HostView): boolean =>
    evaluate({ is: 'and', parts }, (path) => documentFor(view, path)) !== false;
  if (views.some((view) => !view.host.revoked && matches(view))) return;
  throw new ControllerError('no_host', `no enrolled hosts match "${where}"`, {
    hint: 'list hosts with: controller hosts',
  });
}
