import { join } from 'node:path';
import { ansiblePython } from '../ansible-python.ts';
import type { SyncSource } from '../host-task/synchronize.ts';
import { JinjaError } from '../jinja/error.ts';
import type { Variables } from '../variables.ts';
import { isOn, keywordsAround } from './host-task-reasons.ts';
import { runScript } from './own-modules.ts';
import type { TaskNode } from './task-graph.ts';

const PACK = join(import.meta.dirname, 'pack-source.py');

/** The directories in which Ansible looks for a relative source. `owner` is that of the task's role or play. */
interface Origin {
  readonly owner: string;
  readonly playbookDirectory: string;
}

/** Returns the reason why a task's source must not be packed before the run, if any. */
export function syncObstacle(node: TaskNode, variables: Variables): string | undefined {
  const around = keywordsAround(node);
  if (around.some((keywords) => (keywords.delegate_to ?? keywords.local_action) !== undefined))
    return '`delegate_to` of synchronize is not supported';
  const connections = [variables.raw('ansible_connection'), ...around.map(({ connection }) => connection)];
  if (connections.some((connection) => /\blocal\b/.test(String(connection))))
    return 'with a local connection, earlier tasks could change the source of synchronize after it is packed';
  return isOn(node, 'no_log')
    ? 'synchronize has `no_log`, but Rolecall would store its files in plain text'
    : undefined;
}

/** The packed sources of `synchronize` tasks, by their names in the site's project/. */
export class SyncArchives {
  readonly all = new Map<string, { readonly src: string; readonly content: Buffer }>();
  readonly #requests = new Set<string>();

  /** @throws JinjaError */
  add({ src: written, options, archive: name }: SyncSource, origin: Origin): void {
    const src = written
      .replace(/^\/roles\/role(?=\/|$)/, () => origin.owner)
      .replace(/^\/playbook(?=\/|$)/, () => origin.playbookDirectory);
    const request = { ...origin, name, src, options };
    if (this.#requests.has(JSON.stringify(request))) return;
    const result = runScript<{ archive: string } | { error: string }>(ansiblePython() ?? 'python3', PACK, request);
    if ('error' in result) throw new JinjaError('unsupported', `cannot send ${src}: ${result.error}`);
    const content = Buffer.from(result.archive, 'base64');
    if (this.all.get(name)?.content.equals(content) === false)
      throw new JinjaError('unsupported', 'another role or play synchronizes other files with the same arguments');
    this.#requests.add(JSON.stringify(request));
    this.all.set(name, { src, content });
  }
}
