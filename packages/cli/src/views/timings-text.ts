import type { CommandStep } from '@rolecall/protocol';
import { type CriticalPath, type PathStep, stepText } from '@rolecall/protocol/critical-path';
import { titleOf } from '@rolecall/protocol/id-parts';
import { table } from './table.ts';

/** Shorter steps count in the totals, but get no row. */
const MIN_STEP_MS = 100;

const seconds = (ms: number): string => `${(ms / 1_000).toFixed(1)}s`;

export interface Timings extends CriticalPath {
  /** The steps of the command before the run. `totalMs` and `startMs` do not include it. */
  readonly commandSteps?: readonly CommandStep[] | undefined;
}

const sumOf = (steps: readonly { readonly ms: number }[]): number => steps.reduce((sum, { ms }) => sum + ms, 0);

/** Formats the command's steps before a run, if they were recorded, and the run's critical path. */
export function timingsText({ commandSteps, ...path }: Timings): string {
  if (commandSteps === undefined) return pathText(path);
  const rows = commandSteps.map(({ name, ms }) => [`${(ms / 1_000).toFixed(2)}s`, name]);
  const beforeMs = sumOf(commandSteps);
  const total = `Whole command ${seconds(beforeMs + path.totalMs)}, of which ${seconds(beforeMs)} before the run\n`;
  return `Before the run:\n${table(['TIME', 'STEP'], rows)}\n${pathText(path)}${total}`;
}

/** Formats a run's critical path, with the slow resources of each stage, and totals. */
function pathText({ totalMs, unaccountedMs, steps }: CriticalPath): string {
  const rows = steps.filter(({ ms }) => ms >= MIN_STEP_MS).flatMap(rowsOf);
  const totals = [...Map.groupBy(steps, ({ kind }) => kind)]
    .filter(([kind]) => kind !== 'unaccounted')
    .map(([kind, group]) => `${kind} ${seconds(sumOf(group))}`);
  const percent = totalMs === 0 ? 0 : Math.ceil((100 * unaccountedMs) / totalMs);
  totals.push(`not accounted for ${seconds(unaccountedMs)} (${percent}%)`);
  return `Critical path:\n${table(['START', 'TIME', 'INSTANCE', 'STEP'], rows)}\nTotal ${seconds(totalMs)}: ${totals.join(', ')}\n`;
}

function rowsOf(step: PathStep): string[][] {
  const { startMs, ms, instance, resources = [] } = step;
  return [
    [seconds(startMs), seconds(ms), instance === undefined ? '' : titleOf(instance), stepText(step)],
    ...resources.map(({ kind, key, ms }) => ['', '', '', `${seconds(ms).padStart(6)} ${kind} ${key}`]),
  ];
}
