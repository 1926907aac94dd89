import { setTimeout as sleep } from 'node:timers/promises';
import { type DiagnosticText, diagnostic, joinDiagnostics } from '@rolecall/protocol/diagnostic';
import {
  type Host,
  type Observed,
  type ParamsOf,
  type Provider,
  pendingRestarts,
  ResourceError,
} from '@rolecall/roles/provider';
import { JinjaError } from '../jinja/error.ts';
import { type Dict, isList } from '../jinja/values.ts';
import { dateTimeFact } from './date-time.ts';
import { Execution, SKIPPED } from './execution.ts';
import { failedItem, failureReason } from './failure.ts';
import { predictor } from './predict.ts';
import type { ansibleTask } from './resource.ts';
import { runModule } from './run-module.ts';
import { openResults, sealResults } from './shared-results.ts';
import type { TaskSpec } from './spec.ts';
import { Store, writePrivate } from './store.ts';

type Params = ParamsOf<typeof ansibleTask>;

const idOf = ({ name }: Params): string => `ansible.task:${name}`;

const changesOf = async (host: Host, params: Params): Promise<readonly string[]> =>
  params.follows === undefined ? [] : (await pendingRestarts(host, idOf(params))).map(({ because }) => because);

async function startPlay(host: Host, { directory, play }: Params, start: NonNullable<Params['start']>): Promise<void> {
  const store = new Store(host, directory, play);
  await store.write('launcher', start.launcher);
  for (const [name, packed] of Object.entries(start.modules))
    await store.write(`module-${name}`, JSON.stringify(packed));
  if (start.keepsFacts) return;
  const facts: Record<string, unknown> = {};
  for (const earlier of start.factsFrom) Object.assign(facts, await new Store(host, directory, earlier).facts());
  const date_time = dateTimeFact(new Date());
  const gathered = { ...(facts.ansible_facts as Dict), date_time };
  await store.saveFacts({ ...facts, ansible_date_time: date_time, ansible_facts: gathered });
}

async function passesGuard(host: Host, { guard }: TaskSpec, name: string): Promise<boolean> {
  if (guard === undefined) return true;
  const { exitCode, timedOut } = await host.query(['sh', '-c', guard]);
  if (timedOut) throw new ResourceError('command_failed', `${name}: the check behind its condition timed out`);
  return exitCode === 0;
}

function failure(name: string, result: Dict, { noLog }: TaskSpec): ResourceError {
  const hint = 'Fix the error and apply again. Earlier steps remain applied.';
  if (noLog) return new ResourceError('command_failed', `${name} failed; \`no_log\` hides the reason`, { hint });
  const item = failedItem(result);
  const lastLines = [item.stdout_lines, item.stderr_lines].flatMap((lines) => (isList(lines) ? lines.slice(-10) : []));
  const detail = failureReason(result);
  return new ResourceError('command_failed', `${name} failed: ${detail}`, { hint, lastLines: lastLines.map(String) });
}

const UNCHANGED = { changed: false } as const;

/** A string is a warning, for example about an ignored failure. Undefined means that it made a change. */
type Outcome = DiagnosticText | { readonly changed: false; readonly warning?: DiagnosticText } | undefined;

async function runTask(host: Host, params: Params, task: TaskSpec): Promise<Outcome> {
  const { name, directory, play, runOn, marker } = params;
  const store = new Store(host, directory, play);
  const [facts, changed] = [await store.facts(), await changesOf(host, params)];
  const settle = async () => params.follows && (await host.settle(idOf(params)));
  if (Object.entries(task.flags).some(([flag, isSet]) => Object.hasOwn(facts, flag) !== isSet)) {
    await settle();
    return UNCHANGED;
  }
  const execution = new Execution({ name, ...task }, facts, changed);
  const isDue = (runOn?.some((id) => changed.includes(id)) ?? true) && (await passesGuard(host, task, name));
  const warnings: DiagnosticText[] = [];
  const warn = (warning: DiagnosticText) => warnings.push(warning);
  const result = isDue
    ? await execution.run({ run: (request) => runModule(host, store, request, warn), sleep })
    : SKIPPED;
  execution.register(result);
  const error = result.failed === true ? failure(name, result, task) : undefined;
  const isFatal = error !== undefined && !task.ignoreErrors;
  if (isFatal && task.catches === undefined) throw error;
  if (isFatal) execution.catch(result, error.message);
  if (marker !== undefined && result.changed === true && error === undefined) await writePrivate(host, marker, '');
  await store.saveFacts(execution.facts);
  await settle();
  if (error !== undefined)
    return diagnostic('task_failed', `${error.message} (${isFatal ? 'handled by its block' : 'ignored'})`);
  if (execution.differences.size > 0) {
    const warning = joinDiagnostics([...warnings, ...execution.differences]);
    return result.changed === true ? warning : { ...UNCHANGED, warning };
  }
  if (warnings.length > 0 && /^(command|shell|script|raw)$/.test(task.module)) return warnings[0];
  return result.changed === true ? warnings[0] : UNCHANGED;
}

async function transfer(host: Host, { directory, play, send, receive }: Params): Promise<Outcome> {
  const store = new Store(host, directory, play);
  const facts = await store.facts();
  if (send !== undefined) {
    const results = Object.entries(facts).filter(([name]) => send.names.includes(name));
    await writePrivate(host, send.path, sealResults(Object.fromEntries(results), send.key));
  }
  if (receive !== undefined) await store.saveFacts({ ...facts, ...openResults(receive.sealed, receive.key) });
  return UNCHANGED;
}

async function write(host: Host, params: Params): Promise<Outcome> {
  const task = params.task as unknown as TaskSpec;
  try {
    if (params.send ?? params.receive) return await transfer(host, params);
    return params.start === undefined
      ? await runTask(host, params, task)
      : void (await startPlay(host, params, params.start));
  } catch (error) {
    if (!(error instanceof JinjaError)) throw error;
    throw new ResourceError('command_failed', `${params.name} cannot be evaluated on the host: ${error.message}`);
  }
}

/** A handler that was not notified has nothing to do, unless it must register that it was skipped. */
const isIdle = async (host: Host, params: Params): Promise<boolean> =>
  params.runOn !== undefined && params.task?.register === undefined && (await changesOf(host, params)).length === 0;

interface State {
  readonly done: boolean;
  /** Only set if check mode has found a change, or has failed. Drift checks look for it. */
  readonly checkMode?: string;
  readonly content?: string;
}

/** Only the module knows the desired state, so `read` passes it on to `want`. */
const predicted = new WeakMap<Params, Partial<State>>();

/** A plan reads all tasks that can be checked in one batch, which starts with the resource that has their modules. */
async function read(host: Host, resources: readonly Params[]): Promise<readonly Observed<State>[]> {
  const start = resources[0]?.start;
  const predict = host.isPlan && start && predictor(host, start);
  // Each part of a play is planned on its own, so check the tasks again whose results this one reads.
  for (const task of start?.earlier ?? []) await predict?.(task as unknown as TaskSpec);
  const found: Observed<State>[] = [];
  for (const params of resources) {
    const prediction = params.task && (await predict?.(params.task as unknown as TaskSpec));
    predicted.set(params, prediction?.changed ? { checkMode: 'ok', content: prediction.after } : {});
    if (prediction?.changed)
      found.push({
        is: 'present',
        state: { done: true, checkMode: prediction.hasFailed ? 'failed' : 'changed', content: prediction.before },
      });
    else
      found.push(
        prediction || (await isIdle(host, params)) ? { is: 'present', state: { done: true } } : { is: 'absent' },
      );
  }
  return found;
}

/** Runs tasks that depend on what earlier tasks found. An apply runs them whatever its plan has predicted. */
export const provider: Provider<Params, State> = {
  action: 'run',
  provable: () => false,
  repeatable: ({ changesNothing = false }) => changesNothing,
  changesNothing: ({ changesNothing = false }) => changesNothing,
  listensTo: ({ follows = [] }) => follows.map((because) => ({ action: 'run', because })),
  warnings({ notifies, start }, state) {
    // The controller recognizes this warning, and then applies even an empty plan.
    if (start?.runsAlways)
      return [
        diagnostic(
          'runs_on_every_apply',
          'check mode cannot see the effects of earlier tasks, so each host task runs on every apply',
          'expect the apply to change more than the plan shows',
        ),
      ];
    return notifies === undefined || (state?.done && !state.checkMode)
      ? []
      : [diagnostic('may_trigger_handler', `if it changes something, it triggers ${notifies.join(', ')}`)];
  },
  textProperties: ['content'],
  want: (params) => ({ done: true, ...predicted.get(params) }),
  read,
  async write(host, changes) {
    const outcomes: Outcome[] = [];
    for (const { params } of changes) outcomes.push(await write(host, params));
    const warning = outcomes.findLast((outcome) => typeof outcome === 'string');
    return warning ?? (outcomes.includes(undefined) ? undefined : outcomes.at(-1));
  },
  /** A task's effects can't be undone. */
  async remove() {},
};
