import { foldNames } from '@rolecall/protocol/fold-names';
import { titleOf } from '@rolecall/protocol/id-parts';
import type { InstanceView, RunView } from '@rolecall/protocol/run-view';
import { standingOf } from '@rolecall/protocol/standing';
import { printable } from './printable.ts';
import { since } from './since.ts';
import { paintOutcome, type Style } from './style.ts';

/** A shorter silence is not worth a word, in milliseconds. */
export const QUIET_MS = 60_000;

/** The state has its place beside the names, also on a narrow terminal. */
const WIDEST = 36;

/**
 * The live picture of a run: a line for all instances that stand alike, those that work first, at most as many as fit. `quietMs`: for how long
 * nothing new has come.
 */
export function treeLines(run: RunView, style: Style, rows: number, quietMs = 0): readonly string[] {
  const views = [...run.instances.values()];
  const busy = views.filter(({ doing }) => doing !== 'waiting' && doing !== 'ended');
  const waiting = views.filter(({ doing }) => doing === 'waiting');
  const ended = views.length - busy.length - waiting.length;
  const told = [...busy, ...waiting].map((view) => ({ title: titleOf(view.instance), state: state(view, run, style) }));
  const shown = [...Map.groupBy(told, (one) => one.state)].slice(0, Math.max(1, rows - 1)).map(([same, those]) => {
    const titles = those.map(({ title }) => title);
    return { titles: foldNames(titles, WIDEST), same };
  });
  const width = Math.max(0, ...shown.map(({ titles }) => titles.length));
  const quiet = quietMs < QUIET_MS ? '' : `, nothing new for ${since(0, quietMs)}`;
  return [
    style.dim(`${ended} of ${views.length} instances ended${quiet}`),
    ...shown.map(({ titles, same }) => `  ${titles.padEnd(width)}  ${same}`),
  ];
}

function state(view: InstanceView, run: RunView, style: Style): string {
  const { word, about } = standingOf(view, run);
  const more = printable(about);
  switch (word) {
    case 'away':
      return style.red(`away: ${more}`);
    case 'waiting':
      return style.dim(more === '' ? 'waits' : `waits: ${more}`);
    case 'draining':
      return style.cyan('draining');
    case 'working':
      return style.yellow(more === '' ? 'working' : `working: ${more}`);
    case 'probing':
      return style.cyan(more === '' ? 'probe holds' : `probing: ${more}`);
    default:
      return paintOutcome(style, word);
  }
}
