import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { missingFiltersIn } from '../jinja/index.ts';
import { inTexts } from '../jinja/names.ts';
import { Code } from './code.ts';
import { key, literal } from './expression.ts';
import { NO_OP_MODULES } from './module-categories.ts';
import type { ProjectTasks } from './plan-host-tasks.ts';
import type { Finding } from './report.ts';
import { conditionsIn, inTemplatesOf, type TaskNode } from './task-graph.ts';

/** Returns the filters that we lack, each with the first task that needs it, directly or through a variable. */
export function missingFilters(
  { graph, plan, definitions }: ProjectTasks,
  roleOf: (node: TaskNode) => string,
): ReadonlyMap<string, Finding> {
  const found = new Map<string, Finding>();
  for (const node of graph.nodes.filter(({ task }) => !NO_OP_MODULES.includes(task?.module ?? ''))) {
    const { name: _, ...keywords } = node.task?.keywords ?? { vars: node.entry.vars };
    const values = plan.flow.namesOf(node.entry).flatMap((name) => definitions.map((own) => own[name]));
    const filters = [
      ...inTexts([node.task?.given, keywords, values], missingFiltersIn),
      ...missingFiltersIn(conditionsIn(node).map((condition) => condition.node)),
      ...inTemplatesOf(node, missingFiltersIn),
    ];
    for (const filter of filters.filter((name) => !found.has(name)))
      found.set(filter, {
        role: roleOf(node),
        at: node.at,
        what: `the filter ${filter} is not available: write it in filters.ts`,
      });
  }
  return found;
}

export function writeFilters(into: string, filters: ReadonlyMap<string, Finding>): void {
  const code = new Code();
  code.line("import { type Filters, todo } from '@rolecall/ansible';");
  code.line('');
  code.line('/** Each is a function of the value, the positional arguments and the named arguments. */');
  const entries = () => {
    for (const [name, { role, at }] of filters)
      code.line(`${key(name)}: todo(${literal(`${role} ${at}: the filter ${name}`)}),`);
  };
  code.block('export const filters: Filters = {', entries, '};');
  writeFileSync(join(into, 'filters.ts'), code.text());
}
