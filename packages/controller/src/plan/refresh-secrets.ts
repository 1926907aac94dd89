import type { Sha256 } from '@rolecall/protocol';
import type { PlanDeps } from './deps.ts';
import { type Part, unselectedSecrets } from './tag-filter.ts';

/** Reads a site's secrets from their external stores. An apply does not, so that it delivers the planned values. */
export async function refreshSecrets(
  deps: PlanDeps,
  request: Part & { readonly bundle: Sha256 },
  operator: string,
): Promise<void> {
  const { externalSecrets, scope } = deps.services;
  if (externalSecrets === undefined) return;
  const site = await deps.evaluatorOf(request.bundle).ask({ call: 'site' });
  const names = site.secrets
    .map(({ name }) => name)
    .filter((name) => externalSecrets.has(name) && (scope?.knowsSecret(name) ?? true));
  if (names.length === 0) return;
  const unused = unselectedSecrets(site, request);
  await externalSecrets.refresh(
    names.filter((name) => !unused.has(name)),
    operator,
  );
}
