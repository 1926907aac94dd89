import { existsSync } from 'node:fs';
import type { Activity, RunningService } from '../../state/activity.ts';
import { isUninstalled, programOf, UNIT_FILES } from './installation.ts';
import {
  hasRestarted,
  RECOVERED_MS,
  type Run,
  readProperties,
  runningServices,
  UNSTABLE_MS,
  type UnitProperty,
} from './sampling.ts';

export interface LostService extends RunningService {
  /** systemd's `ActiveState`, or `crashing`. */
  readonly state: string;
  readonly isUninstalled: boolean;
}

const BEFORE = `Names,PartOf,TriggeredBy,StopWhenUnneeded,InvocationID,${UNIT_FILES},MainPID,ControlGroup,NRestarts,ExecMainStartTimestampMonotonic`;
const AFTER = 'ActiveState,SubState,Result,UnitFileState,InvocationID,NRestarts,ExecMainStartTimestampMonotonic';
/** The journal's message that systemd is stopping a unit. A normal exit does not log it. */
const STOPPING = 'de5b426a63be47a7b6ac3eaac82e2f6f';
/** The journal's message that a unit's process has failed. */
const FAILED = 'd9b373ed55a64feb8242e02dbe79a49c';
const STARTS_AT_BOOT = /^(enabled|generated)/;
export const ACTIVE = /^(active|reloading|refreshing)$/;
const DELETED = / \(deleted\)$/;

export const words = (text: string): readonly string[] => text.split(' ').filter((word) => word !== '');

/** The jobs of timers and paths, and the handlers of single connections, end whenever they are done. */
export function isShortLived(name: string, get: UnitProperty): boolean {
  const triggers = get('TriggeredBy');
  return (
    /\.(timer|path)( |$)/.test(triggers) || (triggers !== '' && /@\d+-/.test(name)) || get('StopWhenUnneeded') === 'yes'
  );
}

/** Lists the services that are expected to keep running. */
export async function readServices(run: Run): Promise<readonly RunningService[]> {
  const units = [...(await readProperties(run, await runningServices(run), BEFORE))];
  const lasting = units.filter(([name, get]) => !isShortLived(name, get) && !hasRestarted(get, UNSTABLE_MS));
  return Promise.all(
    lasting.map(async ([name, get]) => {
      const program = await programOf(get);
      return {
        name,
        stopsWith: [name, ...words(get('Names')), ...words(get('PartOf'))],
        sockets: words(get('TriggeredBy')),
        invocation: get('InvocationID'),
        files: [...UNIT_FILES.map(get), program.replace(DELETED, '')].filter((path) => existsSync(path)),
        isOutdated: DELETED.test(program),
      };
    }),
  );
}

async function hasLogged(run: Run, { name }: RunningService, message: string, filter: string): Promise<boolean> {
  const matches = ['_PID=1', `MESSAGE_ID=${message}`, `UNIT=${name}`, filter];
  return (await run(['journalctl', '--quiet', '--no-pager', '--lines=1', ...matches])).text.trim() !== '';
}

/** Whether a service that is no longer running has only finished its work, or is idle until it is needed. */
async function hasEndedNormally(run: Run, service: RunningService, get: UnitProperty): Promise<boolean> {
  if (get('Result') !== 'success') return false;
  if (get('SubState').startsWith('auto-restart')) return true;
  if (service.sockets.length === 0) {
    if (STARTS_AT_BOOT.test(get('UnitFileState'))) return false;
    return !(await hasLogged(run, service, STOPPING, `INVOCATION_ID=${service.invocation}`));
  }
  const sockets = await readProperties(run, service.sockets, 'ActiveState');
  return [...sockets.values()].some((socket) => socket('ActiveState') === 'active');
}

/** Returns undefined if nothing is wrong with the service. */
async function lostState(
  run: Run,
  service: RunningService,
  get: UnitProperty,
  since: number,
): Promise<string | undefined> {
  if (ACTIVE.test(get('ActiveState'))) {
    if (get('InvocationID') === service.invocation || !hasRestarted(get, RECOVERED_MS)) return undefined;
    return (await hasLogged(run, service, FAILED, `--since=@${Math.floor(since / 1_000)}`)) ? 'crashing' : undefined;
  }
  if (await hasEndedNormally(run, service, get)) return undefined;
  return get('SubState').startsWith('auto-restart') ? 'crashing' : get('ActiveState');
}

export async function findLostServices(run: Run, { services, at }: Activity): Promise<readonly LostService[]> {
  const units = await readProperties(
    run,
    services.map(({ name }) => name),
    AFTER,
  );
  const lost: LostService[] = [];
  for (const service of services) {
    const get = units.get(service.name);
    const state = get && (await lostState(run, service, get, at));
    if (state !== undefined) lost.push({ ...service, state, isUninstalled: await isUninstalled(run, service) });
  }
  return lost;
}
