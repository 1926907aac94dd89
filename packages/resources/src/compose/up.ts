import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import { pause } from '../host/pause.ts';
import { type Change, changesOf, containersTo, problemOf } from './changes.ts';
import { changedNetworks } from './definitions.ts';
import { composeArgv, containersOf, lastLogLines, pullImages, run, tagImages } from './docker.ts';
import type { Container, Desired, Model, Project } from './model.ts';
import { inspectProject } from './project.ts';
import { refuseUnsafeChanges } from './refusals.ts';
import type { ComposeParams } from './resource.ts';
import { record } from './revisions.ts';

const POLL_MS = 2_000;
/** Services often crash once or twice while their database starts. */
const MAX_RESTARTS = 5;
/** Docker, too, counts a restart as successful after ten seconds. */
const STABLE_MS = 10_000;

/** Returns how often a container has restarted since an earlier listing. */
const restartsIn = (earlier: readonly Container[], { id, restarts }: Container): number =>
  restarts - (earlier.find((other) => other.id === id)?.restarts ?? 0);

/** `docker compose up --wait` fails for services that complete, and passes for services that crash a moment later. */
async function waitUntilHealthy(
  host: Host,
  { name, timeoutMs }: ComposeParams,
  model: Model,
  old: readonly Container[],
): Promise<void> {
  const list = async () => (await containersOf(host, name)).filter(({ service }) => service in model.services);
  const first = await list();
  const restartedAt = new Map(first.filter((container) => restartsIn(old, container) > 0).map(({ id }) => [id, 0]));
  for (let waited = POLL_MS, before = first; ; waited += POLL_MS) {
    await pause(host, POLL_MS);
    const now = await list();
    const problems = now.flatMap((container) => {
      if (restartsIn(before, container) > 0) restartedAt.set(container.id, waited);
      const isUnstable = waited - (restartedAt.get(container.id) ?? -STABLE_MS) < STABLE_MS;
      const problem = problemOf(container, model) ?? (isUnstable ? 'restarting' : undefined);
      return problem === undefined ? [] : [{ container, problem }];
    });
    if (problems.length === 0) return;
    const failed = problems.find(
      ({ container, problem }) =>
        waited >= timeoutMs || /^(exited|unhealthy)/.test(problem) || restartsIn(first, container) >= MAX_RESTARTS,
    );
    if (failed !== undefined) {
      throw new ResourceError(
        'command_failed',
        `the container ${failed.container.name} did not come up: ${failed.problem}.`,
        {
          lastLines: await lastLogLines(host, failed.container),
          hint: failed.problem === 'exited with 0' ? 'If the service is meant to end, set `restart: "no"`.' : undefined,
        },
      );
    }
    before = now;
  }
}

type Compose = (args: readonly string[], actions: readonly Change['action'][]) => Promise<void>;

/** Names the services, because the versions of Compose differ in what else they would recreate. */
function composeCommand(
  host: Host,
  { name, timeoutMs }: ComposeParams,
  project: Project,
  changes: readonly Change[],
): Compose {
  const { model, directory, variables } = project.desired;
  const what = `failed to start the project ${name}`;
  const options = { input: JSON.stringify(model), environment: variables, timeoutMs };
  return async (args, actions) => {
    const services = changes.filter(({ action }) => actions.includes(action)).map(({ service }) => service);
    if (services.length > 0) await run(host, what, composeArgv(name, directory, ...args, ...services), options);
  };
}

async function startServices(compose: Compose): Promise<void> {
  await compose(['up', '--no-start', '--pull=never', '--no-deps', '--force-recreate'], ['create', 'recreate']);
  await compose(['stop'], ['restart']);
  // In a single call, Compose orders the starts and waits for the conditions in `depends_on`.
  await compose(
    ['up', '--detach', '--pull=never', '--no-recreate'],
    ['create', 'recreate', 'restart', 'scale', 'start'],
  );
}

async function inspectFor(host: Host, name: string, version: Desired): Promise<Project> {
  const project = await inspectProject(host, name, { ...version, images: await pullImages(host, version) });
  await refuseUnsafeChanges(host, project);
  return project;
}

async function changeProject(host: Host, params: ComposeParams, project: Project, id: string): Promise<void> {
  const { name } = params;
  const { desired, containers } = project;
  await tagImages(host, desired);
  const changes = changesOf(project);
  const idsTo = (action: Change['action']) => containersTo(action, project, changes).map((container) => container.id);
  const removed = idsTo('remove');
  for (const verb of removed.length > 0 ? ['stop', 'rm'] : [])
    await run(host, `failed to remove a service of ${name}`, ['docker', verb, ...removed]);
  const compose = composeCommand(host, params, project, changes);
  const networks = changedNetworks(project).map((network) => network.name);
  if (networks.length > 0) {
    const what = `failed to replace a network of ${name}`;
    await compose(['stop'], ['recreate']);
    await run(host, what, ['docker', 'network', 'rm', ...networks]);
  }
  try {
    await startServices(compose);
  } finally {
    // After a failure, the next plan and a rollback must know which containers are of this version.
    const now = await containersOf(host, name);
    const outdated = idsTo('recreate').filter((old) => now.some((container) => container.id === old));
    const created = now.filter((container) => !outdated.includes(container.id));
    const labels = Object.fromEntries(created.map(({ service, hash }) => [service, hash]));
    await record(host, name, { ...desired, id, labels, outdated });
  }
  await waitUntilHealthy(host, params, desired.model, containers);
}

/** Brings the containers to a version of the project, and records it under `id`. */
export async function up(host: Host, params: ComposeParams, version: Desired, id: string): Promise<void> {
  const project = await inspectFor(host, params.name, version);
  try {
    await changeProject(host, params, project, id);
  } catch (error) {
    const { previous, containers } = project;
    if (previous === undefined || changedNetworks(project).length === 0) throw error;
    // Docker judges a network only once the old one is gone. Going back is safe while no new container has run.
    const now = await containersOf(host, params.name);
    if (now.every((container) => containers.some((old) => old.id === container.id)))
      await changeProject(host, params, await inspectFor(host, params.name, previous), previous.id);
    throw error;
  }
}
