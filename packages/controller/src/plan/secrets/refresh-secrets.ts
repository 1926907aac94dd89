import type { Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { commit } from '../../store/core/commit.ts';
import { importedSecrets } from '../../store/records.ts';
import type { PlanDeps } from '../deps.ts';
import { type Part, unselectedSecrets } from '../selection/tag-filter.ts';

/** Reads a site's secrets from their external stores. An apply does not, so that it delivers the planned values. */
export async function refreshSecrets(
  deps: PlanDeps,
  request: Part & { readonly bundle: Sha256 },
  operator: string,
): Promise<void> {
  const { database, externalSecrets, scope } = deps.services;
  if (externalSecrets === undefined) return;
  const site = await deps.evaluatorOf(request.bundle).ask({ call: 'site' });
  if (site.secrets.length === 0) return;
  const imported = new Set((await importedSecrets.list(database)).map(({ name }) => name));
  const external = site.secrets
    .map(({ name }) => name)
    .filter((name) => (externalSecrets.has(name) || imported.has(name)) && (scope?.knowsSecret(name) ?? true));
  if (external.length === 0) return;
  const unused = unselectedSecrets(site, request);
  const names = external.filter((name) => !unused.has(name));
  const orphan = names.find((name) => !externalSecrets.has(name));
  if (orphan !== undefined)
    throw new ControllerError(
      'secret_store',
      `the secret ${orphan} comes from an external store that is not configured on this controller`,
      {
        hint: `add the store to the --integrations file, or stop using it with: controller secrets set ${orphan}`,
      },
    );
  await externalSecrets.refresh(names, operator);
  const added = names.filter((name) => !imported.has(name));
  if (added.length > 0) await commit(database, ...added.map((name) => importedSecrets.put({ name })));
}
