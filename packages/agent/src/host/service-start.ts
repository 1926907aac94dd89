import { ResourceError } from '@rolecall/resources/error';
import { query } from './query.ts';
import { queryUnits } from './units.ts';

/** Whether a service is running, and since when. */
export type ServiceStart =
  | { readonly is: 'inactive' }
  /** When startup began, before the service read any configuration. In microseconds of CLOCK_MONOTONIC. */
  | { readonly is: 'started'; readonly at: number };

const PROPERTIES = ['ActiveState', 'InactiveExitTimestampMonotonic'];

const startFrom = (state: string, at: number): ServiceStart =>
  state === 'inactive' || state === 'failed' ? { is: 'inactive' } : { is: 'started', at };

/**
 * Queries systemd for a service's start time. Uses the beginning of startup (`InactiveExit`) and not readiness
 * (`ActiveEnter`), because a service that was starting during a write may have read the old file.
 */
export async function queryServiceStart(service: string): Promise<ServiceStart> {
  const unit = (await queryUnits([service], PROPERTIES))?.get(service);
  const [state, at] = PROPERTIES.map((name) => unit?.get(name));
  return state === undefined || at === undefined ? askSystemctl(service) : startFrom(state, Number(at));
}

async function askSystemctl(service: string): Promise<ServiceStart> {
  const argv = ['systemctl', 'show', `--property=${PROPERTIES.join(',')}`, '--', service];
  const { exitCode, stdout, stderr } = await query(argv);
  const at = Number(/^InactiveExitTimestampMonotonic=(\d+)$/m.exec(stdout)?.[1]);
  const state = /^ActiveState=(.+)$/m.exec(stdout)?.[1];
  if (exitCode !== 0 || state === undefined || !Number.isFinite(at)) {
    throw new ResourceError('systemd_failed', `cannot get the start time of ${service} from systemd`, {
      command: argv,
      lastLines: stderr.trim().split('\n').slice(-5),
    });
  }
  return startFrom(state, at);
}
