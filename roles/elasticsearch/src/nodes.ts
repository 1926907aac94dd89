import { type DiagnosticText, diagnostic, type Host, refuse } from '@rolecall/roles';
import type { Params } from './params.ts';
import { seriesOf, titleOf } from './series.ts';

type Named = Pick<Host, 'name'>;

/** The roles that Elasticsearch 6 has, each as a setting of its own. */
const BASIC_ROLES: readonly string[] = ['master', 'data', 'ingest'];

/** Whether `roles` replaces a setting. In version 6, `node.ml` remains a setting of its own. */
export const isRoleSetting = (name: string, { server }: Params): boolean =>
  /^node\.(roles|master|data|ingest|remote_cluster_client|transform)$/.test(name) ||
  (name === 'node.ml' && seriesOf(server).masterRole !== null);

/** Returns the parameters with a host's entry in `nodes` applied. */
export function paramsOn({ name }: Named, params: Params): Params {
  const { heap = params.heap, data = params.data, settings } = params.nodes[name] ?? {};
  return { ...params, data, settings: { ...params.settings, ...settings }, ...(heap === undefined ? {} : { heap }) };
}

/** Returns a node's roles, or undefined if it has all of them. */
export const rolesOf = ({ name }: Named, { nodes }: Pick<Params, 'nodes'>): readonly string[] | undefined =>
  nodes[name]?.roles;

export const isMasterEligible = (host: Named, params: Pick<Params, 'nodes'>): boolean =>
  rolesOf(host, params)?.includes('master') ?? true;

export const holdsData = (host: Named, params: Pick<Params, 'nodes'>): boolean =>
  rolesOf(host, params)?.some((role) => role.startsWith('data')) ?? true;

/** Returns the names of the master-eligible hosts. */
export const mastersOf = (hosts: readonly Named[], params: Pick<Params, 'nodes'>): readonly string[] =>
  hosts.filter((host) => isMasterEligible(host, params)).map(({ name }) => name);

export function roleSettings(host: Named, params: Params): Readonly<Record<string, unknown>> {
  const roles = rolesOf(host, params);
  if (roles === undefined) return {};
  const { masterRole } = seriesOf(params.server);
  if (masterRole === null) return Object.fromEntries(BASIC_ROLES.map((role) => [`node.${role}`, roles.includes(role)]));
  return { 'node.roles': roles.map((role) => (role === 'master' ? masterRole : role)).toSorted() };
}

function checkRoles(host: Named, params: Params): void {
  const roles = rolesOf(host, params);
  const { settings } = roles === undefined ? { settings: params.nodes[host.name]?.settings } : paramsOn(host, params);
  const setting = Object.keys(settings ?? {}).find((name) => isRoleSetting(name, params));
  if (setting !== undefined) refuse(`${host.name} has the setting ${setting}: use roles in its entry in nodes instead`);
  const series = seriesOf(params.server);
  const isKnown = (role: string): boolean =>
    BASIC_ROLES.includes(role) ||
    (series.masterRole !== null && (series.product === 'elasticsearch' || !/^(data_|transform)/.test(role)));
  const unknown = roles?.find((role) => !isKnown(role));
  if (unknown !== undefined)
    refuse(`${titleOf(series)} does not have the role ${unknown}, which ${host.name} is given`);
}

/** Rejects roles that do not add up to a working cluster. Returns warnings. */
export function checkNodes(hosts: readonly Named[], params: Params): readonly DiagnosticText[] {
  for (const host of hosts) checkRoles(host, params);
  if (mastersOf(hosts, params).length === 0) refuse('no node has the role master: give it to one node, or to three');
  if (!hosts.some((host) => holdsData(host, params))) refuse('no node has the role data: give it to at least one');
  const unused = Object.keys(params.nodes).filter((name) => !hosts.some((host) => host.name === name));
  if (unused.length === 0) return [];
  const message = `nodes has entries for hosts that are not in the cluster: ${unused.join(', ')}`;
  return [diagnostic('setting_not_in_effect', message, 'correct their names, or remove them')];
}
