import { existsSync } from 'node:fs';
import type { Activity, RunningContainer, RunningService } from '../../state/activity.ts';
import { RECOVERED_MS, type Run, readProperties, UNSTABLE_MS } from './sampling.ts';

type Engine = RunningContainer['engine'];

interface Inspected extends RunningContainer {
  readonly exitCode: number;
  /** Whether it has just crashed, or belongs to Kubernetes or Swarm, which replace their containers at any time. */
  readonly isUnsteady: boolean;
  /** Whether it started too recently to rule out a crash loop. */
  readonly isNew: boolean;
}

const DOCKER_UNITS: readonly string[] = ['docker.service', 'snap.docker.dockerd.service'];
const FIELDS = [
  'Name',
  'State.Pid',
  'State.ExitCode',
  'HostConfig.RestartPolicy.Name',
  'Config.Labels',
  'RestartCount',
  'State.StartedAt',
];
const FORMAT = `[${FIELDS.map((field) => `{{json .${field}}}`).join(',')}]`;
/** The exit codes of SIGKILL and SIGTERM. */
const KILLED: readonly number[] = [137, 143];
/** Docker only keeps this many events. */
const MAX_DOCKER_EVENTS = 256;

const linesOf = (text: string): readonly string[] => text.split('\n').filter((line) => line !== '');
const isAlive = ({ pid }: RunningContainer): boolean => existsSync(`/proc/${pid}`);
const dockerIn = (services: readonly RunningService[]): RunningService | undefined =>
  services.find(({ name }) => DOCKER_UNITS.includes(name));

function parseContainer(engine: Engine, line: string): Inspected {
  const [name, pid, exitCode, policy, labels, restarts, startedAt] = JSON.parse(line) as [
    string,
    number,
    number,
    string,
    Record<string, string> | null,
    number,
    string,
  ];
  const uptimeMs = Date.now() - Date.parse(startedAt);
  return {
    engine,
    name: name.replace(/^\//, ''),
    pid,
    exitCode,
    owner: labels?.['com.docker.compose.project'] ?? labels?.PODMAN_SYSTEMD_UNIT,
    isPermanent: policy === 'always' || policy === 'unless-stopped',
    isNew: uptimeMs < RECOVERED_MS,
    isUnsteady:
      (restarts > 0 && uptimeMs < UNSTABLE_MS) ||
      (labels?.['io.kubernetes.pod.name'] ?? labels?.['com.docker.swarm.task.id']) !== undefined,
  };
}

/** Omits containers that no longer exist. */
async function inspect(run: Run, engine: Engine, names: readonly string[]): Promise<readonly Inspected[]> {
  if (names.length === 0) return [];
  const { text, isCut } = await run([engine, 'container', 'inspect', '--format', FORMAT, ...names], /no such /i);
  if (isCut) throw new Error(`${engine} has too many containers`);
  return linesOf(text).map((line) => parseContainer(engine, line));
}

/** Lists root's containers. Docker is only asked while it runs, because the question would start it. */
export async function readContainers(
  run: Run,
  services: readonly RunningService[],
): Promise<readonly RunningContainer[]> {
  const engines: Engine[] = [];
  if (dockerIn(services) !== undefined) engines.push('docker');
  if (existsSync('/run/libpod') && existsSync('/usr/bin/podman')) engines.push('podman');
  const lists = await Promise.all(
    engines.map(async (engine) => inspect(run, engine, linesOf((await run([engine, 'ps', '--quiet'])).text))),
  );
  return lists.flat().filter(({ pid, isUnsteady }) => pid > 0 && !isUnsteady);
}

/** Returns the containers that are down, unless they ended normally. `wasStopped` checks the engine's events. */
async function lostAmong(
  run: Run,
  engine: Engine,
  ended: readonly RunningContainer[],
  wasStopped: (name: string) => boolean,
): Promise<readonly RunningContainer[]> {
  const now = await inspect(
    run,
    engine,
    ended.map(({ name }) => name),
  );
  return ended.filter(({ name, isPermanent }) => {
    const { pid = 0, exitCode = 0, isNew } = now.find((other) => other.name === name) ?? {};
    return (pid === 0 || isNew) && (isPermanent || KILLED.includes(exitCode) || wasStopped(name));
  });
}

/** Throws if some of these containers are still down, because the engine cannot show whether they ended normally. */
async function requireBack(run: Run, engine: Engine, ended: readonly RunningContainer[]): Promise<void> {
  const names = (await lostAmong(run, engine, ended, () => true)).map(({ name }) => name);
  if (names.length > 0) throw new Error(`${engine} has no record of why ${names.toSorted().join(', ')} ended`);
}

export async function lostByDocker(
  run: Run,
  { containers, services, at }: Activity,
): Promise<readonly RunningContainer[]> {
  const own = containers.filter(({ engine }) => engine === 'docker');
  const ended = own.filter((container) => !isAlive(container));
  const daemon = dockerIn(services);
  if (ended.length === 0 || daemon === undefined) return [];
  const get = (await readProperties(run, [daemon.name], 'ActiveState,InvocationID')).get(daemon.name);
  if (get?.('ActiveState') !== 'active') return ended;
  // A restarted engine has forgotten its events. With live-restore, some container would have survived.
  if (get('InvocationID') !== daemon.invocation) return lostAmong(run, 'docker', ended, () => !own.some(isAlive));
  const period = [`--since=${at / 1_000}`, `--until=${Date.now() / 1_000}`];
  const format = '--format={{json .Action}} {{.Actor.Attributes.name}}';
  const events = linesOf((await run(['docker', 'events', ...period, format])).text);
  const lost = await lostAmong(run, 'docker', ended, (name) => events.includes(`"kill" ${name}`));
  if (lost.length === 0 && events.length >= MAX_DOCKER_EVENTS) await requireBack(run, 'docker', ended);
  return lost;
}

/** Podman does not log every stop. A container that a unit runs is covered by that unit. */
export async function lostByPodman(run: Run, { containers, services }: Activity): Promise<readonly RunningContainer[]> {
  const ended = containers.filter((container) => container.engine === 'podman' && !isAlive(container));
  const lost = await lostAmong(run, 'podman', ended, () => false);
  const standalone = ended.filter(
    ({ name, owner }) => owner === undefined && !services.some((unit) => unit.name === `${name}.service`),
  );
  if (lost.length === 0) await requireBack(run, 'podman', standalone);
  return lost;
}
