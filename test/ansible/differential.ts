import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { importProject } from '@rolecall/ansible/convert';
import { resourcesIn } from './model.ts';
import { ModelHost } from './model-host.ts';
import type { RandomProject } from './random-project.ts';

/** Writes files, given as contents by path. Anything but a string is written as YAML in flow style. */
export function writeProject(folder: string, files: Readonly<Record<string, unknown>>): void {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(
      join(folder, path),
      typeof content === 'string' ? content : `---\n${JSON.stringify(content, null, 2)}\n`,
    );
  }
}

/** Runs the playbook with record.py in place of the modules, and returns a function that lists a host's events. */
function runAnsible(folder: string, release: number): (host: string) => readonly object[] {
  const [plugins, recording] = [join(folder, 'recorders'), join(folder, 'recording')];
  for (const module of ['shell', 'copy']) cpSync(join(import.meta.dirname, 'record.py'), join(plugins, `${module}.py`));
  mkdirSync(recording, { recursive: true });
  const { status, stdout, stderr } = spawnSync(
    'ansible-playbook',
    ['site.yml', '--forks=1', '-e', JSON.stringify({ release })],
    {
      cwd: folder,
      env: { ...process.env, LC_ALL: 'C.UTF-8', ANSIBLE_ACTION_PLUGINS: plugins, RECORDING: recording },
      encoding: 'utf8',
      maxBuffer: 256 * 1024 * 1024,
      stdio: ['ignore', 'pipe', 'pipe'],
    },
  );
  if (status !== 0)
    throw new Error(`ansible-playbook failed: ${stdout.match(/^fatal.*/m)?.[0] ?? stderr.slice(-2000)}`);
  return (host) => {
    const log = join(recording, `${host}.log`);
    const lines = existsSync(log) ? readFileSync(log, 'utf8').trim().split('\n') : [];
    rmSync(log, { force: true });
    return lines.map((line) => JSON.parse(line));
  };
}

function unlessRefused<Value>(evaluate: () => Value): Value | undefined {
  try {
    return evaluate();
  } catch (error) {
    if (/is due before its import|was not converted|cannot flush handlers/.test(String(error))) return undefined;
    throw error;
  }
}

/** A `todo` in one play would keep the whole site from loading. Returns the findings whose `todo` was removed. */
function removePlayTodos(into: string, left: readonly Finding[]): readonly Finding[] {
  const plays = left.filter(({ what }) => what.startsWith('Ansible overrides')).map(({ role }) => role);
  for (const file of plays.map((play) => join(into, 'plays', play, 'play.ts')))
    writeFileSync(file, readFileSync(file, 'utf8').replace(/^ *todo: \[(.*|\n[\s\S]*?^ *)\],$/m, ''));
  return left.filter(({ role, what }) => plays.includes(role) && /^Ansible (overrides|gives)/.test(what));
}

type Finding = ReturnType<typeof importProject>['findings']['left'][number];

type Project = Pick<RandomProject, 'name' | 'hosts' | 'delegate' | 'files'>;

/** Returns the fixed project in edge-cases/. */
export function edgeCases(): Project {
  const folder = join(import.meta.dirname, 'edge-cases');
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.yml'));
  const files = Object.fromEntries(paths.map((path) => [path, readFileSync(join(folder, path), 'utf8')]));
  return { name: 'edge', hosts: [...new Set(files['edge.yml']?.match(/(?<=hosts: )\S+/g))], delegate: 'edge-0', files };
}

export interface Comparison {
  /** The number of events that Ansible recorded. */
  readonly events: number;
  /** The projects that differ, and for which the import or the plan reports a possible cause. */
  readonly reported: readonly string[];
  readonly left: readonly string[];
  /** The number of tasks that the hosts evaluate. */
  readonly hostTasks: number;
  /** The first event that differs, for each host and run that has one. */
  readonly differences: readonly object[];
}

/**
 * Runs projects with the Ansible on the PATH and as an imported site, changes a variable, and runs both again.
 * `folder` must be inside the repository, so that the site's imports resolve.
 */
export async function compareWithAnsible(folder: string, projects: readonly Project[]): Promise<Comparison> {
  writeProject(folder, {
    'ansible.cfg': '[defaults]\ninventory = hosts\nremote_user = login\ninternal_poll_interval = 0.01\n',
    hosts: projects
      .map(({ name, hosts, delegate }) => `[others]\n${delegate}\n[${name}]\n${hosts.join('\n')}\n`)
      .join(''),
    'group_vars/all.yml': { flag: 'yes', release: 1, ansible_host: '127.0.0.1', ansible_connection: 'local' },
    'site.yml': projects.map(({ name }) => ({ import_playbook: `${name}.yml` })),
    ...Object.assign({}, ...projects.map(({ files }) => files)),
  });
  const into = join(folder, 'rolecall');
  const { findings, roles } = importProject({ folder, playbook: join(folder, 'site.yml'), into, withModules: true });
  const refused = removePlayTodos(into, findings.left);
  const resourcesOf = resourcesIn((await import(join(into, 'site.ts'))).default);
  const projectOf = (name: string): string => name.replace(/-.*/, '');
  const mayDiffer = findings.differences.filter(({ what }) =>
    /more than once|cannot make it true|only other hosts reach it/.test(what),
  );
  const reported = new Set<string>();
  const hosts = projects
    .flatMap((project) => [...project.hosts, project.delegate])
    .map((name) => ({ name, model: new ModelHost() }));
  const differences: object[] = [];
  let events = 0;
  for (const release of [1, 2]) {
    const recorded = runAnsible(folder, release);
    for (const { name, model } of hosts) {
      const resources = unlessRefused(() => resourcesOf(name.split('.')[0] ?? '', { release }));
      if (resources === undefined) {
        recorded(name);
        reported.add(projectOf(name));
        continue;
      }
      const [theirs, ours] = [recorded(name), await model.apply(resources).catch((error) => [String(error)])];
      const index = [...theirs, undefined].findIndex((event, i) => !isDeepStrictEqual(event, ours[i]));
      if (index !== -1 && [...mayDiffer, ...refused].some(({ role }) => projectOf(role) === projectOf(name)))
        reported.add(projectOf(name));
      else if (index !== -1)
        differences.push({ host: name, release, index, ansible: theirs[index], rolecall: ours[index] });
      events += theirs.length;
    }
  }
  return {
    events,
    reported: [...reported],
    hostTasks: roles.flatMap(({ outcomes }) => outcomes).filter(({ is }) => is === 'on the host').length,
    left: findings.left
      .filter((finding) => !refused.includes(finding))
      .map(({ role, at, what }) => `${role} ${at}: ${what}`),
    differences,
  };
}
