import { namesIn } from '../jinja/names.ts';
import { isDict } from '../jinja/values.ts';
import { fitsGuard } from './guard-syntax.ts';
import { isNo } from './keywords.ts';
import { librarySource } from './library-modules.ts';
import { controlOf, loopKeyword } from './loop.ts';
import {
  decidesChange,
  isCommand,
  isReadOnlyCommand,
  NO_OP_MODULES,
  noEquivalentReason,
  outcomeReason,
  READ_ONLY_MODULES,
} from './module-categories.ts';
import { unsupportedParameter } from './parameters.ts';
import { type Entry, endsPlay, isPlanned, type Task } from './read-task.ts';
import { memberReason, membersRead } from './results.ts';
import { ancestorsOf, conditionsIn, namesInOutcomeOf, type TaskNode } from './task-graph.ts';
import type { VariableFlow } from './variable-flow.ts';

/** Returns a node's own and inherited keywords. */
export const keywordsAround = (node: TaskNode): readonly Entry[] =>
  [node, ...ancestorsOf(node)].flatMap(({ entry, task, isLeaf }) =>
    !isLeaf && isDict(task?.given.apply) ? [entry, task.given.apply] : [entry],
  );

export const isOn = (node: TaskNode, keyword: string): boolean =>
  keywordsAround(node).some((keywords) => !isNo(keywords[keyword] ?? false));

/** Only the host knows where a user's home is. Resources for files assume that of root. */
function usesHome(node: TaskNode, { module, given }: Task): boolean {
  if (isCommand(module)) return /^[^/{]/.test(String(given.chdir ?? ''));
  const path = String(given.dest ?? given.path);
  return (
    /^(file|copy|template|stat|lineinfile|blockinfile)$/.test(module) &&
    path.startsWith('~') &&
    (module.endsWith('infile') || /^~[^/]/.test(path) || isOn(node, 'become_user'))
  );
}

/** Ansible's modules expand environment variables in their paths. */
const hasVariableInPath = ({ module, given }: Task): boolean =>
  [
    ...[given.chdir, given.creates, given.removes],
    ...(/^(file|copy|template|stat|lineinfile|blockinfile|get_url|unarchive)$/.test(module)
      ? [given.dest, given.path]
      : []),
  ].some((path) => /\$\{?[A-Za-z_]/.test(String(path).replace(/\{\{.*?\}\}/g, ' ')));

/** A resource notifies whenever it has done something, but Ansible goes by the task's outcome. */
function notifyReason(node: TaskNode, { module, keywords }: Task): string | undefined {
  if (!isOn(node, 'notify') || NO_OP_MODULES.includes(module)) return undefined;
  if (isCommand(module) && isOn(node, 'ignore_errors')) return '`ignore_errors` combined with `notify`';
  const changed = keywords.changed_when ?? false;
  return changed === false || (changed === true && isCommand(module))
    ? undefined
    : '`changed_when` combined with `notify`';
}

/** Modules whose resources show no values in plans and logs, so that `no_log` has nothing to hide. */
const SHOWS_NO_VALUES = /^(apt|dnf|yum|package|service|systemd.*|file|stat|group|set_fact|include_vars|meta)$/;
/** Modules that become commands, which a change can trigger. */
const CAN_BE_TRIGGERED = /^(service|systemd.*|fail|assert|pause|stat|meta|include_vars)$/;
/** Ansible edits the target of a link, whereas a `file` resource refuses to. */
const USUAL_LINK = /^\/etc\/(resolv\.conf$|.*-enabled\/)/;
const CHANGE = /^changed?$/;

/** Returns why a task's arguments need the original module. They may or may not have been evaluated. */
export function argumentReason(node: TaskNode, task: Task): string | undefined {
  const { module } = task;
  if (module === 'lineinfile' && String(task.given.line).includes('\n')) return 'its line has a line break';
  if (module.endsWith('infile') && USUAL_LINK.test(String(task.given.path ?? task.given.dest)))
    return 'its path is usually a symbolic link';
  if (
    module === 'unarchive' &&
    isNo(task.given.copy ?? true) &&
    /"(owner|group|mode)":/.test(JSON.stringify(task.given))
  )
    return 'only its module can set the permissions of the extracted files';
  if (usesHome(node, task) && !task.isLocal) return 'its path depends on the home of a user';
  if (hasVariableInPath(task) && !task.isLocal) return 'its path has an environment variable';
  if (/^(copy|template)$/.test(module) && (task.given.directory_mode ?? task.given.attributes) !== undefined)
    return 'only its module can set `directory_mode` and `attributes`';
  return undefined;
}

/** Finds the tasks that no ordinary resource can stand for, whatever the other tasks become. */
export class HostTaskReasons {
  readonly #flow: VariableFlow;
  readonly #reads: ReadonlySet<string>;

  /** @param reads the results that can be read before the plan */
  constructor(flow: VariableFlow, reads: ReadonlySet<string>) {
    this.#flow = flow;
    this.#reads = reads;
  }

  readonly #isLate = (name: string): boolean => this.#flow.isResult(name) && !this.#reads.has(name);

  /** Returns whether a node depends on anything that only the host knows, and whether that includes a change. */
  dependence(node: TaskNode): { readonly isGuarded: boolean; readonly isTriggered: boolean } {
    const members = [node, ...ancestorsOf(node)].flatMap(({ conditions }) =>
      conditions.flatMap(({ text, node: expression }) =>
        namesIn(expression)
          .filter(this.#isLate)
          .flatMap((name) => [...membersRead(text, name), ...(/^(services|packages)$/.test(name) ? ['list'] : [])]),
      ),
    );
    const isTriggered = node.isHandler || members.some((member) => CHANGE.test(member));
    return { isTriggered, isGuarded: isTriggered || members.some((member) => !/^((un)?defined|skip.*)$/.test(member)) };
  }

  /** Returns why the host must evaluate a task, or the conditions of a block or include. */
  reasonFor(node: TaskNode): string | undefined {
    const { entry, task, isLeaf } = node;
    if (!NO_OP_MODULES.includes(task?.module ?? '') && this.#comparesSecret(node))
      return 'its condition reads a secret';
    if (task === undefined || !isLeaf) return this.#resultReason(node);
    const { module } = task;
    if (/^(debug|ping|setup)$/.test(module))
      return outcomeReason(task) ||
        (entry.changed_when && isOn(node, 'notify')) ||
        this.#flow.isRead(String(entry.register))
        ? 'other tasks depend on its outcome'
        : undefined;
    const { isGuarded, isTriggered } = this.dependence(node);
    const isIdle = READ_ONLY_MODULES.test(module) || NO_OP_MODULES.includes(module);
    if ((isOn(node, 'rescue') || isOn(node, 'always')) && !NO_OP_MODULES.includes(module))
      return 'its block has `rescue` or `always`';
    if (/^(script|getent|reboot|synchronize)$/.test(module)) return `no resource does what ${module} does`;
    if (librarySource(node)?.includes('module_utils') === false) return 'its module has no check mode';
    if (READ_ONLY_MODULES.test(module) && librarySource(node) !== undefined) return 'its module may change the host';
    if (isOn(node, 'no_log') && !SHOWS_NO_VALUES.test(module) && !isIdle) return '`no_log` must hide its values';
    // A `command` resource rejects that, because the host's other users can see it, as they could under Ansible.
    if (isCommand(module) && this.#flow.hasSecret([task.given, entry[loopKeyword(entry) ?? '']]))
      return 'its command line has a secret, which other users of the host can see';
    const argument = argumentReason(node, task);
    if (argument !== undefined) return argument;
    if (
      isCommand(module) &&
      entry.register !== undefined &&
      keywordsAround(node).some(({ check_mode: mode }) => isNo(mode ?? true))
    )
      return 'it has `check_mode: false`, so a plan must not run it';
    if ((controlOf(entry).pause ?? controlOf(entry).break_when) !== undefined && !NO_OP_MODULES.includes(module))
      return 'its loop pauses or ends early';
    if ((isPlanned(task) || module === 'include_vars' || endsPlay(task)) && isGuarded)
      return 'only the host can evaluate its condition';
    const canBeTriggered =
      (isCommand(module) || CAN_BE_TRIGGERED.test(module)) && noEquivalentReason(task) === undefined;
    if (isTriggered && !canBeTriggered && !isIdle) return 'it runs in response to a change';
    const outcome = outcomeReason(task) ?? notifyReason(node, task);
    if (outcome !== undefined) return `it has ${outcome.replace(/:.*/, '')}`;
    // `raw` often installs the Python that host tasks need.
    if (decidesChange(task) && module !== 'raw') return 'it has `changed_when`';
    const parameter = /^(copy|template)$/.test(module) ? unsupportedParameter(module, task.given) : undefined;
    if (parameter !== undefined && /^`(mode: |validate|force)/.test(parameter)) return `it has ${parameter}`;
    return isIdle && entry.register === undefined ? undefined : this.#resultReason(node);
  }

  /** A plan knows that a secret is defined and not empty, but nothing else about it. */
  #comparesSecret({ conditions }: TaskNode): boolean {
    return conditions.some(
      ({ text }) => /[!=]= *['"][^'"]|\| *(bool|int)\b/.test(text) && this.#flow.hasSecret([`{{ ${text} }}`]),
    );
  }

  #resultReason(node: TaskNode): string | undefined {
    const flow = this.#flow;
    const conditions = conditionsIn(node);
    // An assertion becomes a task that runs if it is false.
    const expressions = conditions.map(({ node: of }, i) =>
      i < node.conditions.length ? of : ({ is: 'not', of } as const),
    );
    const direct = namesIn(expressions);
    const indirect = flow.closure([...direct.flatMap((name) => flow.referencesOf(name)), ...namesInOutcomeOf(node)]);
    const membersOf = (name: string) => conditions.flatMap(({ text }) => membersRead(text, name));
    const isTriggered = node.isHandler || node.parents.some((parent) => this.dependence(parent).isTriggered);
    const name =
      [...flow.namesInValuesOf(node.entry), ...indirect].find(this.#isLate) ??
      direct.find((other) =>
        flow.producersOf(other).some((producer) => !this.#provides(producer, other, membersOf(other))),
      ) ??
      (fitsGuard(expressions, this.#isLate, isTriggered) ? undefined : direct.find(this.#isLate));
    return name && `it reads ${name}`;
  }

  /** Returns true if a guard can find out these members of a task's result. */
  #provides(producer: TaskNode, name: string, members: readonly string[]): boolean {
    const { task, entry } = producer;
    if (task === undefined || isPlanned(task)) return true;
    if (members.some((member) => /^skip/.test(member)) && this.dependence(producer).isGuarded) return false;
    if (entry.delegate_to !== undefined || (loopKeyword(entry) !== undefined && isReadOnlyCommand(task))) return false;
    return members
      .filter((member) => this.#isLate(name) || CHANGE.test(member))
      .every((member) => memberReason(name, member, task) === undefined);
  }

  /** A host task can find out whether ordinary resources have changed, but nothing else about them. */
  canWatch({ entry, task, isLeaf }: TaskNode, name: string): boolean {
    const { name: _, register: __, ...keywords } = entry;
    const text = JSON.stringify(keywords).replaceAll('\\n', ' ');
    const members = membersRead(text, name);
    const isExact = (producer: TaskNode) =>
      producer.task !== undefined &&
      !isPlanned(producer.task) &&
      !isReadOnlyCommand(producer.task) &&
      this.#provides(producer, name, members);
    return (
      isLeaf &&
      !/^(include_vars|meta)$/.test(task?.module ?? '') &&
      members.length === text.match(new RegExp(`(?<![\\w.])${name}\\b`, 'g'))?.length &&
      members.every((member) => /^(changed?|defined|succe\w+)$/.test(member)) &&
      this.#flow.producersOf(name).every(isExact)
    );
  }
}
