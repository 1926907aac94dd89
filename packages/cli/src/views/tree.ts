import { foldNames } from '@rolecall/protocol/fold-names';
import { titleOf } from '@rolecall/protocol/id-parts';
import { instanceStatusOf } from '@rolecall/protocol/instance-status';
import type { InstanceView, RunView } from '@rolecall/protocol/run-view';
import { since } from '@rolecall/protocol/since';
import { pasteable } from '../hints/pasteable.ts';
import { lastFrame } from './carriage-returns.ts';
import { printable } from './printable.ts';
import { paintOutcome, type Style } from './style.ts';

/** Idle periods shorter than this are not reported. */
export const QUIET_MS = 60_000;

/** Maximum width of the name column, which leaves room for the state on a narrow terminal. */
const MAX_NAME_WIDTH = 36;

/**
 * Formats the live status of a run in at most `rows` lines. Instances in the same state share a line, and active ones
 * come first. `quietMs` is the time since the last event.
 */
export function treeLines(run: RunView, style: Style, rows: number, quietMs = 0): readonly string[] {
  const views = [...run.instances.values()];
  const busy = views.filter(({ doing }) => doing !== 'waiting' && doing !== 'ended');
  const waiting = views.filter(({ doing }) => doing === 'waiting');
  const ended = views.length - busy.length - waiting.length;
  const entries = [...busy, ...waiting].map((view) => ({
    title: titleOf(view.instance),
    state: state(view, run, style),
  }));
  const shown = [...Map.groupBy(entries, (entry) => entry.state)]
    .slice(0, Math.max(1, rows - 1))
    .map(([same, group]) => {
      const titles = group.map(({ title }) => title);
      return { titles: foldNames(titles, MAX_NAME_WIDTH), same };
    });
  const width = Math.max(0, ...shown.map(({ titles }) => titles.length));
  const quiet = quietMs < QUIET_MS ? '' : `, no activity for ${since(0, quietMs)}`;
  return [
    style.dim(`${ended} of ${views.length} instances finished${quiet}`),
    ...shown.map(({ titles, same }) => `  ${titles.padEnd(width)}  ${same}`),
  ];
}

function state(view: InstanceView, run: RunView, style: Style): string {
  const { word, about } = instanceStatusOf(view, run);
  const detail = pasteable(printable(lastFrame(about)));
  switch (word) {
    case 'away':
      return style.red(`offline: ${detail}`);
    case 'waiting':
      return style.dim(detail === '' ? 'waiting' : `waiting: ${detail}`);
    case 'draining':
      return style.cyan('draining');
    case 'working':
      return style.yellow(detail === '' ? 'working' : `working: ${detail}`);
    case 'probing':
      return style.cyan(detail === '' ? 'probe passed' : `probing: ${detail}`);
    default:
      return paintOutcome(style, word);
  }
}
