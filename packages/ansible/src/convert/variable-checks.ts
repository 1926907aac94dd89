import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LOOKUP_NAMES } from '../lookups.ts';
import { MISSING_FACT, MISSING_VARIABLE } from '../missing-variables.ts';
import type { Difference } from './context.ts';
import type { Impact } from './faithfulness.ts';
import { reachableFiles } from './included-files.ts';
import { readTask } from './read-task.ts';
import { filesBelow, type RoleFolder } from './role-folder.ts';
import { entriesOf } from './usage.ts';

const templatesOf = ({ folder }: RoleFolder): readonly string[] =>
  filesBelow(join(folder, 'templates')).map((name) => `templates/${name}`);

/** Returns the variables that a role's tasks set for the rest of the playbook. */
export function assignedIn(role: RoleFolder, onlyFromFiles = false): readonly string[] {
  return entriesOf(role).flatMap((entry) => {
    const { module, given = {} } = readTask(entry) ?? {};
    const loaded = given.name === undefined ? Object.values(role.variables).flatMap(Object.keys) : [String(given.name)];
    if (onlyFromFiles) return module === 'include_vars' ? loaded : [];
    return [
      ...(typeof entry.register === 'string' ? [entry.register] : []),
      ...(module === 'set_fact' ? Object.keys(given).filter((name) => name !== 'cacheable') : []),
      ...(module === 'include_vars' ? loaded : []),
    ];
  });
}

/** Returns every word in the Jinja of a role. That includes all the variables that it reads. */
export function mentionedIn(role: RoleFolder, more: unknown = null): ReadonlySet<string> {
  const entries = entriesOf(role).filter((entry) => readTask(entry)?.module !== 'debug');
  const conditions = entries.map((entry) => [entry.when, entry.failed_when, readTask(entry)?.given.that]);
  const text = [
    JSON.stringify([
      entries.map(({ name, block, always, ...rest }) => rest),
      role.defaults,
      role.vars,
      role.variables,
      more,
    ]),
    ...templatesOf(role).map((path) => readFileSync(join(role.folder, path), 'utf8')),
  ].join('\n');
  const jinja = [JSON.stringify(conditions), ...(text.match(/\{\{.*?\}\}|\{%.*?%\}/gs) ?? [])].join(' ');
  return new Set(jinja.match(/(?<!\w)[A-Za-z_]\w*/g));
}

/** Built-in variables that have another value here. Those that are missing fail the plan, unless a default hides it. */
const SPECIAL: readonly (readonly [RegExp, string, Impact?])[] = [
  [
    /\bhostvars\b/,
    '`hostvars` has facts only for the hosts of the same play, and nothing that tasks have set',
    'fails the plan',
  ],
  [
    /\b(playbook_dir|role_path)\b(?!\s*\}\}\/(templates|files|tasks|vars)\/)/,
    '`playbook_dir` and `role_path` are placeholders',
    'fails the plan',
  ],
  [/\b(playbook_dir|role_path|inventory_dir)\b(?!\s*(?:\}\}|[~+]\s*['"])\/)/, '`$1` can only be the start of a path'],
  [
    /\bansible_(?:facts\W{1,2})?env(?:['"]\])?(?:\.get\(|\.|\[)['"]?((?:SUDO|SSH|XDG|LC|DBUS)_\w+|LANG\w*|MAIL|PWD|SHELL|TERM)\b/,
    '`ansible_env` lacks the $1 of a login session',
  ],
  [MISSING_VARIABLE, '`$1` is undefined', 'fails the plan'],
  [MISSING_FACT, 'the fact `$1` is undefined', 'fails the plan'],
  [
    /\b(ansible_(local|date_time|env|mounts|devices|lsb|selinux|apparmor|python|python_version))\b/,
    'the fact `$1` may be missing or incomplete',
    'fails the plan',
  ],
  [
    /\bansible_facts(?:\.|\[['"])(local|date_time|env|mounts|devices|lsb|selinux|apparmor|python)\b/,
    'the fact `$1` may be missing or incomplete',
    'fails the plan',
  ],
  [
    new RegExp(
      `\\b(?:lookup|query|q)\\(\\s*['"](?!(?:ansible\\.builtin\\.|community\\.general\\.)?(?:${LOOKUP_NAMES.join('|')})['"])([\\w.]+)['"]`,
    ),
    'a plan fails if it needs this `$1` lookup, unless the import has made it a secret',
    'fails the plan',
  ],
  [
    /\b(?:lookup|query|q)\(\s*['"](?:ansible\.builtin\.)?file['"],\s*['"][~/]/,
    'a plan cannot read this file on your machine, unless the import has copied it to project/',
    'fails the plan',
  ],
  [/\bansible_(?:facts\W+)?(distribution_version)\b/, 'the fact `$1` has no minor version on Debian', 'fails the plan'],
  [
    /\bansible_(?:facts\W+)?(fqdn|domain)\b/,
    'the fact `$1` comes from the host name, without a DNS lookup',
    'fails the plan',
  ],
  [/\bansible_(?:facts\W+)?(default_ipv6)\b/, 'the fact `$1` is empty', 'fails the plan'],
  [
    /(?<![\w.])(packages|services)\s*(?:is (?:not |un)?defined|\|\s*d(?:efault)?\()/,
    '`$1` is always defined: unless you set it, it is the list that `package_facts` or `service_facts` gathers',
  ],
  [
    /\bis (?:not )?version(?:_compare)?\(.*\b(version_type)\b/,
    '`$1` is not supported, so a plan that needs it fails',
    'fails the plan',
  ],
  [/\b(ansible_(?:facts\W+)?user_(id|dir))\b/, '`$1` is always that of root', 'fails the plan'],
  [
    /lookup\(\s*['"](ansible\.builtin\.)?env['"]/,
    'the `env` lookup returns the values of root, not those of your machine',
    'fails the plan',
  ],
];

/** Finds the first use of each such variable in these files, which are relative to `directory`. */
export function specialVariablesIn(directory: string, paths: readonly string[]): readonly Difference[] {
  return paths
    .filter((path) => existsSync(join(directory, path)))
    .flatMap((path): readonly Difference[] => {
      const lines = readFileSync(join(directory, path), 'utf8').split('\n');
      if (/^(files|templates)\//.test(path) && lines[0]?.startsWith('$ANSIBLE_VAULT'))
        return [
          {
            at: `${path}:1`,
            what: 'the file is encrypted, so a plan that reads it fails: use a secret',
            impact: 'fails the plan',
          },
        ];
      if (path.startsWith('files/')) return [];
      return [...specialVariablesOf(lines)].map(([what, { line, impact }]) => ({
        at: `${path}:${line}`,
        what,
        impact,
      }));
    });
}

/** Returns each difference with the number of the first line that it applies to. */
export function specialVariablesOf(lines: readonly string[]) {
  const found = new Map<string, { line: number; impact: Impact | undefined }>();
  for (const [pattern, text, impact] of SPECIAL) {
    const everywhere = new RegExp(pattern, 'g');
    for (const [index, line] of lines.entries()) {
      const matches = /^\s*#[^{]*$/.test(line) ? [] : [...line.matchAll(everywhere)];
      for (const what of matches.map(([, name = '']) => text.replace('$1', name)))
        found.set(what, found.get(what) ?? { line: index + 1, impact });
    }
  }
  return found;
}

/** Returns the files of a role for `specialVariablesIn`. */
export const jinjaFilesOf = (role: RoleFolder): readonly string[] => [
  ...reachableFiles(role),
  ...['defaults', 'vars', 'meta', 'files'].flatMap((part) =>
    filesBelow(join(role.folder, part)).map((name) => `${part}/${name}`),
  ),
  ...templatesOf(role),
];
