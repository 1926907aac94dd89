import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Host } from '@rolecall/roles';
import { ansiblePython } from '../ansible-python.ts';
import { ansibleFacts } from '../facts.ts';
import { JinjaError } from '../jinja/error.ts';
import { refuseInPlan } from '../jinja/host-filters.ts';
import { ansibleEngine } from '../jinja/index.ts';
import { templateOf } from '../jinja/parse-cache.ts';
import { type Dict, Float, isDict, isList } from '../jinja/values.ts';
import { includedTemplate, LOOKUP_NAMES, lookups } from '../lookups.ts';
import type { LookupCall } from '../outside-lookups.ts';
import { Variables } from '../variables.ts';
import { filesNamedBy } from './included-files.ts';
import { runScript } from './own-modules.ts';
import { readTask } from './read-task.ts';
import { VaultText } from './read-yaml.ts';
import { filesBelow, type RoleFolder } from './role-folder.ts';
import { entriesOf } from './usage.ts';

const RENDER = join(import.meta.dirname, 'render-templates.py');
/** Comparing more hosts rarely finds anything, because most differ only by name. */
const MAX_HOSTS = 20;

/** The result of rendering a role's templates with both engines. */
export interface ComparedTemplates {
  /** Number of templates that were identical for every host. */
  readonly same: number;
  /** Number of templates that need task context, such as a loop's `item`. */
  readonly unknown: number;
  /** The reason why each remaining template is unusable, by name. */
  readonly differing: ReadonlyMap<string, string>;
}

/** Facts of a fictitious host. The inventory's hosts may be unreachable, and variables matter more than facts here. */
export const FACTS = {
  hostname: 'host-1',
  os: { id: 'debian', name: 'Debian GNU/Linux', version: '12', codename: 'bookworm', architecture: 'x64' },
  cpu: { count: 2, sockets: 1 },
  mem: { total: 8 * 1024 ** 3, swap: 0 },
  net: {
    interfaces: [{ name: 'eth0', mac: '02:00:00:00:00:01', mtu: 1500, up: true, addresses: ['192.0.2.5/24'] }],
    address: '192.0.2.5',
    gateway: '192.0.2.1',
    nameservers: ['192.0.2.1'],
  },
} as unknown as Host['facts'];

/** Replaces secrets with a placeholder, because differing lines are printed and written to files. */
function withoutSecrets(value: unknown): unknown {
  if (value instanceof VaultText) return 'secret';
  if (value instanceof Float) return value;
  if (isList(value)) return value.map((item) => withoutSecrets(item));
  if (!isDict(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, entry]) => [name, withoutSecrets(entry)]));
}

/** Returns a role's variables for a host, limited to those defined in files. */
function variablesOf(role: RoleFolder, files: readonly string[], host: string, hostVariables: Dict): Dict {
  const vars = Object.assign({}, role.vars, ...files.map((file) => role.variables[file]));
  // Many roles default `name` to `__name`, which is defined in an OS-specific file.
  const osDefaults = Object.entries(vars).filter(([name]) => name.startsWith('__'));
  const all = {
    ansible_managed: 'Ansible managed',
    ...Object.fromEntries(osDefaults.map(([name, value]) => [name.slice(2), value])),
    ...role.defaults,
    ...ansibleFacts({ name: host, facts: FACTS }),
    inventory_hostname: host,
    role_path: role.folder,
    ...hostVariables,
    ...vars,
  };
  return withoutSecrets(all) as Dict;
}

/** Converts a value to a JSON-safe form. */
function toJsonSafe(value: unknown): unknown {
  if (value instanceof Float) return { $float: value.value };
  if (isList(value)) return value.map(toJsonSafe);
  return isDict(value)
    ? Object.fromEntries(Object.entries(value).map(([name, entry]) => [name, toJsonSafe(entry)]))
    : value;
}

const isText = (path: string): boolean =>
  !readFileSync(path).includes(0) && !readFileSync(path, 'utf8').includes('\ufffd');

/** Renders each template for each host with Ansible. Returns undefined if Ansible isn't installed. */
function renderWithAnsible(
  folder: string,
  names: readonly string[],
  hosts: readonly Dict[],
): readonly (readonly (string | null)[])[] | undefined {
  const python = ansiblePython();
  if (python === undefined) return undefined;
  return runScript(python, RENDER, { folder, names, hosts: hosts.map(toJsonSafe), lookups: LOOKUP_NAMES });
}

/** Returns true for a lookup whose result only the plan has, so that its template cannot be compared. */
type IsRecorded = (call: LookupCall) => boolean;

function renderWithOurEngine(role: RoleFolder, name: string, given: Dict, isRecorded: IsRecorded): string | JinjaError {
  const file = (path: string) => readFileSync(join(role.folder, path), 'utf8');
  const files = (folder: string) => filesBelow(join(role.folder, folder)).map((entry) => `${folder}/${entry}`);
  const load = (included: string) => {
    const path = includedTemplate(included, files('templates'));
    return existsSync(join(role.folder, path)) ? templateOf(file(path)) : undefined;
  };
  const outside = (call: LookupCall) => (isRecorded(call) ? refuseInPlan(call.name) : undefined);
  const found = { outside, variables: () => variables, role: () => ({ variables: role.variables, file, files }) };
  const variables: Variables = new Variables(ansibleEngine(load, lookups(found)));
  variables.add(given, 'inventory');
  try {
    return variables.render(file(`templates/${name}`));
  } catch (error) {
    if (error instanceof JinjaError) return error;
    throw error;
  }
}

function difference(expected: string, actual: string | JinjaError): string | undefined {
  if (actual instanceof JinjaError) return actual.message;
  if (actual === expected) return undefined;
  const [theirs, ours] = [expected.split('\n'), actual.split('\n')];
  const line = theirs.findIndex((text, i) => text !== ours[i]);
  const at = line === -1 ? theirs.length : line;
  return `line ${at + 1} would be ${JSON.stringify(ours[at] ?? '')}, but Ansible writes ${JSON.stringify(theirs[at] ?? '')}`;
}

/**
 * Renders a role's templates for the given hosts with both the user's Ansible and our engine, and compares the output.
 * With `hasOwnFilters`, the user writes the filters that we lack, so templates that need them cannot be compared yet.
 */
export function compareTemplates(
  role: RoleFolder,
  hosts: Readonly<Record<string, Dict>>,
  hasOwnFilters = false,
  isRecorded: IsRecorded = () => false,
): ComparedTemplates {
  const folder = join(role.folder, 'templates');
  const names = filesBelow(folder).filter((name) => isText(join(folder, name)));
  const files = entriesOf(role)
    .filter((entry) => readTask(entry)?.module === 'include_vars')
    .flatMap((entry) => filesNamedBy(entry, Object.keys(role.variables)));
  const given = Object.entries(hosts).slice(0, MAX_HOSTS);
  const variables = (given.length === 0 ? [['host-1', {}] as const] : given).map(([host, hostVariables]) =>
    variablesOf(role, files, host, hostVariables),
  );
  const rendered = names.length === 0 ? [] : renderWithAnsible(folder, names, variables);
  const differing = new Map<string, string>();
  let same = 0;
  for (const [i, name] of names.entries()) {
    const results = variables.flatMap((hostVars, host) => {
      const [text, actual] = [rendered?.[i]?.[host], renderWithOurEngine(role, name, hostVars, isRecorded)];
      if (hasOwnFilters && actual instanceof JinjaError && /^(unknown filter|ipaddr\()/.test(actual.message)) return [];
      if (hasOwnFilters && actual instanceof JinjaError && actual.code === 'on_host') return [];
      if (typeof text === 'string') return [difference(text, actual)];
      // A custom filter is missing regardless of the task context.
      return actual instanceof JinjaError && actual.code === 'unsupported' ? [actual.message] : [];
    });
    const why = results.find((reason) => reason !== undefined);
    if (why !== undefined) differing.set(name, why);
    else if (results.length > 0) same++;
  }
  return { same, unknown: names.length - same - differing.size, differing };
}
