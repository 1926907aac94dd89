import { existsSync } from 'node:fs';
import type { RunningService } from '../../state/activity.ts';
import { isUninstalled, UNIT_FILES } from './installation.ts';
import { type Run, readProperties, runningServices, type UnitProperty } from './sampling.ts';
import { ACTIVE, isShortLived, type LostService, words } from './services.ts';

const STOPS_WITH = ['Names', 'PartOf', 'Requires', 'BindsTo'];
const BEFORE = `${STOPS_WITH},TriggeredBy,StopWhenUnneeded,${UNIT_FILES},ExecStop,ExecStopPost`;

/** An upgrade may stop a package's boot task. Without a stop command, that undoes nothing. */
const isBootTask = (get: UnitProperty): boolean =>
  /^(\/usr)?\/lib\//.test(get('FragmentPath')) && get('ExecStop') + get('ExecStopPost') === '';

/** Lists the services that `RemainAfterExit` keeps active. */
export async function readOneshots(run: Run): Promise<readonly RunningService[]> {
  return [...(await readProperties(run, await runningServices(run, 'exited'), BEFORE))]
    .filter(([name, get]) => !isShortLived(name, get) && !isBootTask(get))
    .map(([name, get]) => ({
      name,
      stopsWith: [name, ...STOPS_WITH.map(get).flatMap(words)],
      sockets: [],
      invocation: '',
      files: UNIT_FILES.map(get).filter(existsSync),
      isOutdated: false,
    }));
}

/** These services have no process that could exit, so an inactive one was stopped. */
export async function findLostOneshots(
  run: Run,
  before: readonly RunningService[] = [],
): Promise<readonly LostService[]> {
  const units = await readProperties(
    run,
    before.map(({ name }) => name),
    'ActiveState',
  );
  const lost: LostService[] = [];
  for (const unit of before) {
    const state = units.get(unit.name)?.('ActiveState') ?? 'unknown';
    if (!ACTIVE.test(state)) lost.push({ ...unit, state, isUninstalled: await isUninstalled(run, unit) });
  }
  return lost;
}
