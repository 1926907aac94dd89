import { isDeepStrictEqual } from 'node:util';
import type { Dict } from '../jinja/values.ts';
import { Code } from './code.ts';
import { type Comments, commentsByKey } from './comments.ts';
import { SourceCode, writeData } from './expression.ts';
import type { LoadedProject } from './load-project.ts';
import { commentsIn } from './read-yaml.ts';
import { PLAY_SECRETS, type Secrets } from './secrets.ts';
import { settingVariables } from './settings.ts';

/** Hosts enroll under the lowercased first label of their name. If two would collide, they keep their full names. */
export function hostNames(hosts: readonly string[]): ReadonlyMap<string, string> {
  const short = (host: string) =>
    (/^[\d.:]+$/.test(host) ? host : (host.split('.')[0] ?? host)).toLowerCase().replace(/[^a-z0-9-]+/g, '-');
  const full = (host: string) => host.toLowerCase().replace(/[^a-z0-9-]+/g, '-');
  const byShortName = Map.groupBy(hosts, short);
  return new Map(hosts.map((host) => [host, byShortName.get(short(host))?.length === 1 ? short(host) : full(host)]));
}

/** Like `hostNames`, but enrolled hosts keep their names. */
export function siteHostNames({ hosts, enrolledNames = new Map() }: LoadedProject): ReadonlyMap<string, string> {
  const taken = new Set(enrolledNames.values());
  return new Map(
    [...hostNames(hosts.map(({ name }) => name))].map(([name, own]) => [
      name,
      enrolledNames.get(name) ?? (taken.has(own) ? `${own}-not-enrolled` : own),
    ]),
  );
}

/** Matches the connection settings that may hold credentials. Others stay, since tasks read `ansible_ssh_port` and the like. */
const CONNECTION = /^ansible_(connection|(\w+_)?(pass|password|passphrase|private_key)|(ssh|scp|sftp)_\w*args)$/;

const withoutConnection = (values: Dict): Dict =>
  Object.fromEntries(Object.entries(values).filter(([name]) => !CONNECTION.test(name)));

const nonEmpty = (entries: readonly (readonly [string, Dict])[]): Dict =>
  Object.fromEntries(entries.filter(([, values]) => Object.keys(values).length > 0));

/** Returns the parameters of every play. A host only gets the variables that its groups would get wrong. */
function parametersOf(
  project: LoadedProject,
  secrets: Secrets,
  names: ReadonlyMap<string, string>,
  groupsOf: GroupsOf,
): Dict {
  const prepare = (values: Dict): Dict => secrets.inInventory(withoutConnection(values));
  const all = project.groups.find(({ name }) => name === 'all')?.vars ?? {};
  const groupVars = Object.fromEntries(
    project.groups.filter(({ name }) => name !== 'all').map(({ name, vars }) => [name, vars]),
  );
  const rank = new Map(Object.keys(groupVars).map((group, i) => [group, i]));
  const hosts = project.hosts.map(({ name, vars }) => {
    const groups = groupsOf(name).toSorted((a, b) => (rank.get(a) ?? 0) - (rank.get(b) ?? 0));
    const inherited: Dict = Object.assign({}, all, ...groups.map((group) => groupVars[group]));
    const own = Object.entries(vars).filter(([variable, value]) => !isDeepStrictEqual(inherited[variable], value));
    return [names.get(name) ?? name, Object.fromEntries(own)] as const;
  });
  const playSecrets = nonEmpty([[PLAY_SECRETS, secrets.ofPlays]]);
  return {
    vars: { ...settingVariables(project), ...prepare(all), ...playSecrets },
    ...nonEmpty([
      ['groupVars', nonEmpty(Object.entries(groupVars).map(([group, vars]) => [group, prepare(vars)]))],
      ['hosts', nonEmpty(hosts.map(([host, vars]) => [host, prepare(vars)]))],
      [
        'names',
        Object.fromEntries([...names].filter(([name, ours]) => name !== ours).map(([name, ours]) => [ours, name])),
      ],
      ['play', prepare(project.extra)],
    ]),
  };
}

/** Returns the comments of group_vars and host_vars, in the shape of `parametersOf`. */
function commentsOnParameters({ files, groups }: LoadedProject, names: ReadonlyMap<string, string>): Comments {
  const byOwner = Map.groupBy(files, (path) => /\/((?:group|host)_vars\/[^/]+?)(\.ya?ml$|\/|$)/.exec(path)?.[1]);
  const of = (owner: string) => commentsIn(byOwner.get(owner) ?? []);
  return commentsByKey([
    ['vars', of('group_vars/all')],
    ['groupVars', commentsByKey(groups.map(({ name }) => [name, of(`group_vars/${name}`)]))],
    ['hosts', commentsByKey([...names].map(([name, ours]) => [ours, of(`host_vars/${name}`)]))],
  ]);
}

type GroupsOf = (host: string) => readonly string[];

/** Generates a TypeScript inventory: hosts with their groups as labels, and variables by group and by host. */
export function writeInventory(project: LoadedProject, secrets: Secrets, names: ReadonlyMap<string, string>): string {
  const memberships = project.groups.flatMap(({ name, hosts }) => hosts.map((host) => ({ host, name })));
  const byHost = Map.groupBy(memberships, ({ host }) => host);
  const groupsOf: GroupsOf = (host) =>
    (byHost.get(host) ?? []).map(({ name }) => name).filter((name) => name !== 'all');
  const hosts = project.hosts.map(({ name, vars: { ansible_host: address } }) => {
    const labels = groupsOf(name).flatMap((group) =>
      group === 'ungrouped' ? [] : [[group.replaceAll('_', '-'), 'yes']],
    );
    const hasAddress = typeof address === 'string' && !address.includes('{{');
    return [names.get(name), { labels: Object.fromEntries(labels), ...(hasAddress && { address }) }];
  });
  const groups = project.groups.map(({ name, hosts: members }) => [
    name,
    members.map((host) => names.get(host) ?? host),
  ]);
  const parameters = parametersOf(project, secrets, names, groupsOf);
  const usesSecrets = secrets.found.length > 0;
  const code = new Code();
  if (usesSecrets) code.lines("import type { SiteContext } from '@rolecall/roles';");
  code.gap();
  code.line('/** Every host, with its groups as labels. */');
  writeData(code, 'export const hosts = ', Object.fromEntries(hosts), ';');
  code.gap();
  code.line('/** Hosts by group, in the order of the inventory. */');
  writeData(code, 'export const groups = ', Object.fromEntries(groups), ';');
  code.gap();
  code.line('/** Variables for all hosts, by group (a later group wins) and by host. `play` holds extra variables. */');
  code.block(`export function variables(${usesSecrets ? "secret: SiteContext['secret']" : ''}) {`, () =>
    writeData(
      code,
      'return ',
      { groups: new SourceCode('groups'), ...parameters },
      ';',
      commentsOnParameters(project, names),
    ),
  );
  return code.text();
}
