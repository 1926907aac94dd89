import type { HostName } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { mapWithConcurrency } from '../../plan/map-with-concurrency.ts';
import { driftResult, recordNotified } from '../../store/applied/drift-results.ts';
import { commit, type StoreWrite } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import type { Notice } from '../notify/notify.ts';
import type { Outbox } from '../notify/outbox.ts';
import { flappingAmong, forgetOldAnnouncements, recordAnnounced } from './flapping.ts';
import { changingRun, type Target, targetsOf, whyUnsettled } from './targets.ts';

/** The last announced state of an instance. */
interface AnnouncedState {
  readonly changes: readonly string[];
  readonly unknown: boolean;
}

const NOTHING: AnnouncedState = { changes: [], unknown: false };

/** Announces each resource that has newly drifted, and each instance that has newly become unknown. */
export async function notifyDrift(
  database: Database,
  site: string,
  outbox: Pick<Outbox, 'writesFor'>,
  host?: HostName,
): Promise<void> {
  if (host === undefined) await forgetOldAnnouncements(database);
  const found = await mapWithConcurrency(await targetsOf(database, site, host), (target) => newsOf(database, target));
  const commits = found.map(({ notices, writes }) => [
    ...writes,
    ...notices.flatMap((notice) => outbox.writesFor(notice)),
  ]);
  await Promise.all(commits.filter(({ length }) => length > 0).map((writes) => commit(database, ...writes)));
}

async function newsOf(
  database: Database,
  target: Target,
): Promise<{ readonly notices: readonly Notice[]; readonly writes: readonly StoreWrite[] }> {
  const { site, instance } = target;
  const result = await driftResult(database, site, instance);
  // Skip instances that a run is changing. The run announces its own failures.
  if (result === undefined || (await changingRun(database, target)) !== undefined) return { notices: [], writes: [] };
  const { changes, notified } = result;
  const before = notified === null ? NOTHING : (JSON.parse(notified) as AnnouncedState);
  const why = result.problem ?? (await whyUnsettled(database, target));
  const { host, use } = partsOfInstance(instance);
  const notices: Notice[] = [];
  const added = changes.filter((change) => !before.changes.includes(change));
  const flapping = await flappingAmong(database, instance, added);
  const isNews = added.length > flapping.length;
  if (isNews) notices.push({ event: 'drift', site, host, use, changes });
  // A service that stays down is announced by the first check after its quiet period.
  const announced = isNews ? changes : changes.filter((change) => !flapping.includes(change));
  if (why !== undefined && !before.unknown) notices.push({ event: 'drift-unknown', site, host, use, why });
  const now =
    announced.length === 0 && why === undefined
      ? null
      : JSON.stringify({ changes: announced, unknown: why !== undefined });
  if (now === notified) return { notices, writes: [] };
  return { notices, writes: [recordNotified(site, instance, now), ...recordAnnounced(instance, isNews ? added : [])] };
}
