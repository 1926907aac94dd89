import { compareRpmVersions } from '@rolecall/protocol/rpm-version';
import { ResourceError } from '../../contract/error.ts';
import type { Host } from '../../contract/host.ts';
import { runChecked } from '../../host/checked.ts';
import type { PackageManager } from '../manager.ts';
import { queryDnf } from './bridge.ts';
import { dnfError } from './errors.ts';
import { installedRpms, queryRpm, readInventory } from './inventory.ts';
import { lockOf, readLocks, withoutHolds, writeLocks } from './locks.ts';
import { canonicalRpmName } from './rpm-database.ts';
import { commit, download, mark, simulate } from './transactions.ts';

/** Differs from every installed version and meets no minimum, so the apply fetches the metadata and then decides. */
const UNKNOWN_VERSION = 'unknown until the metadata is fetched';
const REFRESH_TIMEOUT_MS = 600_000;

async function offersOf(host: Host, names: readonly string[]) {
  if (names.length === 0) return [];
  const what = 'listing the available versions failed';
  // As with apt, a hold does not hide the other versions.
  const locks = withoutHolds(await readLocks(host), await installedRpms(host, names));
  const reply = await queryDnf(host, what, 'offers', { names: names.map(canonicalRpmName), locks });
  if (reply.failure?.code === 'no_metadata')
    return names.map((name) => ({ name, candidate: UNKNOWN_VERSION, versions: [] }));
  if (reply.failure !== undefined) throw dnfError(what, reply.failure);
  return names.flatMap((name) => {
    const offer = reply.offers[canonicalRpmName(name)];
    if (offer === undefined) return [];
    return [{ name, ...offer, versions: [...new Set(offer.versions)].sort(compareRpmVersions).reverse() }];
  });
}

/** Ignores locks, so that the updates that they hold back are reported. */
async function updatesOf(host: Host) {
  const what = 'listing the available updates failed';
  const reply = await queryDnf(host, what, 'updates', { locks: [] });
  if (reply.failure !== undefined) throw dnfError(what, reply.failure);
  return reply;
}

async function automaticAmong(host: Host, names: readonly string[]): Promise<readonly string[]> {
  if (names.length === 0) return [];
  const what = "reading dnf's history failed";
  const reply = await queryDnf(host, what, 'automatic', { names, installedOnly: true });
  if (reply.failure !== undefined) throw dnfError(what, reply.failure);
  return reply.names;
}

async function refresh(host: Host, what: string): Promise<string | undefined> {
  const command = { argv: ['dnf', '--assumeyes', '--refresh', 'makecache'], timeoutMs: REFRESH_TIMEOUT_MS };
  const hint = 'Check the repositories in /etc/yum.repos.d, and that this host can reach them.';
  const { stderr } = await runChecked(host, `${what}: the metadata could not be refreshed`, command, hint);
  return /Failed to download metadata.{0,300}/.exec(stderr)?.[0];
}

async function setHold(host: Host, names: readonly string[], hold: boolean): Promise<void> {
  if (names.length === 0) return;
  const packages = await installedRpms(host, names);
  await writeLocks(host, [...withoutHolds(await readLocks(host), packages), ...(hold ? packages.map(lockOf) : [])]);
}

/** The package manager of the RHEL family. */
export const dnfManager = (host: Host): PackageManager => ({
  inventory: () => readInventory(host),
  candidates: async (names) => new Map((await offersOf(host, names)).map(({ name, candidate }) => [name, candidate])),
  available: async (names) => new Map((await offersOf(host, names)).map(({ name, versions }) => [name, versions])),
  automatic: (names) => automaticAmong(host, names),
  markManual: (names) => mark(host, `marking ${names.join(', ')} as manually installed failed`, 'install', names),
  isAtLeast: async (version, minimum) => version !== UNKNOWN_VERSION && compareRpmVersions(version, minimum) >= 0,
  upgradable: async () => (await updatesOf(host)).updates,
  phased: async () => new Set(),
  filesOf: (name) => queryRpm(host, '--list', name.replace(':', '.')),
  hasLists: () => updatesOf(host).then(({ skipped, fetchedAt }) => skipped.length === 0 && fetchedAt !== null),
  simulate: (what, request) => simulate(host, what, request),
  commit: (what, prepare) => commit(host, what, prepare),
  download: (what, packages) => download(host, what, packages),
  needsRefresh: (error) =>
    error instanceof ResourceError && ['package_not_found', 'package_metadata'].includes(error.code),
  refresh: (what) => refresh(host, what),
  setHold: (names, hold) => setHold(host, names, hold),
});
