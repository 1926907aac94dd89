import { isDict } from '../jinja/values.ts';
import type { LoadedProject } from './load-project.ts';
import { mayResolveTo } from './names.ts';
import type { ReadPlay } from './read-play.ts';
import type { RoleFolder } from './role-folder.ts';
import type { ConvertedRole } from './role-writer.ts';
import { assignedIn, mentionedIn } from './variable-checks.ts';
import type { PlayInput } from './write-play.ts';

/** A play with the directories of its own tasks and of all its roles. */
export interface PlayContents {
  readonly play: ReadPlay;
  readonly folders: readonly RoleFolder[];
}

export function sharesHosts(one: ReadPlay, other: ReadPlay): boolean {
  const hosts = new Set(one.loaded.hosts);
  return other.loaded.hosts.some((host) => hosts.has(host));
}

/** Returns the notifications that reach none of these roles' handlers. Those with variables are checked by plans. */
export function missingHandlers(roles: readonly ConvertedRole[]) {
  const topics = roles.flatMap((role) => role.topics);
  return roles
    .flatMap(({ name, notifications }) => notifications.map((notification) => ({ ...notification, role: name })))
    .filter(({ topic }) => !topic.includes('{{') && !topics.some((known) => mayResolveTo(known, topic)));
}

/** Returns the reasons, other than its keywords, why a play would not do what it does in Ansible. */
export function problemsOf(
  contents: PlayContents,
  earlier: readonly PlayContents[],
  converted: readonly ConvertedRole[],
  project: LoadedProject,
  hasHostTasks: boolean,
): PlayInput['problems'] {
  const { entry, loaded, at, path, file } = contents.play;
  const lineOf = (keyword: string) => `${path}:${file.lineOf(entry, keyword) ?? loaded.line}`;
  const prompts = [entry.vars_prompt ?? []].flat().map((prompt) => String(isDict(prompt) ? prompt.name : prompt));
  return [
    ...prompts
      .filter((name) => !Object.hasOwn(project.extra, name))
      .map((name) => ({
        at: lineOf('vars_prompt'),
        why: `\`vars_prompt\` asks for ${name}: pass -e ${name}=VALUE. The value becomes a secret unless the prompt has \`private: false\``,
      })),
    ...loaded.varsFiles.flatMap(({ names, error }) =>
      error === undefined ? [] : [{ at: lineOf('vars_files'), why: `\`vars_files\` ${names.join(', ')}: ${error}` }],
    ),
    ...(loaded.hasOwnInventoryVars
      ? [{ at, why: "group_vars or host_vars next to this playbook differ from the main playbook's" }]
      : []),
    ...missingHandlers(converted).map(({ role, at: where, topic }) => ({
      at,
      why: `${role} ${where} notifies "${topic}", but the play has no such handler`,
    })),
    ...lostFacts(contents, earlier, hasHostTasks).map((why) => ({ at, why })),
  ];
}

/** Ansible keeps a host's facts until the playbook ends. Here, only recorded facts outlast a play. */
function lostFacts(
  { play, folders }: PlayContents,
  earlier: readonly PlayContents[],
  isRecorded: boolean,
): readonly string[] {
  const { vars, varsFiles, when } = play.loaded;
  const own = new Set(folders.flatMap((folder) => assignedIn(folder)));
  const conditions = [when, [play.entry.roles].flat().map((role) => (isDict(role) ? role.when : ''))];
  const more = [vars, varsFiles, play.entry.roles, play.entry.environment, `{{ ${conditions.flat(3).join(' ')} }}`];
  const mentioned = folders.map((folder) => mentionedIn(folder, more));
  return earlier
    .filter((other) => sharesHosts(play, other.play))
    .flatMap((other) => {
      const lost = [...new Set(other.folders.flatMap((folder) => assignedIn(folder, isRecorded)))].filter(
        (name) => !own.has(name) && mentioned.some((words) => words.has(name)),
      );
      return lost.length === 0
        ? []
        : [`it reads ${lost.join(', ')}, which the play at ${other.play.at} sets. Facts do not outlast a play`];
    });
}
