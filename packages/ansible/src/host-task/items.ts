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
  /** The `send` or `receive` parameter of an item that runs no task. */
  readonly transfer?: object;
}

const dataOf = ({ params }: Item): HostTaskData => params as unknown as HostTaskData;

export const markerPath = (play: string, name: string): string =>
  `${MARKERS}/${play}-${createHash('sha256').update(name).digest('hex').slice(0, 16)}`;

/** The file from which the controller fetches the results that a part of a play passes on. */
export const sealedResultsPath = (play: string, part: number): string => `${DIRECTORY}/${play}-part-${part}.sealed`;

/** Returns an item that sends results to the other hosts, or receives them. */
export function transferItem(names: readonly string[], transfer: object, part: number, at: Item['at']): Item {
  const spec = { module: 'set_fact', calls: [], flags: {} };
  const params = {
    spec,
    transfer,
    packed: {},
    changesNothing: true,
    topics: [],
    sets: 'send' in transfer ? [] : names,
  };
  const key = `${'send' in transfer ? 'send' : 'receive'} ${names.join(', ').slice(0, 100)} in part ${part}`;
  return { kind: 'ansible.task', key, params, guard: {}, notify: [], at, part };
}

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
  /** The part of the play to declare. Parts after the first keep the results of the earlier ones. Default: all items. */
  readonly part?: number;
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
  const { spec, changesNothing, topics, marker, transfer } = dataOf(item);
  const { shell, changed } = item.guard;
  const follows = followedBy(item);
  const params = {
    directory: DIRECTORY,
    play,
    ...(transfer ?? { task: { ...spec, guard: shell, check } }),
    runOn: changed,
    follows: follows.length === 0 ? undefined : follows,
    marker,
    notifies: marker === undefined ? undefined : topics,
    changesNothing,
  };
  // JSON drops the properties that are undefined.
  return { ...item, guard: {}, params: JSON.parse(JSON.stringify(params)) };
}

/** Returns the tasks of earlier parts whose results a plan needs in order to check `tasks`. */
function inputsOf(
  tasks: readonly Item[],
  earlier: readonly Item[],
  checks: ReadonlyMap<Item, CheckSpec | undefined>,
): readonly Item[] {
  const readBy = (task: Item) =>
    checks.get(task) ? [...(checks.get(task)?.needs ?? []), ...Object.keys(dataOf(task).spec.flags)] : [];
  const needed = new Set(tasks.flatMap(readBy));
  const inputs: Item[] = [];
  for (const task of earlier.toReversed()) {
    if (!checks.get(task)?.sets.some((name) => needed.has(name))) continue;
    inputs.unshift(task);
    for (const name of readBy(task)) needed.add(name);
  }
  return inputs;
}

/** Gives host tasks the parameters of their resource, and adds a resource that prepares the host for them. */
export function withHostTasks(all: readonly Item[], results: Results, at: Item['at']): readonly Item[] {
  const { play, factsFrom, part, isRead } = results;
  const keepsFacts = (part ?? 0) > 0;
  const isTask = ({ kind }: Item) => kind === 'ansible.task';
  const items = all.filter((item) => part === undefined || (item.part ?? 0) === part);
  const [tasks, allTasks] = [items.filter(isTask), all.filter(isTask)];
  if (!keepsFacts) rehearse(allTasks.map((task) => ({ ...task, ...dataOf(task) })));
  if (tasks.length === 0 && (!isRead || keepsFacts)) return items;
  const checks = checksOf(allTasks);
  const inputs = inputsOf(
    tasks,
    allTasks.filter((task) => (task.part ?? 0) < (part ?? 0)),
    checks,
  );
  const earlier = inputs.map((task) => hostTaskParams(task, play, checks.get(task)).params.task);
  const modules = Object.assign({}, ...[...inputs, ...tasks].map((task) => dataOf(task).packed));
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
        ...(earlier.length > 0 && { earlier }),
        runsAlways: tasks.some(({ guard }) => guard.changed === undefined),
      },
      changesNothing: true,
    },
    guard: {},
    notify: [],
    at,
  };
  const resourcesOf = (task: Item): readonly Item[] => {
    const { reboot } = dataOf(task);
    return [hostTaskParams(task, play, checks.get(task)), ...(reboot ? rebootItems(task, reboot, DIRECTORY) : [])];
  };
  return [start, ...items.flatMap((item) => (item.kind === 'ansible.task' ? resourcesOf(item) : item))];
}
