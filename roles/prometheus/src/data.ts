import { assert, type DataSet, type Declared, programText } from '@rolecall/roles';
import type { Params } from './params.ts';
import { DEFAULTS } from './paths.ts';
import { DEFAULT_RETENTION_MS } from './retention.ts';

const HISTORY = programText(new URL('./history.sh', import.meta.url));

export const samplesIn = (directory: string): DataSet => ({
  name: 'prometheus',
  unit: 'prometheus.service',
  paths: [directory, `${directory}/wal`],
  advice: 'No alerts are sent until Prometheus starts. Mount the data disk again, and apply the site.',
});

/** Keeps a new installation from deleting the history on an old data disk. */
export function checkHistory(
  directory: string,
  { retention = DEFAULT_RETENTION_MS, deleteOlder }: Params,
): readonly Declared[] {
  if (deleteOlder) return [];
  return [
    assert('the retention covers the stored samples', {
      command: ['sh', '-c', HISTORY, 'history', DEFAULTS, directory, `${retention}`],
      hint: 'Set a longer `retention`, or `deleteOlder: true` to delete the older samples.',
    }),
  ];
}
