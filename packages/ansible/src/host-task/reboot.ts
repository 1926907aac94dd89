import { createHash } from 'node:crypto';
import type { Item } from '../items.ts';

export interface RebootRequest {
  /** The file that the host task creates if its conditions hold. It is in /run, so the reboot removes it. */
  readonly path: string;
  readonly delaySeconds: number;
}

const SAVE = 'rm -rf -- "$2" && cp -a -- "$1" "$2" && mv -- "$3" "$4"';
const RESTORE = 'cp -auT -- "$2" "$1" && rm -rf -- "$2" && sleep "$3"';

/** Returns the resources that reboot the host at a task's request. They save and restore `directory`. */
export function rebootItems(task: Item, { path, delaySeconds }: RebootRequest, directory: string): readonly Item[] {
  const id = createHash('sha256').update(`${path} ${task.key}`).digest('hex').slice(0, 8);
  const [saved, due] = [`/var/lib/rolecall-ansible-reboot-${id}`, `${path}.${id}`];
  const name = `task ${task.key.replace(/[^\w .:+-]/g, '').slice(0, 120)} ${id}`;
  const item = (kind: Item['kind'], key: string, params: Item['params']): Item => ({
    kind,
    key,
    params,
    guard: {},
    notify: [],
    at: task.at,
  });
  const ifExists = (file: string, script: string, ...args: readonly string[]) => ({
    argv: ['sh', '-c', script, 'sh', directory, saved, ...args],
    unless: ['test', '!', '-e', file],
    onInterrupted: 'rerun',
  });
  return [
    item('command', `save the results before ${name}`, ifExists(path, SAVE, path, due)),
    item('reboot', name, { path: due }),
    item('command', `restore the results after ${name}`, ifExists(saved, RESTORE, String(delaySeconds))),
  ];
}
