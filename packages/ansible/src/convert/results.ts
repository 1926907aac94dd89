import { namesIn, namesInTexts } from '../jinja/names.ts';
import type { Context } from './context.ts';
import { isNo, isOnlyForChecks } from './keywords.ts';
import { loopKeyword } from './loop.ts';
import { isCommand, READ_ONLY_MODULES } from './module-categories.ts';
import { type Condition, conditionsOf } from './names.ts';
import type { Entry, Task } from './read-task.ts';

/** Returns the members that a condition reads from a registered result, such as `rc` for `result.rc` or `failed` for `result is failed`. */
export function membersRead(text: string, name: string): readonly string[] {
  const pattern = new RegExp(`(?<![\\w.])${name}(?:\\.(\\w+)|\\[['"](\\w+)|\\s+is\\s+(?:not\\s+)?(\\w+))`, 'g');
  return [...text.matchAll(pattern)].map((match) => match[1] ?? match[2] ?? match[3] ?? '');
}

const ALWAYS_KNOWN = /^(defined|undefined|skip|skipped|item|results)$/;
const CHANGE = /^changed?$/;
const FAILURE = /^(failed|failure|succeeded|success|successful)$/;

/** Returns the reason why a condition cannot read this member of a task's result, if any. */
export function memberReason(
  name: string,
  member: string,
  { module, keywords, isAssumedReadOnly }: Task,
): string | undefined {
  const { changed_when: changed, ignore_errors: ignored, run_once: once } = keywords;
  if (ALWAYS_KNOWN.test(member)) return undefined;
  if (once !== undefined && !isNo(once)) return `${name} is only known on the host that ran its \`run_once\` task`;
  if (READ_ONLY_MODULES.test(module)) return `uses the result of ${module}, which has no equivalent`;
  if (CHANGE.test(member)) {
    if (isAssumedReadOnly) return `${name} comes from a command that only reads, and never counts as changed`;
    const isExact = changed === undefined || changed === false || (changed === true && isCommand(module));
    return isExact ? undefined : `whether ${name} has changed depends on its \`changed_when\``;
  }
  if (module === 'stat') return undefined;
  if (isCommand(module) && changed === false) {
    return FAILURE.test(member) || ['rc', 'stdout'].includes(member)
      ? undefined
      : `${name}.${member} is only known on the host`;
  }
  if (FAILURE.test(member) && (!ignored || isOnlyForChecks(ignored))) return undefined;
  const advice = isCommand(module) ? '. If its command only reads, give it `changed_when: false`' : '';
  return `${name}.${member} is only known on the host${advice}`;
}

/** Follows the results that tasks register, in the order in which the tasks are converted. */
export class Results {
  readonly #context: Pick<Context, 'usage' | 'hasDefault'>;
  readonly #latest = new Map<string, Task>();

  constructor(context: Pick<Context, 'usage' | 'hasDefault'>) {
    this.#context = context;
  }

  record(task: Task): void {
    if (typeof task.keywords.register === 'string' && !task.isLocal) this.#latest.set(task.keywords.register, task);
  }

  /** Returns the tasks that may have registered a name. If this file has not done so yet, any task may have. */
  #tasksOf(name: string): readonly Task[] {
    const latest = this.#latest.get(name);
    return latest === undefined ? this.#context.usage.registeredBy(name) : [latest];
  }

  /** Returns the reason why an entry's use of a result can't be converted, if any. */
  reason(entry: Entry, task: Task | undefined): string | undefined {
    const conditions = [...conditionsOf(entry.when), ...conditionsOf(task?.module === 'assert' ? task.given.that : [])];
    const reasons = conditions.flatMap(({ text, node }) =>
      namesIn(node).flatMap((name) =>
        this.#tasksOf(name).flatMap((source) =>
          membersRead(text, name)
            .filter((member) => CHANGE.test(member) || !this.#context.usage.reads.has(name))
            .flatMap((member) => memberReason(name, member, source) ?? []),
        ),
      ),
    );
    return reasons[0] ?? this.#valueReason(entry, task);
  }

  /** Another task's result is only known on the host, so it can be used in a condition but not in a value. */
  #valueReason(entry: Entry, task: Task | undefined): string | undefined {
    if (task === undefined) return undefined;
    const keyword = loopKeyword(entry);
    const loop = keyword === undefined ? undefined : entry[keyword];
    const isResults = typeof loop === 'string' && /^\{\{\s*\w+\.results\s*\}\}$/.test(loop);
    const { that: _, ...given } = task.given;
    const read = [task.module === 'set_fact' ? [] : given, isResults ? [] : loop, entry.environment].flatMap(
      namesInTexts,
    );
    const { usage, hasDefault } = this.#context;
    const name = read.find(
      (variable) => usage.registered.has(variable) && !usage.reads.has(variable) && !hasDefault(variable),
    );
    return name && `uses the registered result ${name}, which is only known on the host`;
  }

  /** Returns how a condition depends on the host: through another task's change, through a check, or not at all. */
  dependence({ text, node }: Condition): 'change' | 'check' | undefined {
    const { registered, reads } = this.#context.usage;
    const names = namesIn(node).filter((name) => registered.has(name) && !reads.has(name));
    const members = names.flatMap((name) => (this.#tasksOf(name).length === 0 ? ['value'] : membersRead(text, name)));
    if (members.some((member) => CHANGE.test(member))) return 'change';
    return members.some((member) => !ALWAYS_KNOWN.test(member)) ? 'check' : undefined;
  }
}
