import { setTimeout as sleep } from 'node:timers/promises';
import { type HostName, partsOfInstance, type RunId, type SecretName } from '@rolecall/protocol';
import { finished } from '../../run/unattended/runs.ts';
import { findHost } from '../../store/hosts/hosts.ts';
import { createdOf } from '../../store/runs/runs.ts';
import type { WorkflowDeps } from '../deps.ts';
import { openApplies } from '../runs.ts';
import { type Target, targetsOf } from './targets.ts';

const POLL_MS = 1_000;
const RECONNECT_MS = 120_000;

/** Makes a rotation give up its turn until a run has ended. That run may wait for an operator indefinitely. */
export class SiteOccupied extends Error {
  readonly run: RunId;

  constructor(run: RunId) {
    super(`run ${run} is changing the site`);
    this.run = run;
  }
}

/**
 * Waits for the controller's own applies, which this rotation may have started before a crash.
 * @throws SiteOccupied for any other apply
 */
export async function settledTargets(
  deps: WorkflowDeps,
  name: SecretName,
  signal: AbortSignal,
): Promise<readonly Target[]> {
  const sites = new Set<string>((await targetsOf(deps, name)).map(({ document }) => document.name));
  for (const { run } of (await openApplies(deps)).filter(({ site }) => sites.has(site))) {
    if ((await createdOf(deps.database, run))?.repeats === undefined) throw new SiteOccupied(run);
    await finished(deps, run, signal);
  }
  return targetsOf(deps, name);
}

/** Gives offline hosts time to reconnect, because a stopped rotation leaves both passwords valid. */
export async function awaitHolders(deps: WorkflowDeps, name: SecretName, signal: AbortSignal): Promise<void> {
  const hosts = (await targetsOf(deps, name)).flatMap(({ instances }) =>
    instances.map((id) => partsOfInstance(id).host),
  );
  const isOffline = (host: HostName): boolean =>
    !deps.hub.isLinked(host) && findHost(deps.database, host)?.revoked === false;
  const deadline = performance.now() + RECONNECT_MS;
  while (performance.now() < deadline && hosts.some(isOffline)) await sleep(POLL_MS, undefined, { signal });
}
