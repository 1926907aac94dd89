import { existsSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { isDict, isList } from '../jinja/values.ts';
import { type AnsibleCall, ansible } from './inventory.ts';
import type { Entry } from './read-task.ts';
import { readProjectFile, readYaml, UnreadableFile, type YamlFile } from './read-yaml.ts';

/** A role that a play puts on its hosts. */
export interface PlayedRole {
  readonly name: string;
  readonly folder: string;
  readonly vars: Readonly<Record<string, unknown>>;
}

/** One play of a playbook. */
export interface ReadPlay {
  readonly title: string;
  /** `site.yml:3` */
  readonly at: string;
  /** Names as the inventory has them. */
  readonly hosts: readonly string[];
  readonly vars: Readonly<Record<string, unknown>>;
  readonly roles: readonly PlayedRole[];
  readonly play: Entry;
  readonly file: YamlFile;
}

/** Where a project keeps its roles. */
const roleFolders = (project: string, playbook: string): readonly string[] => [
  join(dirname(playbook), 'roles'),
  join(project, 'roles'),
  ...configured(project),
  join(process.env.HOME ?? '/root', '.ansible/roles'),
  '/etc/ansible/roles',
];

function configured(project: string): readonly string[] {
  const file = join(project, 'ansible.cfg');
  const line = existsSync(file) ? /^\s*roles_path\s*=\s*(.+)$/m.exec(readProjectFile(file))?.[1] : undefined;
  return (line ?? '')
    .split(':')
    .filter((one) => one.trim() !== '')
    .map((one) => join(project, one.trim()));
}

/** @throws UnreadableFile where no folder has it */
export function findRole(name: string, project: string, playbook: string): string {
  const places = roleFolders(project, playbook);
  const found = places.map((folder) => join(folder, name)).find(existsSync);
  if (found !== undefined) return found;
  throw new UnreadableFile(
    `${relative(project, playbook)}: there is no role ${name}: install it with ansible-galaxy, as for Ansible`,
  );
}

/** Hosts of each play, in their order, as Ansible itself chooses them. */
function hostsOfPlays(playbook: string, call: AnsibleCall): readonly (readonly string[])[] {
  const listed = ansible('ansible-playbook', ['--list-hosts', playbook], call);
  return listed
    .split(/^ {2}play #/m)
    .slice(1)
    .map((part) => {
      const lines = part.split('\n');
      const start = lines.findIndex((line) => /^ {4}hosts \(\d+\):/.test(line));
      return lines.slice(start + 1).flatMap((line) => /^ {6}(\S+)\s*$/.exec(line)?.[1] ?? []);
    });
}

function varsIn(play: Entry, playbook: string): Readonly<Record<string, unknown>> {
  const files = (isList(play.vars_files) ? play.vars_files : []).flatMap((name) => {
    const path = join(dirname(playbook), String(name));
    return existsSync(path) ? [readYaml(readProjectFile(path), path).value] : [];
  });
  return Object.assign({}, isDict(play.vars) ? play.vars : {}, ...files.filter(isDict));
}

function rolesIn(play: Entry, project: string, playbook: string): readonly PlayedRole[] {
  return (isList(play.roles) ? play.roles : []).map((one) => {
    const { role, name, vars, ...more } = isDict(one) ? one : { role: one };
    const own = Object.entries(more).filter(([word]) => !['tags', 'when', 'become', 'become_user'].includes(word));
    const called = String(role ?? name);
    return {
      name: called,
      folder: findRole(called, project, playbook),
      vars: { ...Object.fromEntries(own), ...(isDict(vars) ? vars : {}) },
    };
  });
}

/** The plays of a playbook, with those of playbooks that it imports. @throws UnreadableFile */
export function readPlaybook(playbook: string, call: AnsibleCall): readonly ReadPlay[] {
  const hosts = hostsOfPlays(playbook, call);
  return playsIn(playbook, call).map((play, i) => ({ ...play, hosts: hosts[i] ?? [] }));
}

function playsIn(playbook: string, call: AnsibleCall): readonly Omit<ReadPlay, 'hosts'>[] {
  const file = readYaml(readProjectFile(playbook), playbook);
  const name = relative(call.folder, playbook);
  return (isList(file.value) ? file.value : []).filter(isDict).flatMap((play) => {
    const other = play.import_playbook ?? play['ansible.builtin.import_playbook'];
    if (typeof other === 'string') return playsIn(join(dirname(playbook), other), call);
    return [
      {
        title: String(play.name ?? ''),
        at: `${name}:${file.lineOf(play) ?? 1}`,
        vars: varsIn(play, playbook),
        roles: rolesIn(play, call.folder, playbook),
        play,
        file,
      },
    ];
  });
}
