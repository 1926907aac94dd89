import type { Host } from '../../contract/host.ts';
import { commandFailed, succeeded } from '../../host/checked.ts';
import type { PackageManager, Upgradable } from '../manager.ts';
import { download } from './archives.ts';
import { availableVersions, candidatesOf, phasedAmong } from './candidates.ts';
import { updateLists } from './commands.ts';
import { needsRefresh } from './errors.ts';
import { filesOf, readInventory } from './inventory.ts';
import { automaticAmong } from './marks.ts';
import { commit, mark, simulate } from './transactions.ts';
import { LIST_UPGRADABLE, parseUpgradable } from './upgradable.ts';

async function upgradable(host: Host): Promise<readonly Upgradable[]> {
  const completed = await host.query(LIST_UPGRADABLE);
  if (!succeeded(completed)) throw commandFailed('listing the available updates failed', LIST_UPGRADABLE, completed);
  return parseUpgradable(completed.stdout);
}

/** The package manager of Debian and its derivatives. */
export const aptManager = (host: Host): PackageManager => ({
  inventory: () => readInventory(host),
  candidates: (names) => candidatesOf(host, names),
  available: (names) => availableVersions(host, names),
  automatic: (names) => automaticAmong(host, names),
  markManual: (names) => mark(host, `marking ${names.join(', ')} as manually installed failed`, 'manual', names),
  isAtLeast: async (version, minimum) =>
    (await host.query(['dpkg', '--compare-versions', version, 'ge', minimum])).exitCode === 0,
  upgradable: () => upgradable(host),
  phased: (names) => phasedAmong(host, names),
  filesOf: (name) => filesOf(host, name),
  hasLists: async () => (await host.list('/var/lib/apt/lists')).some((name) => name.includes('_Packages')),
  simulate: (what, request) => simulate(host, what, request),
  commit: (what, prepare) => commit(host, what, prepare),
  download: (what, packages) => download(host, what, packages),
  needsRefresh,
  refresh: (what) => updateLists(host, what),
  setHold: (names, hold) =>
    mark(host, `changing the hold of ${names.join(', ')} failed`, hold ? 'hold' : 'unhold', names),
});
