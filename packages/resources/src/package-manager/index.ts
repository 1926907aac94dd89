import type { Host } from '../contract/host.ts';
import { isRhel } from '../host/family.ts';
import { aptManager } from './apt/manager.ts';
import { dnfManager } from './dnf/manager.ts';
import type { PackageManager } from './manager.ts';

/** Returns the package manager of a host. The first call to it detects whether that is apt or dnf. */
export function packageManagerOf(host: Host): PackageManager {
  const [apt, dnf] = [aptManager(host), dnfManager(host)];
  let detected: PackageManager | undefined;
  const manager = async (): Promise<PackageManager> => {
    detected ??= (await isRhel(host)) ? dnf : apt;
    return detected;
  };
  return {
    inventory: async () => (await manager()).inventory(),
    candidates: async (names) => (await manager()).candidates(names),
    available: async (names) => (await manager()).available(names),
    automatic: async (names) => (await manager()).automatic(names),
    markManual: async (names) => (await manager()).markManual(names),
    isAtLeast: async (version, minimum) => (await manager()).isAtLeast(version, minimum),
    upgradable: async () => (await manager()).upgradable(),
    phased: async (names) => (await manager()).phased(names),
    filesOf: async (name) => (await manager()).filesOf(name),
    hasLists: async () => (await manager()).hasLists(),
    simulate: async (what, request) => (await manager()).simulate(what, request),
    commit: async (what, prepare) => (await manager()).commit(what, prepare),
    download: async (what, packages) => (await manager()).download(what, packages),
    needsRefresh: (error) => apt.needsRefresh(error) || dnf.needsRefresh(error),
    refresh: async (what) => (await manager()).refresh(what),
    setHold: async (names, hold) => (await manager()).setHold(names, hold),
  };
}
