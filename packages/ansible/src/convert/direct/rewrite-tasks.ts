import { statSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import type { Dict } from '../../jinja/values.ts';
import { LOOP_NAMES } from '../../loops.ts';
import { PLAYBOOK } from '../../project.ts';
import { loopKeyword } from '../loop.ts';
import type { Finding } from '../report.ts';
import { backgroundPrograms } from './background-programs.ts';
import { omittedMessages } from './debug-tasks.ts';
import { type Playbook, removeKeys, setAction } from './edit-tasks.ts';
import { gatherFacts } from './gather-facts.ts';
import { sendLocalRequests } from './local-requests.ts';
import { failOnMissingHandlers } from './missing-handlers.ts';
import { applyModuleDefaults } from './module-defaults.ts';
import { pathOperations } from './path-operations.ts';
import { dropNeedlessDelegation, dropNeedlessRunOnce } from './run-once.ts';
import { checkSharedFiles, shareDelegatedFiles } from './shared-values.ts';
import { staleFacts } from './stale-facts.ts';

function defineTemplatePaths({ plan: { flow } }: Playbook): void {
  for (const { entry, task } of flow.nodes.filter((node) => node.task?.module === 'template')) {
    // In Ansible, these loops yield absolute paths. With the placeholder, only the file's name can reach a host.
    const root = /fileglob|first_found/.test(loopKeyword(entry) ?? '') ? `${PLAYBOOK}/` : '';
    const paths = Object.entries({ template_path: `${root}${task?.given.src}`, template_destpath: task?.given.dest });
    const read = paths.filter(([name]) => flow.namesOf(entry).includes(name));
    if (read.length > 0) Object.assign(entry, { vars: { ...(entry.vars as Dict), ...Object.fromEntries(read) } });
  }
}

/** A source such as ../../nginx/templates/site.conf leads out of its role, so it is a file of the project. */
function anchorSources({ graph }: Playbook): void {
  for (const { entry, task, source } of graph.nodes) {
    if (!task || !source.directory || !/^(copy|template)$/.test(task.module) || task.given.remote_src) continue;
    const src = String(task.given.src);
    const path = resolve(source.folder, 'files', src);
    if (!src.startsWith('../../') || !statSync(path, { throwIfNoEntry: false })?.isFile()) continue;
    setAction(entry, task.fullName, { ...task.given, src: `{{ playbook_dir }}/${relative(source.directory, path)}` });
  }
}

function normalizeLoops({ graph }: Playbook): void {
  for (const { entry, isLeaf } of graph.nodes) {
    const keyword = loopKeyword(entry) ?? '';
    const short = keyword.replace(/ansible\.builtin\.|community\.general\.(?=flattened$|cartesian$)/, '');
    const name = /^with_(.+)/.exec(short)?.[1];
    const lookup = isLeaf && name !== undefined && (name === 'file' || !LOOP_NAMES.includes(name)) && name;
    if (lookup) {
      const vars = { ...(entry.vars as Dict), rolecall_terms: [entry[keyword]] };
      Object.assign(entry, { vars, loop: `{{ query('${lookup}', *(rolecall_terms | flatten(1))) }}` });
    } else if (short !== keyword) Object.assign(entry, { [short]: entry[keyword] });
    else continue;
    removeKeys(entry, keyword);
  }
}

/** Spells out as tasks what Ansible does implicitly, or on its own machine. The tasks must be planned again afterwards. */
export function rewriteTasks(playbook: Playbook): readonly Finding[] {
  applyModuleDefaults(playbook);
  normalizeLoops(playbook);
  defineTemplatePaths(playbook);
  anchorSources(playbook);
  const requests = sendLocalRequests(playbook);
  dropNeedlessRunOnce(playbook);
  dropNeedlessDelegation(playbook);
  const findings = [
    ...requests,
    ...backgroundPrograms(playbook),
    ...omittedMessages(playbook),
    ...staleFacts(playbook),
    ...pathOperations(playbook),
    ...failOnMissingHandlers(playbook),
    ...checkSharedFiles(playbook),
    ...shareDelegatedFiles(playbook),
  ];
  gatherFacts(playbook);
  return findings;
}
