import type { HostName, Json, SiteDocument } from '@rolecall/protocol';
import type { Database } from '../store/core/database.ts';
import { withImpliedUnknowns } from '../store/fact-values/implied-unknowns.ts';
import { cveIn, packageIn, plainPaths } from '../store/fact-values/paths.ts';
import type { Plain } from '../store/fact-values/values-at.ts';
import { valuesAt, wholeAt } from '../store/fact-values/values-at.ts';
import { labelsFromSites, rolesOfHosts } from '../store/hosts/host-roles.ts';
import { listHosts, type StoredHost } from '../store/hosts/hosts.ts';
import { candidates } from './candidates.ts';
import { checkLists } from './check-lists.ts';
import { checkPaths } from './check-paths.ts';
import { evaluate } from './evaluate.ts';
import type { Expression } from './expression.ts';
import { FactColumns, NOT_REPORTED, type Version } from './fact-columns.ts';
import { hostPattern } from './host-pattern.ts';
import { parseQuery } from './parse.ts';
import { pathNodesIn } from './path-nodes.ts';
import type { Reach } from './reach.ts';
import { type Labelled, refuseUnmatched } from './refuse-unmatched.ts';
import { withTypes } from './typed.ts';

/** The queryable data of one host. The accessors throw unless the fact was loaded with `loadPaths`. */
export interface HostView {
  readonly host: StoredHost;
  /** Enrollment labels, overridden by site labels. */
  readonly labels: Readonly<Record<string, string>>;
  readonly roles: readonly string[];
  readonly linked: boolean;
  /** Shared by views that were created together. Omitted if the host was never enrolled. */
  readonly columns?: FactColumns;
  /** Looks up a scalar in the index. Returns undefined if it is not indexed. */
  readonly plain: (path: string) => Plain | undefined;
  /**
   * Returns a package's version, undefined if it is not installed, or `unknown` if the host never reported packages.
   */
  readonly version: (name: string) => Version;
  /** Returns a document containing this fact group. A group that was never reported is `unknown`. */
  readonly said: (group: string) => Json;
}

export type IsLinked = (host: HostName) => boolean;

/** Returns views of the given hosts, or of every host ever enrolled, sorted by name. */
export async function viewHosts(
  database: Database,
  isLinked: IsLinked,
  only?: readonly string[],
): Promise<readonly HostView[]> {
  const [roles, labels] = [rolesOfHosts(database, only), labelsFromSites(database, only)];
  const hosts = listHosts(database, only);
  const columns = new FactColumns(database);
  return hosts.map((host) => ({
    host,
    labels: { ...host.labels, ...labels.get(host.name) },
    roles: roles.get(host.name) ?? [],
    linked: isLinked(host.name),
    columns,
    plain: (path) => columns.plain(host.name, path),
    version: (name) => columns.version(host.name, name),
    said: (group) => columns.group(host.name, group),
  }));
}

/** Loads the facts at these paths, so that they can be read from the views. */
export async function loadPaths(views: readonly HostView[], paths: readonly string[]): Promise<void> {
  for (const [columns, sharing] of Map.groupBy(views, (view) => view.columns)) {
    const hosts = sharing.map(({ host }) => host.name);
    for (const path of new Set(paths)) await columns?.load(hosts, path);
  }
}

/** Returns the paths that must be loaded to evaluate an expression. The order of versions depends on `os.id`. */
export const pathsIn = (expression: Expression): readonly string[] => [
  ...pathNodesIn(expression).map(({ path }) => path),
  ...(comparesVersions(expression) ? ['os.id'] : []),
];

function comparesVersions(expression: Expression): boolean {
  if (expression.is === 'compare') return expression.value.type === 'version';
  if (expression.is === 'in') return expression.values.some(({ type }) => type === 'version');
  if ('parts' in expression) return expression.parts.some(comparesVersions);
  return 'part' in expression && expression.part != null && comparesVersions(expression.part);
}

/** @throws QueryError for an invalid query, an unknown fact, or a value that does not suit its fact */
export const checkedQuery = (query: string): Expression => withTypes(query, untypedQuery(query));

/** Parses a query and checks its paths, but not its values. */
export function untypedQuery(query: string): Expression {
  try {
    const expression = parseQuery(query);
    checkPaths(query, expression);
    checkLists(query, expression);
    return expression;
  } catch (error) {
    const pattern = hostPattern(query);
    if (pattern === undefined) throw error;
    return pattern;
  }
}

/** Like `checkedQuery`, but also rejects names and labels that match no host (`no_host`). */
export function fittingQuery(database: Database, query: string, site: Labelling = NO_SITE, reach?: Reach): Expression {
  const expression = checkedQuery(query);
  refuseUnmatched(expression, () => labelledHosts(database, site).filter(({ name }) => reach?.has(name) ?? true));
  return expression;
}

/**
 * Returns the hosts that match a query, sorted by name. Ignores revoked hosts and hosts outside `reach`.
 * @throws QueryError, or ControllerError `no_host` if a name or label matches no host
 */
export async function selectHosts(
  database: Database,
  isLinked: IsLinked,
  query: string,
  site: Labelling = NO_SITE,
  reach?: Reach,
): Promise<readonly HostView[]> {
  const expression = fittingQuery(database, query, site, reach);
  const views = await viewsAmong(database, isLinked, await candidates(database, expression), site, reach);
  await loadPaths(views, pathsIn(expression));
  return views.filter((view) => evaluate(expression, (path) => documentFor(view, path)) === true);
}

/** Returns the enrolled hosts among `possible`, plus the site's hosts that were never enrolled. */
async function viewsAmong(
  database: Database,
  isLinked: IsLinked,
  possible: ReadonlySet<string> | undefined,
  site: Labelling,
  reach: Reach | undefined,
): Promise<readonly HostView[]> {
  const isWithin = ({ name }: { readonly name: string }): boolean => reach?.has(name) ?? true;
  const enrolled = (await viewHosts(database, isLinked, possible && [...possible]))
    .filter((view) => !view.host.revoked && isWithin(view.host))
    .map((view) => ({ ...view, labels: { ...view.labels, ...site.hosts[view.host.name]?.labels } }));
  const known = new Set<string>(listHosts(database, Object.keys(site.hosts)).map(({ name }) => name));
  const unknown = Object.entries(site.hosts)
    .filter(([name]) => !known.has(name) && isWithin({ name }))
    .map(([name, { labels }]) => neverEnrolled(name as HostName, labels));
  return [...enrolled, ...unknown];
}

/** The hosts that match a query, and the hosts for which the result is unknown. */
export interface Classified {
  readonly fitting: readonly HostView[];
  readonly unknown: readonly HostName[];
}

/** Like `selectHosts`, but also returns the hosts that have not reported a fact needed to decide. */
export async function classifyHosts(
  database: Database,
  isLinked: IsLinked,
  query: string,
  reach?: Reach,
  site: Labelling = NO_SITE,
): Promise<Classified> {
  const expression = fittingQuery(database, query, site, reach);
  const views = await viewsAmong(database, isLinked, await candidates(undefined, expression), site, reach);
  await loadPaths(views, pathsIn(expression));
  const byVerdict = Map.groupBy(views, (view) => evaluate(expression, (path) => documentFor(view, path)));
  return { fitting: byVerdict.get(true) ?? [], unknown: (byVerdict.get(undefined) ?? []).map(({ host }) => host.name) };
}

/** A site that is about to be planned. Its host labels take effect before it is applied. */
export interface Labelling {
  readonly hosts: Readonly<Record<string, Pick<SiteDocument['hosts'][HostName], 'labels'>>>;
}

const NO_SITE: Labelling = { hosts: {} };

/** Returns a view of a host that exists only in the site. */
const neverEnrolled = (name: HostName, labels: HostView['labels']): HostView => ({
  host: { name, labels, address: null, lastSeen: null, agent: null, revoked: false },
  labels,
  roles: [],
  linked: false,
  plain: () => undefined,
  version: () => NOT_REPORTED,
  said: (group) => ({ [group]: NOT_REPORTED }),
});

/** Returns the labels of every host that was ever enrolled or is in the site. */
function labelledHosts(database: Database, site: Labelling): readonly Labelled[] {
  const applied = labelsFromSites(database);
  const enrolled = new Map(listHosts(database).map(({ name, labels }) => [name as string, labels]));
  return [...new Set([...enrolled.keys(), ...Object.keys(site.hosts)])].map((name) => ({
    name,
    labels: { ...enrolled.get(name), ...applied.get(name), ...site.hosts[name]?.labels },
  }));
}

/** Returns a document that contains `path`. The whole group is used only if the index has no value. */
export function documentFor(view: HostView, path: string): Json {
  const { host, labels, roles, linked } = view;
  const [first = ''] = path.split('.');
  switch (first) {
    case 'host':
      return { host: host.name };
    case 'role':
      return { role: roles };
    case 'address':
      return { address: host.address };
    case 'linked':
      return { linked };
    case 'label':
      // Label names may contain dots.
      return nested(path, labels[path.slice('label.'.length)]);
    case 'cve': {
      const exposure = view.columns?.exposure(host.name, cveIn(path) ?? '') ?? NOT_REPORTED;
      return 'unknown' in exposure ? { cve: exposure } : nested(path, exposure[0]?.state);
    }
    case 'package': {
      const version = view.version(packageIn(path) ?? '');
      return typeof version === 'object' ? { package: version } : nested(path, version);
    }
    default: {
      const plain = plainPaths.has(path) ? view.plain(path) : undefined;
      if (plain !== undefined) return nested(path, plain);
      return withImpliedUnknowns(view.said(first), first);
    }
  }
}

export const nested = (path: string, value: Plain | undefined): Json =>
  value === undefined ? {} : path.split('.').reduceRight<Json>((inner, name) => ({ [name]: inner }), value);

/** Returns the full value at a path, which may be a list or an object, or `null` if there is none. */
export const selected = (view: HostView, path: string): Json => wholeAt(documentFor(view, path), path.split('.'));

/** Whether the host failed to read some values at a path. `selected` shows those as `null`. */
export const isIncomplete = (view: HostView, path: string): boolean =>
  !valuesAt(documentFor(view, path), path.split('.')).isWhole;
