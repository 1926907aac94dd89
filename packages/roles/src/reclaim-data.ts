import { type Declared, declare } from './declared.ts';
import { RECLAIM_DATA } from './generated/programs.ts';
import { command } from './kinds.ts';
import { placeOf } from './place.ts';

/**
 * Gives a stopped service's files back to its account, whose id may differ on a reinstalled system. Declare it after the
 * account, and before any `directory` that sets the owner of one of these directories.
 *
 * @example
 *   reclaimData('ledger.service', 'ledger', ['/var/lib/ledger'])
 */
export function reclaimData(unit: string, account: string, directories: readonly string[]): Declared {
  const task = (name: string) => ['sh', '-c', RECLAIM_DATA, 'reclaim-data', name, unit, account, ...directories];
  const resource = command(`make ${account} the owner of its data`, {
    argv: task('apply'),
    unless: task('check'),
    timeoutMs: 3_600_000,
    onInterrupted: 'rerun',
  });
  return declare({ ...resource, source: placeOf(reclaimData) });
}
