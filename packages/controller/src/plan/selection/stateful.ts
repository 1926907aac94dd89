import type { RoleDocument, SiteDocument, UseName } from '@rolecall/protocol';

export const storesData = (role: RoleDocument): boolean =>
  role.storesData === true ||
  (role.recipes ?? []).filter((name) => name !== 'runbook').length + (role.identity ?? []).length > 0;

/** Whether only an operator may add or remove the members of a use. That includes a use that the site does not have. */
export function isStateful(site: SiteDocument, use: UseName): boolean {
  const name = site.uses.find((other) => other.use === use)?.role;
  const role = site.roles.find((other) => other.name === name);
  if (role === undefined) return true;
  return storesData(role) || role.cluster.together || role.has.includes('clusterProbe') || role.has.includes('frozen');
}
