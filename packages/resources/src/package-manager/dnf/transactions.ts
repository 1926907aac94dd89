import { ResourceError } from '../../contract/error.ts';
import type { Host } from '../../contract/host.ts';
import { runChecked } from '../../host/checked.ts';
import { systemPython } from '../../host/family.ts';
import { pause } from '../../host/pause.ts';
import type { PackageRequest, PackageSpec, Simulation, Transaction } from '../manager.ts';
import { bridgeArgv, type DnfFailure, parseReply, queryDnf } from './bridge.ts';
import { dnfError } from './errors.ts';
import { installedRpms } from './inventory.ts';
import { readLocks, withoutHolds, writeLocks } from './locks.ts';
import { canonicalRpmName, type RpmPackage } from './rpm-database.ts';

/** A transaction must fit in one message to the controller. */
const MAX_STEPS = 1_500;
/** Together, these wait 10 minutes for another program to finish. */
const RETRY_INTERVAL_MS = 15_000;
const MAX_ATTEMPTS = 40;
/** Time after which dnf is reported as slow. It is never killed. */
const SLOW_AFTER_MS = 1_800_000;
const DOWNLOAD_TIMEOUT_MS = 3_600_000;

async function bridgeRequest(host: Host, request: PackageRequest): Promise<object> {
  const { install, remove, upgrade, recommends, mayBeVirtual, released = [] } = request;
  const locks = await readLocks(host);
  // A lock hides other versions. Without it, the rules report the hold instead of a missing version.
  const unlocked = [...released, ...(upgrade === undefined ? install.map(({ name }) => name) : [])];
  return {
    install: install.map(({ name, version }) => ({ name: canonicalRpmName(name), version })),
    remove: remove.map(canonicalRpmName),
    upgrade,
    recommends,
    mayBeVirtual,
    installedOnly: install.length === 0 && upgrade === undefined,
    ...(locks.length > 0 && { locks: withoutHolds(locks, await installedRpms(host, unlocked)) }),
  };
}

export async function simulate(host: Host, what: string, request: PackageRequest): Promise<Simulation> {
  const reply = await queryDnf(host, what, 'simulate', await bridgeRequest(host, request));
  if (reply.failure !== undefined) throw dnfError(what, reply.failure, request.install);
  const { steps, expired } = reply;
  if (steps.length > MAX_STEPS) {
    const message = `${what}: the transaction has ${steps.length} packages, and the limit is ${MAX_STEPS}.`;
    throw new ResourceError('package_limit', message, { hint: 'Run dnf on the host for a change of this size.' });
  }
  // An upgrade may not erase packages, so every removal is of an obsoleted package or an old kernel.
  const removed = steps.filter(({ action }) => action === 'remove').map(({ name }) => name);
  const superseded = request.upgrade === undefined ? expired : removed;
  return { request, steps, superseded, leavesOutdated: true, fromSecurity: [] };
}

export async function download(host: Host, what: string, install: readonly PackageSpec[]): Promise<void> {
  const completed = await host.run({
    argv: bridgeArgv(await systemPython(host)),
    input: JSON.stringify({ ...(await bridgeRequest(host, { install, remove: [] })), action: 'download' }),
    timeoutMs: DOWNLOAD_TIMEOUT_MS,
  });
  const { failure } = parseReply<'download'>(what, completed);
  if (failure !== undefined) throw dnfError(what, failure, install);
}

/** The bridge resolves the request again, and stops unless it gets the same steps. */
async function run(host: Host, what: string, { request, steps }: Transaction): Promise<DnfFailure | undefined> {
  const isRollback = host.packageScope?.undone !== undefined;
  const completed = await host.run({
    argv: bridgeArgv(await systemPython(host)),
    input: JSON.stringify({ ...(await bridgeRequest(host, request)), action: 'commit', steps, isRollback }),
    // Some vendors' packages start their service. With this variable, systemctl ignores that request.
    environment: request.quiet ? { SYSTEMD_OFFLINE: '1' } : {},
    timeoutMs: SLOW_AFTER_MS,
    uninterruptible: true,
  });
  return parseReply<'commit'>(what, completed).failure;
}

/** Drops the locks on versions that are gone, and marks restored dependencies as such. */
async function tidyUp(host: Host, what: string, { request, steps }: Transaction, replaced: readonly RpmPackage[]) {
  const locks = await readLocks(host);
  const remaining = withoutHolds(locks, replaced);
  if (remaining.length < locks.length) await writeLocks(host, remaining);
  const restored = steps.filter(({ name, from }) => from === null && request.automatic?.includes(name));
  await mark(
    host,
    what,
    'remove',
    restored.map(({ name }) => name),
  );
}

/** `install` exempts packages from an autoremove, and `remove` marks them as dependencies. */
export async function mark(
  host: Host,
  what: string,
  as: 'install' | 'remove',
  names: readonly string[],
): Promise<void> {
  if (names.length === 0) return;
  const argv = ['dnf', '--cacheonly', 'mark', as, ...names.map((name) => name.replace(':', '.'))];
  await runChecked(host, what, { argv, timeoutMs: SLOW_AFTER_MS });
}

export async function commit<Prepared extends Transaction>(
  host: Host,
  what: string,
  prepare: () => Promise<Prepared>,
): Promise<Prepared> {
  for (let attempt = 1; ; attempt++) {
    const transaction = await prepare();
    if (transaction.steps.length === 0) return transaction;
    const replaced = await installedRpms(
      host,
      transaction.steps.map(({ name }) => name),
    );
    const failure = await run(host, what, transaction);
    if (failure === undefined || failure.code === 'scriptlet') await tidyUp(host, what, transaction, replaced);
    if (failure === undefined) return transaction;
    const isTransient = failure.code === 'locked' || failure.code === 'changed';
    if (!isTransient || attempt === MAX_ATTEMPTS) throw dnfError(what, failure, transaction.request.install);
    await pause(host, RETRY_INTERVAL_MS);
  }
}
