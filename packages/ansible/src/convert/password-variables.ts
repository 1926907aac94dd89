import { basename } from 'node:path';
import { ansibleEngine } from '../jinja/index.ts';
import { namesInTexts } from '../jinja/names.ts';
import type { Dict } from '../jinja/values.ts';
import { Variables } from '../variables.ts';
import type { LoadedProject } from './load-project.ts';
import { isPasswordLookup, PasswordLookups } from './password-lookups.ts';
import { valuesOf } from './plan-host-tasks.ts';
import type { ProjectRoles } from './project-roles.ts';
import type { ReadPlay } from './read-play.ts';
import { readTask } from './read-task.ts';
import type { Finding } from './report.ts';
import type { Secrets } from './secrets.ts';
import { entriesOf } from './usage.ts';

/** A dictionary of variables, and the plays that see it. */
interface Owner extends Pick<Finding, 'role' | 'at'> {
  readonly vars: Dict;
  readonly plays: readonly ReadPlay[];
  /** Set for a host's variables in the inventory. */
  readonly host?: string;
}

const varsFilesOf = ({ loaded }: ReadPlay) => loaded.varsFiles.flatMap(({ files }) => Object.values(files));

function* ownersIn(project: LoadedProject, plays: readonly ReadPlay[], roles: ProjectRoles): Generator<Owner> {
  for (const role of roles.all) {
    const users = plays.filter((play) => roles.of(play).includes(role));
    for (const part of ['defaults', 'vars'] as const)
      yield { role: role.name, at: `${part}/main.yml`, vars: role.folder[part], plays: users };
  }
  for (const play of plays) yield { role: 'site', at: play.at, vars: play.loaded.vars, plays: [play] };
  for (const { path, vars } of plays.flatMap(varsFilesOf)) {
    const users = plays.filter((play) => varsFilesOf(play).some((file) => file.path === path));
    yield { role: 'site', at: basename(path), vars, plays: users };
  }
  for (const { name: host, vars } of project.hosts)
    yield {
      role: 'site',
      at: `host ${host}`,
      vars,
      host,
      plays: plays.filter(({ loaded }) => loaded.hosts.includes(host)),
    };
}

/** Returns true if a value may depend on a task or a role entry, or on which role reads it. */
function readsScopedVariable(value: unknown, values: Dict, play: ReadPlay, roles: ProjectRoles): boolean {
  const variables = new Variables(ansibleEngine());
  variables.add(values, 'inventory');
  const folders = roles.of(play).map(({ folder }) => folder);
  const tasks = [play, ...folders]
    .flatMap(entriesOf)
    .map((entry) => [entry.vars, readTask(entry)?.module === 'set_fact' && readTask(entry)?.given]);
  const scoped = JSON.stringify([play.entry.roles, tasks, folders.map((role) => [role.meta?.value, role.variables])]);
  const isInSeveralRoles = (name: string) =>
    folders.filter(({ defaults, vars }) => name in defaults || name in vars).length > 1;
  return [...variables.closure(namesInTexts(value))].some(
    (name) => scoped.includes(`"${name}":`) || isInSeveralRoles(name),
  );
}

/** Replaces each variable that is a `password` lookup with a secret, if it has one value wherever it is used. */
export function replacePasswordLookups(
  project: LoadedProject,
  plays: readonly ReadPlay[],
  roles: ProjectRoles,
  secrets: Secrets,
): readonly Finding[] {
  const lookups = new PasswordLookups(secrets.newPasswords);
  const findIn = (play: ReadPlay, value: unknown, only: string | undefined) => {
    const { directory, hosts } = play.loaded;
    const places = { inventory_dir: project.inventoryDirectory, playbook_dir: directory };
    const values = (only === undefined ? hosts : [only]).map((host) => ({
      ...valuesOf(project, play, roles, host),
      ...places,
    }));
    if (values.some((own) => readsScopedVariable(value, own, play, roles))) return undefined;
    return lookups.find(value, values, directory);
  };
  const active = plays.filter(({ loaded }) => loaded.hosts.length > 0);
  const findings: Finding[] = [];
  for (const { role, at, vars, host, plays: users } of ownersIn(project, active, roles)) {
    for (const [name, value] of Object.entries(vars).filter(([, given]) => isPasswordLookup(given))) {
      const [found, ...others] = users.map((play) => findIn(play, value, host));
      if (found === undefined || others.some((other) => other?.secret.text !== found.secret.text)) continue;
      Object.assign(vars, host === undefined ? secrets.inPlay({ [name]: found.secret }) : { [name]: found.secret });
      const source = found.isNew
        ? `is newly generated, because ${found.path} does not exist`
        : `comes from ${found.path}`;
      findings.push({
        role,
        at,
        what: `${name} is now a secret, whose value ${source}`,
        impact: found.isNew ? 'password_generated' : 'none',
      });
    }
  }
  return findings;
}
