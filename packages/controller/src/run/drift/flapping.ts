import { commit, type StoreWrite } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { Records } from '../../store/records.ts';
import { QUIET_MS } from '../notify/repeats.ts';

/** When the drift of each service was last announced. It is kept apart from the drift, which every repair clears. */
const announcements = new Records<{ readonly name: string; readonly at: number }>('service-drift-notice');

const isService = (change: string): boolean => change.split(' ')[1] === 'service';

/** Returns the changes that are services whose drift has only just been announced. A crashing one drifts with each crash. */
export async function flappingAmong(
  database: Database,
  instance: string,
  changes: readonly string[],
): Promise<readonly string[]> {
  const services = changes.filter(isService);
  const found = await Promise.all(services.map((change) => announcements.get(database, `${instance} ${change}`)));
  return services.filter((_, index) => Date.now() - (found[index]?.at ?? 0) < QUIET_MS);
}

export const recordAnnounced = (instance: string, changes: readonly string[]): readonly StoreWrite[] =>
  changes.filter(isService).map((change) => announcements.put({ name: `${instance} ${change}`, at: Date.now() }));

export async function forgetOldAnnouncements(database: Database): Promise<void> {
  const old = (await announcements.list(database)).filter(({ at }) => Date.now() - at >= QUIET_MS);
  await Promise.all(old.map(({ name }) => commit(database, announcements.drop(name))));
}
