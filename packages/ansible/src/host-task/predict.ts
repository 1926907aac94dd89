import type { Host } from '@rolecall/roles/provider';
import { type Dict, isDict } from '../jinja/values.ts';
import { Execution } from './execution.ts';
import type { ModuleRequest } from './module-request.ts';
import { inputOf, resultIn } from './run-module.ts';
import type { TaskSpec } from './spec.ts';

/** The controller waits three minutes for a part of a plan. */
const MAX_DURATION_MS = 120_000;

/** The outcome of a task in check mode, with the texts to compare. */
export interface Prediction {
  changed: boolean;
  hasFailed?: true;
  before: string;
  after: string;
}

interface Programs {
  readonly launcher: string;
  readonly modules: Readonly<Record<string, object>>;
}

const unknown = (): Promise<never> => Promise.reject(new Error('check mode cannot predict this task'));

const shown = (side: unknown = ''): string => (typeof side === 'string' ? side : `${JSON.stringify(side, null, 1)}\n`);

/** Returns a function that checks the tasks of a play in order. It resolves to undefined if the outcome is unknown. */
export function predictor(host: Host, { launcher, modules }: Programs) {
  const deadline = Date.now() + MAX_DURATION_MS;
  const facts: Record<string, unknown> = {};

  async function runInCheckMode(request: ModuleRequest): Promise<Dict> {
    const { module, args } = request;
    const hasGuard = /^(command|shell)$/.test(request.action ?? '') && (args.creates ?? args.removes) !== undefined;
    const isAction =
      (/^(command|unarchive|get_url)$/.test(module) && !hasGuard) ||
      args.update_cache ||
      /^(touch|restarted|reloaded)$/.test(String(args.state));
    if (isAction) return unknown();
    if (Date.now() > deadline) return { failed: true };
    const { stdout } = await host.query(['python3', '-I', '-c', launcher], {
      input: inputOf(request, modules[module]),
    });
    const result = resultIn(stdout) ?? { failed: true };
    return result.skipped ? unknown() : result;
  }

  return async (task: TaskSpec): Promise<Prediction | undefined> => {
    const { check } = task;
    if (check === undefined) return undefined;
    if (Object.entries(task.flags).some(([flag, isSet]) => !isSet && facts[flag]))
      return { changed: false, before: '', after: '' };
    const prediction: Prediction = { changed: false, before: '', after: '' };
    const run = async (request: ModuleRequest) => {
      const result = await runInCheckMode(request);
      // The task may still succeed after the earlier ones, but the host is not known to be as wanted.
      if (result.failed && !(task.ignoreErrors || task.failedWhen || task.catches)) prediction.hasFailed = true;
      if (result.failed) return unknown();
      prediction.changed ||= result.changed === true;
      for (const { before, after, prepared } of result.changed && check.showsDiff
        ? [result.diff].flat().filter(isDict)
        : []) {
        prediction.before += shown(before);
        prediction.after += shown(after ?? prepared);
      }
      return result;
    };
    const hasInputs = check.needs.every((name) => Object.hasOwn(facts, name));
    const execution = new Execution(task, facts);
    // The plan then lists the task, and the apply reports any error.
    const result = hasInputs ? await execution.run({ run, sleep: unknown }).catch(() => undefined) : undefined;
    const isKnown = result !== undefined && !result.failed && (prediction.changed || !result.changed);
    // In check mode, the result of a change is incomplete.
    if (isKnown && !prediction.changed) Object.assign(facts, execution.facts);
    else for (const name of check.sets) delete facts[name];
    if (prediction.hasFailed) return { ...prediction, changed: true };
    return isKnown ? prediction : undefined;
  };
}
