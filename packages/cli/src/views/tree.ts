import { foldNames } from '@rolecall/protocol/fold-names';
import { partsOfInstance, titleOf } from '@rolecall/protocol/id-parts';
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

const hostOf = ({ host, instance }: InstanceView): string => host ?? partsOfInstance(instance).host;

/**
 * Formats the live status of a run in at most `rows` lines. Each host that has work left gets a line. If they do not fit,
 * hosts in the same state share one, and busy ones come first. `quietMs` is the time since the last event.
 */
export function treeLines(run: RunView, style: Style, rows: number, quietMs = 0): readonly string[] {
  const views = [...run.instances.values()];
  const busy = views.filter(({ doing }) => doing !== 'waiting' && doing !== 'ended');
  const waiting = views.filter(({ doing }) => doing === 'waiting');
  const ended = views.length - busy.length - waiting.length;
  const hosts = [...Map.groupBy([...busy, ...waiting], hostOf)].flatMap(([host, [view]]) =>
    view === undefined ? [] : [{ host, text: `${workOf(view)}  ${state(view, run, style)}` }],
  );
  const room = Math.max(1, rows - 1);
  const groups =
    hosts.length <= room
      ? hosts.toSorted((a, b) => a.host.localeCompare(b.host, 'en', { numeric: true })).map((entry) => [entry])
      : [...Map.groupBy(hosts, ({ text }) => text).values()].slice(0, room);
  const names = groups.map((group) =>
    foldNames(
      group.map(({ host }) => host),
      MAX_NAME_WIDTH,
    ),
  );
  const width = Math.max(0, ...names.map(({ length }) => length));
  const quiet = quietMs < QUIET_MS ? '' : `, no activity for ${since(0, quietMs)}`;
  return [
    style.dim(`${ended} of ${views.length} instances finished${quiet}`),
    ...groups.map((group, i) => `  ${names[i]?.padEnd(width)}  ${group[0]?.text}`),
  ];
}

const workOf = ({ instance, job }: InstanceView): string =>
  job === undefined ? partsOfInstance(instance).use : titleOf(instance);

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
