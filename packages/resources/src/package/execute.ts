import type { PackageStep } from '@rolecall/protocol/package-transaction';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { RecordedStep } from '../contract/package-scope.ts';
import { packageManagerOf } from '../package-manager/index.ts';
import type { Inventory, Transaction } from '../package-manager/manager.ts';
import { displacedBy, rejectDisplaced } from './displaced.ts';
import { checkMinimumVersions } from './minimum-version.ts';
import { failurePrefix, type Operation, stepsByMember } from './operations.ts';
import { resolve } from './resolve.ts';
import { versionIn } from './reverts.ts';
import { refusalError, TransactionRules } from './rules.ts';

type Prepare = (rules: TransactionRules) => Promise<Transaction>;

/** The outcome of a transaction. */
export interface Committed {
  readonly steps: readonly PackageStep[];
  /** Removals that were not part of `steps`. */
  readonly displaced: readonly PackageStep[];
  /** The rules, with the inventory from before the transaction. */
  readonly rules: TransactionRules;
}

export async function commit(host: Host, what: string, prepare: Prepare): Promise<Committed> {
  const manager = packageManagerOf(host);
  const { steps, rules } = await manager.commit(what, async () => {
    const current = new TransactionRules(await manager.inventory(), host.packageScope);
    return { ...(await prepare(current)), rules: current };
  });
  return { steps, rules, displaced: displacedBy(steps, rules.inventory, await manager.inventory()) };
}

/** Commits a transaction. If the package lists turn out to be stale, refreshes them and prepares it once more. */
export async function commitWithRefresh(host: Host, what: string, prepare: Prepare): Promise<Committed> {
  const manager = packageManagerOf(host);
  try {
    return await commit(host, what, prepare);
  } catch (error) {
    if (!manager.needsRefresh(error)) throw error;
  }
  const unreachable = await manager.refresh(what);
  if (host.packageScope?.lists !== undefined) host.packageScope.lists.refreshed = true;
  return commit(host, what, prepare).catch((error: unknown) => {
    if (unreachable === undefined || !(error instanceof ResourceError) || !manager.needsRefresh(error)) throw error;
    const { code, message, command, lastLines, concerns } = error;
    const hint = `The package lists could not be refreshed: ${unreachable}`;
    throw new ResourceError(code, message, { command, lastLines, concerns, hint });
  });
}

/** Records the steps that are about to run. A reinstallation leaves nothing to revert. */
async function saveForRollback(host: Host, operation: Operation, all: readonly PackageStep[], inventory: Inventory) {
  if (host.packageScope?.saveForRollback === undefined) return;
  const steps = all.filter(({ name, from }) => from !== null || versionIn(inventory)(name) === null);
  const automatic = new Set(await packageManagerOf(host).automatic(steps.map(({ name }) => name)));
  const recorded = steps.map((step): RecordedStep => (automatic.has(step.name) ? { ...step, automatic: true } : step));
  for (const [name, own] of stepsByMember(operation, recorded, inventory))
    if (name !== undefined) await host.packageScope.saveForRollback(name, own);
}

/** Completing the first installation of a package with `start: false` must not start its services either. */
async function hostFor(host: Host, { members }: Operation): Promise<Host> {
  const inventory = await packageManagerOf(host).inventory();
  const quiet = members.some(({ name, start }) => !start && inventory.find(name)[0]?.isFirstInstall);
  return quiet ? { ...host, packageScope: { declared: [], ...host.packageScope, quiet } } : host;
}

/** Runs operations in order. Each is simulated first, and stops without any change if it breaks a rule. */
export async function execute(host: Host, operations: readonly Operation[]): Promise<void> {
  const manager = packageManagerOf(host);
  for (const operation of operations) {
    const what = failurePrefix(operation);
    const installs = operation.members.filter(({ name }) => !operation.request.remove.includes(name));
    await checkMinimumVersions(manager, what, installs);
    const { steps, displaced, rules } = await commitWithRefresh(
      await hostFor(host, operation),
      what,
      async (current) => {
        const resolved = await resolve((request) => manager.simulate(what, request), operation, current);
        const { refusal, culprit } = resolved;
        if (refusal !== undefined) throw refusalError(what, refusal, culprit === undefined ? 'all' : [culprit]);
        await saveForRollback(host, operation, resolved.steps, current.inventory);
        return resolved;
      },
    );
    const byMember = stepsByMember(operation, [...steps, ...displaced], rules.inventory);
    for (const { name } of operation.members) host.packageScope?.record?.('package', name, byMember.get(name) ?? []);
    await saveForRollback(host, operation, displaced, rules.inventory);
    rejectDisplaced(what, displaced, rules);
  }
}
