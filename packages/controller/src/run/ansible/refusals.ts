import type { Calendar, HostName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import type { RunService, Services } from '../../contract/services.ts';
import type { Database } from '../../store/core/database.ts';
import { type HeldLock, heldLocks } from '../../store/runs/locks.ts';
import { createdOf, hostsOfRun } from '../../store/runs/runs.ts';
import { checkedSites, type Target, targetsOf } from '../drift/targets.ts';
import { whyClosed } from '../rollout/calendar.ts';
import { settingsOf } from '../rollout/settings.ts';
import { calendarsOfHosts } from '../rollout/stored-calendars.ts';
import type { RunState } from '../state/state.ts';

export interface AnsibleDeps {
  readonly services: Services;
  readonly siteOf: RunService['siteOf'];
  /** Aborted when the controller stops. */
  readonly closing: AbortSignal;
}

type HostCalendars = ReadonlyMap<HostName, readonly Calendar[]>;

/** Returns the calendars of every role on each host, because a playbook may change any of them. */
export async function declaredCalendars(
  { services: { database }, siteOf }: AnsibleDeps,
  { overridesWindow }: RunState,
  hosts: readonly HostName[],
): Promise<HostCalendars> {
  const calendars = new Map(hosts.map((host): [HostName, Calendar[]] => [host, []]));
  for (const site of overridesWindow ? [] : await checkedSites(database)) {
    const all = await targetsOf(database, site, hosts.length === 1 ? hosts[0] : undefined);
    const targets = all.filter(({ host }) => calendars.has(host));
    const bundles = await Promise.all(targets.map((target) => bundleOf(database, target)));
    for (const [bundle, group] of Map.groupBy(targets, (_, index) => bundles[index])) {
      if (bundle === undefined) continue;
      const document = await siteOf(bundle);
      for (const { host, instance } of group) {
        const { windows = [], freezes = [] } = settingsOf(document, partsOfInstance(instance).use);
        calendars.get(host)?.push({ windows, freezes });
      }
    }
  }
  return calendars;
}

/** An instance whose first apply failed has the version of that attempt. */
const bundleOf = async (database: Database, { applied, writes: [write] }: Target) =>
  applied?.bundle ?? (write && (await createdOf(database, write.run))?.bundle);

/** @throws ControllerError `window_closed` if a stored or declared calendar forbids changing one of the hosts now */
export async function refuseClosed({ services }: AnsibleDeps, run: RunState, declared: HostCalendars): Promise<void> {
  if (run.overridesWindow) return;
  const stored = await calendarsOfHosts(services.database, (host) => declared.has(host));
  for (const [host, own] of declared) {
    for (const calendar of [...stored.filter(({ hosts }) => hosts?.includes(host) ?? true), ...own]) {
      const why = whyClosed(calendar, Date.now());
      if (why === undefined) continue;
      throw new ControllerError('window_closed', `cannot run Ansible on ${host}: ${why}`, {
        hint: 'to run it anyway, pass --override-window with a reason',
      });
    }
  }
}

/** @throws ControllerError `host_locked` if one of the hosts, or a cluster with a member on it, is locked */
export async function refuseLocked(database: Database, hosts: ReadonlySet<string>): Promise<void> {
  for (const lock of await heldLocks(database)) {
    const host = (await hostsUnder(database, lock)).find((name) => hosts.has(name));
    if (host === undefined) continue;
    throw new ControllerError('host_locked', `cannot run Ansible on ${host}: run ${lock.run} holds ${lock.name}`, {
      hint: 'list locks with: controller locks',
    });
  }
}

async function hostsUnder(database: Database, { name, scope, site, run }: HeldLock): Promise<readonly string[]> {
  const [kind, subject = ''] = name.split(':');
  if (kind === 'host') return [subject];
  const targets = await targetsOf(database, scope || site);
  const members = targets.filter(({ instance }) => partsOfInstance(instance).use === subject).map(({ host }) => host);
  return members.length > 0 ? members : hostsOfRun(database, run);
}
