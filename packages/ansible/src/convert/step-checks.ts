import { HOST_VALUE } from '../jinja/host-filters.ts';
import { argumentErrorsIn, missingFiltersIn } from '../jinja/index.ts';
import { inTexts, namesIn, namesInTexts } from '../jinja/names.ts';
import { isDict } from '../jinja/values.ts';
import { LOOP_NAMES } from '../loops.ts';
import type { Context } from './context.ts';
import { runsAnywhere } from './delegations.ts';
import { isTaskKeyword, type Level, type Verdict, verdictsOn } from './keywords.ts';
import { LANGUAGE } from './language.ts';
import { loopKeyword } from './loop.ts';
import { canUseOriginalModule, decidesChange, noEquivalentReason, outcomeReason } from './module-categories.ts';
import { conditionsOf } from './names.ts';
import { patternErrorsIn } from './pattern-errors.ts';
import { Procedures } from './procedures.ts';
import { type Entry, hasVariableArguments, obstacles, type Task } from './read-task.ts';
import { hasVault } from './read-yaml.ts';
import type { Results } from './results.ts';
import { hostTaskReason } from './write-host-task.ts';

const CHANGED_WHEN_LOST: Verdict = {
  is: 'differs',
  why: '`changed_when` is lost: the command counts as a change whenever it runs',
  impact: 'playbook_detail',
};

const errorsIn = (node: unknown): readonly string[] => [...argumentErrorsIn(node), ...patternErrorsIn(node)];

const needsHost = (entry: Entry): boolean =>
  [...namesInTexts(entry), ...namesIn(conditionsOf(entry.when))].includes(HOST_VALUE);

/** The plan needs to know the arguments of the others, for example to find their files. */
const takesAnyArguments = (task: Task): boolean =>
  canUseOriginalModule(task) && !(task.module in LANGUAGE) && !/^(command|debug|getent|setup|uri)$/.test(task.module);

export function levelOf(task: Task | undefined): Level {
  if (task === undefined) return 'block';
  if (/^include_(tasks|role)$/.test(task.module)) return 'include';
  return /^(import_tasks|import_role|include)$/.test(task.module) ? 'import' : 'task';
}

/** A task or block that is being converted. */
export interface Step {
  readonly entry: Entry;
  /** Undefined for a block. */
  readonly task: Task | undefined;
  readonly level: Level;
  readonly title: string;
  readonly at: string;
}

/** Finds what keeps the steps of a task list from being converted. */
export class StepChecks {
  readonly #context: Context;
  readonly #results: Results;
  readonly #procedures = new Procedures();

  constructor(context: Context, results: Results) {
    this.#context = context;
    this.#results = results;
  }

  verdicts({ entry, task, level }: Step): readonly Verdict[] {
    const { surroundingsOf, delegations, plan, defer } = this.#context.usage;
    const isPlaced = runsAnywhere(task) || delegations?.idOf(entry) !== undefined;
    const obstacle = delegations?.reasonFor(entry);
    const keywords = Object.entries(entry)
      .filter(([name]) => name !== task?.fullName || isTaskKeyword(name))
      .filter(
        ([name]) =>
          !(isPlaced && name === 'delegate_to') && !(runsAnywhere(task) && /^(connection|local_action)$/.test(name)),
      );
    const apply = level === 'include' && isDict(task?.given.apply) ? task.given.apply : {};
    const verdicts: readonly Verdict[] = [
      ...(obstacle === undefined ? [] : [{ is: 'left', why: `\`delegate_to\`: ${obstacle}` } as const]),
      ...verdictsOn({ ...surroundingsOf(entry, level), entry: Object.fromEntries(keywords) }),
      ...verdictsOn(surroundingsOf(apply, 'import')),
      ...(task && decidesChange(task) && plan?.reasonFor(entry) === undefined ? [CHANGED_WHEN_LOST] : []),
    ];
    // A difference that would refuse the playbook only matters if a host runs the task, which the plan finds out.
    const isDeferred = ({ is, impact }: Verdict) => is === 'differs' && impact === undefined && defer?.(entry);
    return verdicts
      .map((verdict): Verdict => (isDeferred(verdict) ? { ...verdict, is: 'left' } : verdict))
      .toSorted((a, b) => Number(b.is === 'omitted') - Number(a.is === 'omitted'));
  }

  /** Returns the reason why a step can't be converted, apart from its keywords. */
  reason({ entry, task, level, at }: Step, scope: string): string | undefined {
    if (obstacles.has(entry)) return obstacles.get(entry);
    if (hasVault([entry.vars, entry.environment])) return 'values encrypted with ansible-vault are not supported';
    const keyword = loopKeyword(entry);
    if (keyword?.startsWith('with_') && !LOOP_NAMES.includes(keyword.slice('with_'.length)))
      return `\`${keyword}\` needs a lookup that is not available: compute the items in TypeScript`;
    const { plan } = this.#context.usage;
    if (task === undefined && entry.block === undefined) return 'the task has no module';
    if (task === undefined) return plan ? undefined : this.#results.reason(entry, task);
    if (hasVariableArguments(task) && !(plan?.isExact && plan.reasonFor(entry) && takesAnyArguments(task)))
      return 'its arguments come from a variable';
    if (
      task.module === 'assert' &&
      typeof task.given.that === 'string' &&
      /^\{\{\s*[\w.]+\s*\}\}\s*$/.test(task.given.that)
    )
      return 'its conditions come from a variable';
    if (task.isLocal) return this.#localReason(entry, task);
    if (this.#lacksFile(entry, task)) return "a role cannot use the playbook's files: move the file into the role";
    if (task.module === 'getent' && !plan) return 'getent sets facts that are only known on the host';
    const filters = [
      ...inTexts([task.given, entry.vars, keyword && entry[keyword]], missingFiltersIn),
      ...conditionsOf(entry.when).flatMap(({ node }) => missingFiltersIn(node)),
    ];
    // A site has filters.ts for them.
    const unknownFilter = this.#context.usage.delegations ? undefined : filters[0];
    const general =
      plan?.conditionReason(entry) ??
      inTexts([task.given, entry.vars, keyword && entry[keyword]], errorsIn)[0] ??
      errorsIn(conditionsOf(entry.when).map(({ node }) => node))[0] ??
      (unknownFilter && `unknown filter ${unknownFilter}`) ??
      (!plan && needsHost(entry) ? `it needs ${HOST_VALUE}` : undefined) ??
      this.#context.sourceError(task.module, String(task.given.remote_src ? '' : (task.given.src ?? '')));
    if (general !== undefined) return general;
    if (plan?.reasonFor(entry) !== undefined) {
      if (level === 'task') return hostTaskReason(entry, task, plan, this.#context);
      const isLoopOnHost = keyword !== undefined && plan.readsRecorded(namesInTexts(entry[keyword]));
      return isLoopOnHost ? 'only the host knows the items of its loop' : undefined;
    }
    return (
      (level === 'task' ? outcomeReason(task) : undefined) ??
      (plan ? undefined : this.#results.reason(entry, task)) ??
      this.#moduleReason(task) ??
      (plan ? undefined : this.#procedures.reason(task, at, scope))
    );
  }

  #localReason(entry: Entry, task: Task): string | undefined {
    const { plan, localReads } = this.#context.usage;
    const why = localReads?.reasonFor(entry) ?? outcomeReason(task) ?? plan?.reasonFor(entry);
    return why && `it runs on the machine that runs Ansible, and a plan cannot answer it: ${why}`;
  }

  #lacksFile(entry: Entry, { module, given }: Task): boolean {
    const { usage, lacksPlaybookFile } = this.#context;
    if (!/^(template|copy|include.*|import_tasks)$/.test(module) || usage.localReads?.isResolved(entry)) return false;
    return lacksPlaybookFile(
      module === 'include_vars' ? JSON.stringify(entry) : String(given.src ?? given.file ?? given._raw_params),
    );
  }

  #moduleReason(task: Task): string | undefined {
    const reason = noEquivalentReason(task);
    if (reason === undefined || !canUseOriginalModule(task)) return reason;
    const error = this.#context.packingError(task.fullName);
    return error && `${reason}, and the Ansible module cannot be used: ${error}`;
  }
}
