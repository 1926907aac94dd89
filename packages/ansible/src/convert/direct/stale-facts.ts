import { asItem, inTexts } from '../../jinja/names.ts';
import type { Expression } from '../../jinja/nodes.ts';
import { NO_OP_MODULES } from '../module-categories.ts';
import type { Finding } from '../report.ts';
import { conditionsIn, inTemplatesOf, type TaskNode } from '../task-graph.ts';
import { findingOn, nodesOf, type Playbook } from './edit-tasks.ts';
import { gathersFacts, isSetup } from './gather-facts.ts';
import { sharedNamesOf } from './shared-values.ts';

/** The agent's facts that tasks commonly change. Names that end with a digit, or that are computed, are interfaces. */
const CHANGEABLE =
  /^ansible_(interfaces|all_ipv[46]_addresses|kernel|swaptotal_mb|machine_id|(?!default_ip|ipv)[a-z]\w*\d|)$/;
const RELEASE = /^ansible_distribution_/;

function computedFactsIn(parsed: unknown): readonly string[] {
  if (typeof parsed !== 'object' || parsed === null) return [];
  const node = asItem(parsed as Expression);
  const isComputed =
    node.is === 'item' && node.key.is !== 'literal' && node.of.is === 'name' && node.of.name === 'ansible_facts';
  return isComputed ? ['ansible_facts'] : Object.values(parsed).flatMap(computedFactsIn);
}

function changeableFactOf(node: TaskNode, playbook: Playbook, isUpgraded: boolean): string | undefined {
  const names = [...playbook.plan.flow.namesOf(node.entry), ...sharedNamesOf(node, playbook)];
  const name = names.find((each) => CHANGEABLE.test(each) || (isUpgraded && RELEASE.test(each)));
  if (name === 'ansible_') return 'a fact in `hostvars`';
  if (name !== undefined || !names.includes('ansible_facts')) return name;
  const values = [node.entry, names.map((each) => playbook.definitions.map((own) => own[each]))];
  return [
    ...inTexts(values, computedFactsIn),
    ...computedFactsIn(conditionsIn(node)),
    ...inTemplatesOf(node, computedFactsIn),
  ][0];
}

/** Warns about the facts that Ansible would gather again after a change, while the plan has their earlier values. */
export function staleFacts(playbook: Playbook): readonly Finding[] {
  const found = new Map<string, Finding>();
  let [mayHaveChanged, isUpgraded, isStale] = [false, false, false];
  for (const [play, root] of [...playbook.roots].filter(([{ loaded }]) => loaded.hosts.length > 0)) {
    isStale ||= mayHaveChanged && gathersFacts(play, playbook.project);
    for (const node of nodesOf(root)) {
      const { task, isLeaf } = node;
      const fact = isStale ? changeableFactOf(node, playbook, isUpgraded) : undefined;
      if (fact !== undefined && !found.has(fact))
        found.set(
          fact,
          findingOn(
            node,
            `${fact} has its value from before the run. If earlier tasks change it, apply those first`,
            'playbook_differs',
          ),
        );
      isStale ||= mayHaveChanged && isSetup(node);
      if (!isLeaf || task === undefined || [...NO_OP_MODULES, 'set_fact', 'assert'].includes(task.module)) continue;
      mayHaveChanged = true;
      isUpgraded ||= /upgrade/.test(JSON.stringify(task.given));
    }
  }
  return [...found.values()];
}
