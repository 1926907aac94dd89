import type { DataSet } from '@rolecall/roles';
import { localCopies } from './backups.ts';
import { layoutOf } from './layout.ts';
import { dataSetName, task } from './program.ts';
import { hasBackups } from './repository/program.ts';
import { refusalOf } from './resources.ts';
import type { Server } from './settings.ts';

export function data(server: Server): DataSet | null {
  if (refusalOf(server) !== undefined) return null;
  const { use, params, decided } = server;
  const { unit } = layoutOf(server);
  const restore = hasBackups(server) ? ` If the disk is lost, run "controller restore ${use}".` : '';
  return {
    name: dataSetName(use),
    unit: `${unit}.service`,
    paths: { printedBy: task(server, 'paths') },
    hasData: ['test', '-s', `${decided.data}/global/pg_control`],
    identify: task(server, 'identity'),
    position: task(server, 'position'),
    count: task(server, 'counts'),
    advice: `Mount the data disk again, and then apply the site or start ${unit}.${restore}`,
    // The program resets the guard once the new data is in place, so a resumed run cannot accept any other.
    checkInPlan: params.restoring === undefined && !decided.isReplaced,
    ...(params.backups &&
      !params.restoring?.isDrill && {
        localCopies: localCopies(use, params.backups, (...args) => task(server, ...args)),
      }),
  };
}
