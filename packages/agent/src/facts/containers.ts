import type { Details } from '@rolecall/protocol';
import { fitting, notCollected, ROOM, said } from './group.ts';
import { expandPattern } from './places.ts';
import { readRegular } from './read-regular.ts';
import { type FactSource, listIfAny, readTextIfAny } from './source.ts';

type Source = Pick<FactSource, 'root'>;

interface Container {
  readonly engine: 'docker' | 'podman';
  readonly name: string;
  readonly image: string;
  readonly running: boolean;
}

/** Some 700 bytes a container. */
const MAX_FILE_BYTES = 2 * 1024 * 1024;
const MAX_CONTAINERS = 2_048;

/** Those of root's engines, as their own files have them: no engine is asked, so one that hangs holds up nothing. */
export function readContainers(source: Source): NonNullable<Details['containers']> {
  const found = [...ofPodman(source), ...ofDocker(source)];
  const sorted = found.sort((a, b) => (`${a.name} ${a.engine}` < `${b.name} ${b.engine}` ? -1 : 1));
  const others = OTHER_ENGINES.filter(([, pattern]) => hasContainers(source, pattern)).map(([engine]) => engine);
  const gaps = others.length === 0 ? [] : [notCollected(`containers of ${[...new Set(others)].join(', ')}`)];
  return [...fitting(sorted, ROOM.containers), ...gaps];
}

/** Engines whose containers are not listed, and a directory that has an entry for each of them. */
const OTHER_ENGINES = [
  ['containerd', '/run/containerd/io.containerd.runtime.v2.task/*'],
  ['containerd', '/run/k3s/containerd/io.containerd.runtime.v2.task/*'],
  ['rootless podman', '/run/user/[1-9]*/containers/overlay-containers'],
  ['rootless Docker', '/run/user/[1-9]*/docker/runtime-runc/moby'],
  ['the Docker snap', '/var/snap/docker/common/var-lib-docker/containers'],
  ['LXD', '/var/snap/lxd/common/lxd/containers'],
  ['LXD', '/var/lib/lxd/containers'],
  ['Incus', '/var/lib/incus/containers'],
] as const;

/** Root's Docker keeps its containers in containerd's namespace `moby`, and those are listed. */
const hasContainers = (source: Source, pattern: string): boolean =>
  expandPattern(source, pattern).some(
    (folder) => !folder.endsWith('.task/moby') && listIfAny(source, folder).length > 0,
  );

/** containers-storage.conf(5): the first of these files counts. */
function storageOf(source: Source): { readonly kept: string; readonly running: string } {
  const [settings = ''] = ['/etc/containers/storage.conf', '/usr/share/containers/storage.conf'].flatMap(
    (path) => readTextIfAny(source, path) ?? [],
  );
  const setting = (key: string): string | undefined =>
    new RegExp(`^\\s*${key}\\s*=\\s*"(.+)"`, 'm').exec(settings)?.[1];
  return {
    kept: setting('graphroot') ?? '/var/lib/containers/storage',
    running: setting('runroot') ?? '/run/containers/storage',
  };
}

function ofPodman(source: Source): readonly Container[] {
  const { kept, running } = storageOf(source);
  const folders = listIfAny(source, kept).filter((name) => name.endsWith('-containers'));
  return folders.flatMap((folder) => {
    // Containers that go with their end (`--rm`) have a list of their own.
    const lists = [
      `${kept}/${folder}/containers.json`,
      ...[kept, running].map((at) => `${at}/${folder}/volatile-containers.json`),
    ];
    return lists
      .flatMap((path) => (jsonIn(source, path) ?? []) as readonly Stored[])
      .slice(0, MAX_CONTAINERS)
      .map(({ id, names, metadata }) => ({
        engine: 'podman',
        name: said(names?.[0] ?? id),
        image: said((JSON.parse(metadata) as { readonly 'image-name'?: string })['image-name'] ?? ''),
        running: isWatched(source, `${running}/${folder}/${id}/userdata/conmon.pid`, id),
      }));
  });
}

interface Stored {
  readonly id: string;
  readonly names?: readonly string[];
  readonly metadata: string;
}

/** Each running container has a conmon, which names it in its arguments: the number alone may be another process's by now. */
function isWatched(source: Source, pidFile: string, id: string): boolean {
  const pid = readTextIfAny(source, pidFile);
  return pid !== undefined && /^\d+$/.test(pid) && (readTextIfAny(source, `/proc/${pid}/cmdline`) ?? '').includes(id);
}

function ofDocker(source: Source): readonly Container[] {
  const settings = jsonIn(source, '/etc/docker/daemon.json') as { readonly 'data-root'?: string } | undefined;
  const folder = `${settings?.['data-root'] ?? '/var/lib/docker'}/containers`;
  return listIfAny(source, folder)
    .slice(0, MAX_CONTAINERS)
    .flatMap((id) => {
      const container = jsonIn(source, `${folder}/${id}/config.v2.json`) as Configured | undefined;
      if (container === undefined) return [];
      const { Name, Config, State } = container;
      return {
        engine: 'docker',
        name: said(Name.replace(/^\//, '')),
        image: said(Config.Image),
        // What a lost host's engine wrote last may not be true any more.
        running: State.Running && listIfAny(source, `/proc/${State.Pid}`).length > 0,
      };
    });
}

/** As much of Docker's `config.v2.json` as is told. */
interface Configured {
  readonly Name: string;
  readonly Config: { readonly Image: string };
  readonly State: { readonly Running: boolean; readonly Pid: number };
}

function jsonIn(source: Source, path: string): unknown {
  const text = readRegular(source, path, MAX_FILE_BYTES);
  return text === undefined ? undefined : JSON.parse(text);
}
