import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import { pause } from '../host/pause.ts';
import { changesOf, problemOf } from './changes.ts';
import { composeArgv, containersOf, lastLogLines, provideImages, run } from './docker.ts';
import type { Container, Desired, Model } from './model.ts';
import type { ComposeParams } from './resource.ts';
import { record, revisionsOf } from './revisions.ts';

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
        `The container ${failed.container.name} did not come up: ${failed.problem}.`,
        {
          lastLines: await lastLogLines(host, failed.container),
          hint: failed.problem === 'exited with 0' ? 'If the service is meant to end, set `restart: "no"`.' : undefined,
        },
      );
    }
    before = now;
  }
}

/** Brings the containers to a version of the project, and records it under `id`. */
export async function up(host: Host, params: ComposeParams, version: Desired, id: string): Promise<void> {
  const { name, timeoutMs } = params;
  const desired = { ...version, images: await provideImages(host, version) };
  const [[previous], containers] = [await revisionsOf(host, name), await containersOf(host, name)];
  const changes = changesOf({ desired, previous, containers });
  const servicesTo = (action: string) =>
    changes.filter((change) => change.action === action).map(({ service }) => service);
  const [what, file] = [`Failed to start the project ${name}`, JSON.stringify(desired.model)];
  const start = (...args: readonly string[]) =>
    run(host, what, composeArgv(name, desired.directory, 'up', '--detach', '--pull=never', ...args), file, timeoutMs);
  const removed = containers
    .filter(({ service }) => servicesTo('remove').includes(service))
    .map((container) => container.id);
  for (const verb of removed.length > 0 ? ['stop', 'rm'] : []) await run(host, what, ['docker', verb, ...removed]);
  try {
    // Naming the services keeps Compose from rerunning a completed task, or recreating more than the plan showed.
    const replaced = [...servicesTo('create'), ...servicesTo('recreate')];
    const others = [...servicesTo('scale'), ...servicesTo('start')];
    if (others.length > 0) await start('--no-deps', '--no-recreate', ...others);
    if (replaced.length > 0) await start('--no-deps', '--force-recreate', ...replaced);
  } finally {
    // After a failure, the next plan and a rollback must know which containers are of this version.
    const due = containers.filter(({ service }) => servicesTo('recreate').includes(service)).map((old) => old.id);
    const now = await containersOf(host, name);
    const outdated = due.filter((old) => now.some((container) => container.id === old));
    const created = now.filter((container) => !outdated.includes(container.id));
    const labels = Object.fromEntries(created.map(({ service, hash }) => [service, hash]));
    await record(host, name, { ...desired, id, labels, outdated });
  }
  await waitUntilHealthy(host, params, desired.model, containers);
}
