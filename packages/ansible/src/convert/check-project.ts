import { join, relative } from 'node:path';
import { ansibleEngine } from '../jinja/index.ts';
import type { Dict } from '../jinja/values.ts';
import { Variables } from '../variables.ts';
import type { AnsibleCall, LoadedProject } from './load-project.ts';
import { loopKeyword } from './loop.ts';
import { parseWithAnsible } from './parse-with-ansible.ts';
import type { ProjectRoles } from './project-roles.ts';
import type { ReadPlay } from './read-play.ts';
import type { Finding } from './report.ts';
import { variableFilesIn, variablesIn } from './role-folder.ts';
import { decryptRoleVariables, exposedVariable } from './role-vaults.ts';
import type { Secrets } from './secrets.ts';
import { locationOf, verdictOnSetting } from './settings.ts';
import { tryFill } from './subjects.ts';
import { conditionsIn, descendantsOf, type TaskNode } from './task-graph.ts';
import { specialVariablesIn } from './variable-checks.ts';

/** Returns the findings about Ansible's settings and connections. */
export function checkSettings(
  project: LoadedProject,
  folder: string,
  usedHosts: ReadonlySet<string>,
): Record<'left' | 'differences', Finding[]> {
  const found = { left: [] as Finding[], differences: [] as Finding[] };
  for (const setting of project.settings) {
    const verdict = verdictOnSetting(setting, project.direct !== undefined);
    if (verdict === undefined) continue;
    found[verdict.is === 'left' ? 'left' : 'differences'].push({
      role: 'site',
      at: locationOf(setting, folder),
      what: verdict.why,
      impact: verdict.impact,
    });
  }
  for (const {
    name,
    vars: { ansible_connection: connection = 'ssh' },
  } of project.hosts) {
    if (/(^|\.)(ssh|smart|paramiko)/.test(String(connection))) continue;
    const what = `it uses the connection ${connection}, but its tasks now run on the host that enrolls under this name`;
    const isSameHost = !usedHosts.has(name) || connection === project.direct?.connection;
    found.differences.push({ role: 'site', at: `host ${name}`, what, impact: isSameHost ? 'none' : undefined });
  }
  const firstHosts = new Map(
    project.hosts.toReversed().flatMap(({ name, vars }) => Object.keys(vars).map((variable) => [variable, name])),
  );
  for (const [variable, host] of firstHosts) {
    if (!/^ansible_(become_(flags|exe|method)|(sudo|su)_(user|flags|exe)|python_interpreter)$/.test(variable)) continue;
    const values = project.hosts.map(({ vars }) => vars[variable] ?? 'sudo');
    if (variable === 'ansible_become_method' && values.every((value) => value === 'sudo' || value === 'su')) continue;
    // A playbook's host tasks apply the interpreter, and its resources need no Python.
    const impact = variable === 'ansible_python_interpreter' ? 'none' : undefined;
    const finding: Finding = {
      role: 'site',
      at: `host ${host}`,
      what: `the variable ${variable} is not applied`,
      impact,
    };
    found[variable.endsWith('_user') ? 'left' : 'differences'].push(finding);
  }
  return found;
}

/** Reports the lookups and built-in variables that behave differently, in the inventory's files and in `vars_files`. */
export function checkVariableFiles({ files, plays, exposed }: LoadedProject, folder: string): readonly Finding[] {
  const varsFiles = plays.flatMap((play) => play.varsFiles.flatMap((entry) => Object.values(entry.files)));
  const paths = files.filter(
    (file) => /\/(group|host)_vars\//.test(file) || varsFiles.some(({ path }) => path === file),
  );
  const found = specialVariablesIn(
    folder,
    paths.map((path) => relative(folder, path)),
  );
  const inPlainText = Object.entries(exposed).map(([name, file]) => ({
    at: relative(folder, file),
    ...exposedVariable(name),
  }));
  return [...inPlainText, ...found].map((difference) => ({ role: 'site', ...difference }));
}

/**
 * Has Ansible parse the files of all plays and roles, and decrypt the variables of roles. The places where it reads
 * something else than we do are left.
 */
export function checkParsing(
  plays: readonly ReadPlay[],
  roles: ProjectRoles,
  call: AnsibleCall,
  secrets: Secrets,
): Record<'left' | 'differences', readonly Finding[]> {
  const project = call.folder;
  const ofPlays = plays.flatMap(({ loaded, file, tasks }) => [
    [loaded.file, file] as const,
    ...[...tasks].filter(([path]) => !path.startsWith('#')).map(([path, yaml]) => [join(project, path), yaml] as const),
  ]);
  const read = roles.all.map((role) => ({ ...role, files: variableFilesIn(role.folder.folder) }));
  const ofRoles = read.flatMap(({ folder: { folder, tasks, playbookTasks }, directory, files }) =>
    [...tasks, ...files].map(
      ([path, yaml]) => [join(playbookTasks?.has(path) ? directory : folder, path), yaml] as const,
    ),
  );
  const disagreements = parseWithAnsible([...ofPlays, ...ofRoles.filter(([, file]) => !file.isEncrypted)], project);
  const variableFiles = read.flatMap(({ folder, files }) =>
    [...files].map(([path, yaml]) => [join(folder.folder, path), yaml] as const),
  );
  const vaults = decryptRoleVariables(variableFiles, call, secrets);
  for (const { folder, files } of read) Object.assign(folder, variablesIn(files));
  const left = disagreements.map(({ path, line, what }) => ({
    role: 'site',
    at: `${relative(project, path)}:${line}`,
    what,
  }));
  return { ...vaults, left: [...left, ...vaults.left] };
}

/** Returns true if a play only checks variables, and the checks pass with the import's variables. */
export function onlyHasPassingChecks(play: TaskNode, values: Dict): boolean {
  const variables = new Variables(ansibleEngine());
  variables.add(values, 'inventory');
  const evaluate = (condition: string) => tryFill(variables, `{{ true if (${condition}) else false }}`);
  return [...descendantsOf(play)].every((node) => {
    const { task, entry, conditions } = node;
    if (task === undefined || task.module === 'debug') return entry.vars === undefined && entry.role === undefined;
    if ((entry.vars ?? loopKeyword(entry)) !== undefined) return false;
    if (task.module === 'fail') return conditions.some(({ text }) => evaluate(text) === false);
    return (
      task.module === 'assert' &&
      conditionsIn(node)
        .slice(conditions.length)
        .every(({ text }) => evaluate(text) === true)
    );
  });
}
