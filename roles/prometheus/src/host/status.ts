import { type ProgramContext, ProgramError } from '@rolecall/roles/program';
import type { Get } from './client.ts';
import { MAX_LISTED } from './limits.ts';

interface Target {
  readonly labels: { readonly job: string; readonly instance: string };
  readonly health: 'up' | 'down' | 'unknown';
}

async function read(get: Get, path: string): Promise<string> {
  const { status, body } = await get(path);
  if (status !== 200) throw new ProgramError(`GET ${path} returned ${status}`);
  return body;
}

/** If the server is not ready, prints the progress of its WAL replay, which can be slow. */
export async function checkReady({ print }: ProgramContext, get: Get): Promise<boolean> {
  if ((await get('/-/ready')).status === 200) return true;
  print(await read(get, '/api/v1/status/walreplay'));
  return false;
}

/**
 * Prints `former` if the configuration is not loaded yet. Otherwise prints `down JOB INSTANCE` for targets that are
 * down, then `tried COUNT`. The metric `up` is not suitable, because it lingers after a target is removed.
 */
export async function printTargets({ print }: ProgramContext, get: Get, configuredAtMs: number): Promise<void> {
  const metrics = await read(get, '/metrics');
  const loadedAt = /^prometheus_config_last_reload_success_timestamp_seconds (\S+)/m.exec(metrics)?.[1];
  const isLoaded = Number(loadedAt) * 1000 >= configuredAtMs;
  if (!isLoaded) return print('former');
  const targets: readonly Target[] = JSON.parse(await read(get, '/api/v1/targets?state=active')).data.activeTargets;
  const down = targets.filter(({ health }) => health === 'down');
  for (const { labels } of down.slice(0, MAX_LISTED)) print(`down ${labels.job} ${labels.instance}`);
  print(`tried ${down.length + targets.filter(({ health }) => health === 'up').length}`);
}
