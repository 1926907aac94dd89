import { namesInTexts } from '../../jinja/names.ts';
import { INEXACT_FACTS } from '../../missing-variables.ts';
import { isNo } from '../keywords.ts';
import type { LoadedProject } from '../load-project.ts';
import type { ReadPlay } from '../read-play.ts';
import type { Entry } from '../read-task.ts';
import { isSelected } from '../tag-selection.ts';
import type { TaskNode } from '../task-graph.ts';
import { gatheredFacts, type VariableFlow } from '../variable-flow.ts';
import { nodesOf, type Playbook, prependTo, setAction } from './edit-tasks.ts';
import { checkOfReading, sharedNamesOf, waitForChecks } from './shared-values.ts';

const GATHERED = 'rolecall_gathered';

const policyOf = ({ settings }: LoadedProject): unknown =>
  settings.find(({ name }) => name === 'DEFAULT_GATHERING')?.value;

/** Returns true if a play's hosts have facts when its first task runs. */
export function gathersFacts({ entry, loaded: { tags } }: ReadPlay, project: LoadedProject): boolean {
  const isOn = !isNo(entry.gather_facts ?? policyOf(project) !== 'explicit');
  return isOn && isSelected(tags.length === 0 ? ['always'] : tags, project);
}

export const isSetup = ({ task }: TaskNode): boolean => /^(setup|gather_facts)$/.test(task?.module ?? '');

function asSetup(entry: Entry, args: Entry, facts: readonly string[]): Entry {
  const given = Object.fromEntries(Object.entries(args).filter(([, value]) => value !== undefined));
  gatheredFacts.set(given, facts);
  return setAction(entry, 'setup', given);
}

/** Returns the plays that start with `setup`. The policy `smart` gathers the facts of each host only once. */
function gatheringPlays({ project, roots }: Playbook): readonly ReadPlay[] {
  const plays = [...roots.keys()].filter((play) => gathersFacts(play, project));
  if (policyOf(project) !== 'smart') return plays;
  return plays.filter(({ loaded }, index) => {
    const known = new Set(plays.slice(0, index).flatMap((play) => play.loaded.hosts));
    return loaded.hosts.some((host) => !known.has(host));
  });
}

/** Returns the variables that select files of the project. */
function namesNeededByPlan(flow: VariableFlow): readonly string[] {
  const selectors = flow.nodes.map(({ entry, task }) => [
    entry.with_fileglob,
    entry.with_first_found,
    /^include/.test(task?.module ?? '') ? task?.given : task?.given.src,
  ]);
  return flow.closure(namesInTexts(selectors));
}

/** Runs Ansible's `setup` where Ansible would, if tasks read facts that the agent cannot provide exactly. */
export function gatherFacts(playbook: Playbook): void {
  const {
    roots,
    definitions,
    plan: { flow },
  } = playbook;
  const renames = flow.nodes.some(({ task }) =>
    /^hostname |hostnamectl/.test(`${task?.module} ${task?.given._raw_params ?? task?.given.cmd}`),
  );
  // A result would override a variable of the same name. A play's own keywords also apply to `setup`.
  const isUsable = (name: string) =>
    !definitions.some((values) => Object.hasOwn(values, name)) &&
    ![...roots.values()].some(({ entry }) => flow.namesOf(entry).includes(name));
  // A task may rename the host. If the plan itself needs the name, the host can only check that it still applies.
  const inPlan = namesNeededByPlan(flow);
  const hostNames = renames ? ['ansible_hostname', 'ansible_nodename'] : [];
  const candidates = [...INEXACT_FACTS, ...hostNames.filter((name) => !inPlan.includes(name))].filter(isUsable);
  const sharesFqdn = flow.nodes.some((node) => sharedNamesOf(node, playbook).includes('ansible_fqdn'));
  const [plays, gathering] = [[...roots], gatheringPlays(playbook)];
  for (const [index, [play, root]] of plays.entries()) {
    const readers = plays.slice(index).filter(([other]) => other === play || !gathering.includes(other));
    const read = new Set(readers.flatMap(([, own]) => nodesOf(own)).flatMap(({ entry }) => flow.namesOf(entry)));
    const facts = candidates.filter((name) => read.has(name) || (sharesFqdn && name === 'ansible_fqdn'));
    const names = hostNames.filter((name) => read.has(name) && !facts.includes(name));
    if (facts.length + names.length === 0) continue;
    for (const { entry, task } of nodesOf(root).filter(isSetup))
      asSetup(
        entry,
        { ...task?.given, parallel: undefined },
        candidates.filter((name) => flow.isRead(name)),
      );
    if (!gathering.includes(play)) continue;
    const { gather_subset, gather_timeout, fact_path } = play.entry;
    const keywords = { name: 'Gathering Facts', ...(names.length > 0 && { register: GATHERED }) };
    const setup = asSetup(keywords, { gather_subset, gather_timeout, fact_path }, facts);
    const checks = names.map((name) => checkOfReading(name, `${GATHERED}.ansible_facts`));
    const wait = renames && index > 0 ? waitForChecks('ansible_fqdn', play, playbook) : [];
    prependTo(play, [setup, ...checks, ...(sharesFqdn ? [checkOfReading('ansible_fqdn'), ...wait] : [])]);
  }
}
