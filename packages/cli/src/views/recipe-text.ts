import type { RunEventOf, StepNode } from '@rolecall/protocol';
import { durationText } from '@rolecall/protocol/duration';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { commandOf, recipeTitle } from '@rolecall/protocol/recipe-title';
import type { InstanceView, RunView } from '@rolecall/protocol/run-view';
import { printable } from './printable.ts';
import type { Style } from './style.ts';

/** A run node that is a recipe step. */
interface StepView extends InstanceView {
  readonly step: StepNode;
}

const isStep = (view: InstanceView): view is StepView => view.step !== undefined;

/** Lists the steps of a recipe, marking those that are already done and the point of no return. */
export function recipeLines(run: RunView, style: Style): readonly string[] {
  const { created } = run;
  if (created?.intent.is !== 'recipe') return [];
  const steps = [...run.instances.values()].filter(isStep);
  const numbers = [...new Set(steps.map(({ step }) => step.number))].sort((a, b) => a - b);
  const lines = numbers.flatMap((number) =>
    stepLines(
      steps.filter(({ step }) => step.number === number),
      style,
    ),
  );
  return [style.bold(headline(created)), ...lines];
}

function headline({ intent, resumes }: RunEventOf<'created'>): string {
  if (intent.is === 'recipe' && intent.recipe === 'runbook') return printable(commandOf(intent));
  const title = intent.is === 'recipe' ? recipeTitle(intent) : '';
  return resumes === null ? title : `${title}  (resuming run ${resumes})`;
}

function stepLines(views: readonly StepView[], style: Style): readonly string[] {
  const [first] = views;
  if (first === undefined) return [];
  const { step } = first;
  const border = step.noReturn === null ? [] : [style.red(`  -- point of no return: ${printable(step.noReturn)} --`)];
  return [...border, `  ${mark(first, style)} ${stepTitle(step)}  ${style.dim(`(${describeHosts(views)})`)}`];
}

function mark({ step, planned }: StepView, style: Style): string {
  if (step.does === 'require') return style.green('checked:');
  // A clean-up looks done only because the earlier steps have not run yet.
  if (step.always) return 'finally:';
  return step.does === 'run' && planned?.outcome === 'ok' ? `${step.number}. already done:` : `${step.number}.`;
}

const stepTitle = ({ does, title, limitMs }: StepNode): string =>
  does === 'wait' ? `wait until ${printable(title)} (timeout: ${durationText(limitMs)})` : printable(title);

function describeHosts(views: readonly StepView[]): string {
  const [first] = views;
  const { does } = first?.step ?? {};
  const hosts = first?.job?.hosts ?? views.map(({ instance }) => partsOfInstance(instance).host);
  if (does === 'confirm') return 'waits for confirmation';
  if (does === 'apply') return `apply on ${hosts.join(', ')}`;
  if (does === 'remove') return `remove from ${hosts.join(', ')}`;
  return `${does === 'run' ? 'on' : 'checked on'} ${hosts.join(' or ')}`;
}
