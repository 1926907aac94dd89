import { readFileSync } from 'node:fs';
import { join, parse } from 'node:path';
import { NO_OP_MODULES } from './module-categories.ts';
import { filesBelow } from './role-folder.ts';
import type { TaskNode } from './task-graph.ts';

/** Returns the source of a task's module, if it is in the `library` of its role or playbook. */
export function librarySource({ task, source }: TaskNode): string | undefined {
  const path = [source.folder, source.directory ?? []]
    .flat()
    .flatMap((owner) => filesBelow(join(owner, 'library')).map((name) => join(owner, 'library', name)))
    .find((file) => parse(file).name === task?.module && !/\.(ps1|ya?ml|md)$/.test(file));
  return path && readFileSync(path, 'latin1');
}

/** Returns true if a task's module returns facts whose names we do not know. */
export function returnsFacts(node: TaskNode): boolean {
  const module = node.task?.module ?? '';
  return (
    !NO_OP_MODULES.includes(module) &&
    (module.endsWith('_facts') || librarySource(node)?.includes('ansible_facts') === true)
  );
}
