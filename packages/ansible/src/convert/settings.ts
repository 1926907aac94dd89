import { existsSync } from 'node:fs';
import { relative } from 'node:path';
import type { Dict } from '../jinja/values.ts';
import { ANY_ERRORS_FATAL, isNo, type Verdict } from './keywords.ts';
import type { LoadedProject, Setting } from './load-project.ts';
import { readProjectFile } from './read-yaml.ts';

/** Settings that Ansible has already applied while loading the project, or that the generated code implements. */
const CONVERTED =
  /^(CONFIG_FILE|ANSIBLE_HOME|DEFAULT_(HOST_LIST|ROLES_PATH|VAULT_.*|ASK_VAULT_PASS|BECOME|BECOME_USER|EXECUTABLE|REMOTE_USER|VARS_PLUGIN_PATH|INVENTORY_PLUGIN_PATH)|COLLECTIONS_.*|INVENTORY_.*|VARIABLE_(PRECEDENCE|PLUGINS_ENABLED)|TRANSFORM_INVALID_GROUP_CHARS|HOST_PATTERN_MISMATCH|TAGS_SKIP|YAML_FILENAME_EXTENSIONS)$/;

/** Settings that only affect how Ansible connects, caches, logs or prints. */
const IRRELEVANT =
  /^(ANSIBLE_(NOCOLOR|NOCOWS|FORCE_COLOR|COW_.*|PIPELINING)|DEFAULT_(ASK_PASS|BECOME_ASK_PASS|STDOUT_CALLBACK|LOAD_CALLBACK_PLUGINS|GATHER.*|LOCAL_TMP|LOG_.*|PRIVATE_KEY_FILE|REMOTE_PORT|TIMEOUT|VERBOSITY|.*POLL_INTERVAL|STRATEGY_PLUGIN_PATH|KEEP_REMOTE_FILES)|(CACHE_PLUGIN|CALLBACK|COLOR|DIFF|DISPLAY|GALAXY|INTERPRETER_PYTHON|PARAMIKO|PERSISTENT|RETRY_FILES|SHOW).*|.*_WARNINGS?|HOST_KEY_CHECKING|EDITOR|PAGER|DUPLICATE_YAML_DICT_KEY|INJECT_FACTS_AS_VARS)$/;

const isOneOf =
  (...values: readonly string[]) =>
  (value: unknown) =>
    values.includes(String(value));

/** Settings that change what tasks do, each with a test for the values that are harmless. */
const UNSUPPORTED: Readonly<Record<string, (value: unknown) => boolean>> = {
  DEFAULT_BECOME_METHOD: isOneOf('sudo', 'su'),
  DEFAULT_FORKS: (value) => Number(value) >= 5,
  DEFAULT_HASH_BEHAVIOUR: isOneOf('replace'),
  DEFAULT_JINJA2_NATIVE: isNo,
  DEFAULT_MANAGED_STR: (value) => !/[{%]/.test(String(value)),
  DEFAULT_NULL_REPRESENTATION: isNo,
  DEFAULT_PRIVATE_ROLE_VARS: isNo,
  DEFAULT_STRATEGY: isOneOf('linear', 'free', 'host_pinned', 'mitogen_linear', 'mitogen_free'),
  DEFAULT_TRANSPORT: isOneOf('ssh', 'smart', 'paramiko'),
  DEFAULT_UNDEFINED_VAR_BEHAVIOR: isOneOf('true'),
  PLAYBOOK_VARS_ROOT: isOneOf('top'),
  TAGS_RUN: isOneOf('', 'all'),
};

/** Returns the verdict for a changed setting. Undefined means that nothing is lost. */
export function verdictOnSetting({ name, value }: Setting, isDirect = false): Verdict | undefined {
  if (isDirect && name === 'DEFAULT_MANAGED_STR' && !String(value).includes('%')) return undefined;
  if (isDirect && /^DEFAULT_(FILTER|LOOKUP)_PLUGIN_PATH$/.test(name)) return undefined;
  if (CONVERTED.test(name) || IRRELEVANT.test(name)) return undefined;
  if (name === 'ANY_ERRORS_FATAL')
    return isNo(value) || isDirect ? undefined : { is: 'differs', why: ANY_ERRORS_FATAL, impact: 'between hosts' };
  if (/_become_plugin\.user$|^ANSIBLE_SU(DO)?_USER$/.test(name))
    return { is: 'left', why: `the setting ${name} is not supported: use become_user` };
  const isHarmless = UNSUPPORTED[name];
  if (isHarmless === undefined)
    return {
      is: 'differs',
      why: `the setting ${name} is not applied`,
      impact: name.endsWith('_PATH') ? 'playbook_differs' : undefined,
    };
  return isHarmless(value) ? undefined : { is: 'left', why: `the setting ${name} = ${value} is not supported` };
}

/** The keys in ansible.cfg that cannot be derived from the setting's name. */
const KEYS: Readonly<Record<string, string>> = {
  DEFAULT_MANAGED_STR: 'ansible_managed',
  DEFAULT_MODULE_PATH: 'library',
  DEFAULT_UNDEFINED_VAR_BEHAVIOR: 'error_on_undefined_vars',
  TAGS_RUN: 'run',
};

/** Returns `ansible.cfg:3`, or the environment variable that a setting comes from. */
export function locationOf({ name, origin }: Setting, project: string): string {
  if (!existsSync(origin)) return origin;
  const key = KEYS[name] ?? name.replace(/^DEFAULT_|.*\./, '').replace(/_PLUGIN_PATH$/, '_plugins');
  const lines = readProjectFile(origin).split('\n');
  return `${relative(project, origin)}:${Math.max(1, lines.findIndex((line) => new RegExp(`^\\s*${key}\\s*[=:]`, 'i').test(line)) + 1)}`;
}

const named = ({ settings }: LoadedProject, names: Readonly<Record<string, string>>): Dict =>
  Object.fromEntries(settings.flatMap(({ name, value }) => (Object.hasOwn(names, name) ? [[names[name], value]] : [])));

/** Returns the settings that act as keywords of every play. */
export const defaultKeywords = (project: LoadedProject): Dict =>
  named(project, { DEFAULT_BECOME: 'become', DEFAULT_BECOME_USER: 'become_user', DEFAULT_REMOTE_USER: 'remote_user' });

export const isFatalByDefault = ({ settings }: LoadedProject): boolean =>
  settings.some(({ name, value }) => name === 'ANY_ERRORS_FATAL' && !isNo(value));

const MANAGED_FIELDS: Readonly<Record<string, string>> = {
  '{{': '{',
  '}}': '}',
  '{file}': '{{ template_path }}',
  '{host}': '{{ template_host }}',
  '{uid}': '{{ template_uid }}',
};

/** The setting is a Python format string, whose result is a template. */
function managedVariable(project: LoadedProject): Dict {
  const { format } = named(project, { DEFAULT_MANAGED_STR: 'format' });
  if (format === undefined) return {};
  return { ansible_managed: String(format).replace(/\{\{|\}\}|\{\w+\}/g, (field) => MANAGED_FIELDS[field] ?? field) };
}

/** Returns the variables that describe the user's Ansible. */
export function settingVariables(project: LoadedProject): Dict {
  const { version } = project;
  const [major, minor, revision] = version.split('.').map((part) => Number.parseInt(part, 10));
  return {
    ...named(project, { DEFAULT_MANAGED_STR: 'ansible_managed', DEFAULT_EXECUTABLE: 'ansible_shell_executable' }),
    ...(project.direct && managedVariable(project)),
    ansible_version: { full: version, major, minor, revision, string: version },
  };
}
