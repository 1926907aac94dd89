import { createHash } from 'node:crypto';
import { programText } from '@rolecall/roles';
import type { Item } from '../items.ts';
import type { Packed } from '../role-assets.ts';
import { checkSpecs } from './check-specs.ts';
import { type RebootRequest, rebootItems } from './reboot.ts';
import { rehearse } from './rehearsal.ts';
import type { CheckSpec, TaskSpec } from './spec.ts';

const RUN_MODULE = programText(new URL('../module-kind/run-module.py', import.meta.url));
const RUN_TASK = programText(new URL('./run-task.py', import.meta.url));
const LAUNCHER = `RUN_MODULE = ${JSON.stringify(RUN_MODULE)}\n${RUN_TASK}`;
const DIRECTORY = '/run/rolecall-ansible';
/** On disk, so that a handler is still due after a reboot. */
const MARKERS = '/var/lib/rolecall-ansible';

/** The `params` of a host task's item, until `hostTaskParams` turns them into resource parameters. */
export interface HostTaskData {
  readonly spec: TaskSpec;
  readonly packed: Readonly<Record<string, Packed>>;
  readonly changesNothing: boolean;
  readonly topics: readonly string[];
  /** The variables that the task may set. */
  readonly sets: readonly string[];
  readonly mayCheck: boolean;
  readonly introduces?: readonly string[];
  readonly reboot?: RebootRequest | undefined;
  readonly marker?: string;
}

const dataOf = ({ params }: Item): HostTaskData => params as unknown as HostTaskData;

export const markerPath = (play: string, name: string): string =>
  `${MARKERS}/${play}-${createHash('sha256').update(name).digest('hex').slice(0, 16)}`;

/** Returns the parameters of a command that counts as a change exactly if the marker exists, and removes it. */
export const relayParams = (marker: string): Item['params'] => ({
  argv: ['rm', '-f', '--', marker],
  unless: ['test', '!', '-e', marker],
  onInterrupted: 'rerun',
});

/** Replaces the IDs of the resources that an item depends on. */
export function withIds(item: Item, map: (id: string) => string): Item {
  const changed = item.guard.changed?.map(map);
  const guard = changed === undefined ? item.guard : { ...item.guard, changed };
  if (item.kind !== 'ansible.task') return { ...item, guard };
  const { spec } = dataOf(item);
  const calls = spec.calls.map((call) => ({
    ...call,
    watches: Object.fromEntries(Object.entries(call.watches).map(([name, ids]) => [name, ids.map(map)])),
  }));
  return { ...item, guard, params: { ...item.params, spec: { ...spec, calls } } };
}

/** Identifies the stored results of a play's host tasks. */
export interface Results {
  readonly play: string;
  /** The earlier plays on this host whose results this one reads. */
  readonly factsFrom: readonly string[];
  /** The part of the play. Parts after the first keep the results of the earlier ones. */
  readonly part: number;
  /** True if a later part or play reads the results, even if there are none. */
  readonly isRead: boolean;
}

function followedBy(item: Item): readonly string[] {
  const watched = dataOf(item).spec.calls.flatMap(({ watches }) => Object.values(watches).flat());
  return [...new Set([...(item.guard.changed ?? []), ...watched])];
}

function checksOf(tasks: readonly Item[]): ReadonlyMap<Item, CheckSpec | undefined> {
  const isIndependent = (item: Item) => (item.guard.shell ?? item.guard.changed ?? followedBy(item)[0]) === undefined;
  const checks = checkSpecs(
    tasks.map((task) => ({ ...dataOf(task), mayCheck: dataOf(task).mayCheck && isIndependent(task) })),
  );
  return new Map(tasks.map((task, index) => [task, checks[index]]));
}

function hostTaskParams(item: Item, play: string, check: CheckSpec | undefined): Item {
  const { spec, changesNothing, topics, marker } = dataOf(item);
  const { shell, changed } = item.guard;
  const follows = followedBy(item);
  const params = {
    directory: DIRECTORY,
    play,
    task: { ...spec, guard: shell, check },
    runOn: changed,
    follows: follows.length === 0 ? undefined : follows,
    marker,
    notifies: marker === undefined ? undefined : topics,
    changesNothing,
  };
  // JSON drops the properties that are undefined.
  return { ...item, guard: {}, params: JSON.parse(JSON.stringify(params)) };
}

/** Gives host tasks the parameters of their resource, and adds a resource that prepares the host for them. */
export function withHostTasks(items: readonly Item[], results: Results, at: Item['at']): readonly Item[] {
  const { play, factsFrom, part, isRead } = results;
  const keepsFacts = part > 0;
  const tasks = items.filter(({ kind }) => kind === 'ansible.task');
  if (tasks.length === 0 && (!isRead || keepsFacts)) return items;
  rehearse(tasks.map((task) => ({ ...task, ...dataOf(task) })));
  const modules = Object.assign({}, ...tasks.map((task) => dataOf(task).packed));
  const start: Item = {
    kind: 'ansible.task',
    key: `prepare the tasks of ${play}${keepsFacts ? `, part ${part}` : ''}`,
    params: {
      directory: DIRECTORY,
      play,
      start: {
        launcher: LAUNCHER,
        modules,
        factsFrom,
        keepsFacts,
        runsAlways: tasks.some(({ guard }) => guard.changed === undefined),
      },
      changesNothing: true,
    },
    guard: {},
    notify: [],
    at,
  };
  const checks = checksOf(tasks);
  const resourcesOf = (task: Item): readonly Item[] => {
    const { reboot } = dataOf(task);
    return [hostTaskParams(task, play, checks.get(task)), ...(reboot ? rebootItems(task, reboot, DIRECTORY) : [])];
  };
  return [start, ...items.flatMap((item) => (item.kind === 'ansible.task' ? resourcesOf(item) : item))];
}
