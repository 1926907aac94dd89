import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { NOT_CONFIGURED, NOT_INSTALLED } from '@rolecall/protocol/package-transaction';
import type { InstalledPackage, Inventory, PackageRequest, Transaction } from '../package-manager/manager.ts';
import type { Operation } from './operations.ts';
import { formatArguments, formatList, type TransactionRules } from './rules.ts';

/**
 * Extends a request so that it reinstalls damaged packages. apt regards them as installed, although neither they nor
 * their dependents can be configured. The crash may well have hit a dependency, so this includes undeclared packages.
 */
export function withRepairs({ request, members }: Operation, rules: TransactionRules): PackageRequest {
  const { inventory } = rules;
  const damaged = inventory.unfinished().filter((entry) => entry.damaged);
  if (damaged.length === 0) return request;
  const replaced = members.flatMap(({ replaces = [] }) => replaces);
  const named = [...request.install.map(({ name }) => name), ...request.remove, ...replaced];
  const handled = new Set(named.map((name) => inventory.canonical(name)));
  const others = damaged
    .filter(({ name, hold, deselected }) => !handled.has(name) && !hold && !deselected && !rules.isUnwanted(name))
    .map(({ name }) => rules.pinned.find((pin) => pin.name === name) ?? { name });
  return { ...request, repair: true, install: request.install.length === 0 ? [] : [...request.install, ...others] };
}

/**
 * apt aborts the reinstallation of a package that only needs configuring. It configures such a package anyway.
 * Returns the request without such packages, or undefined if it has none.
 */
export function withoutUnconfigured({ request, steps }: Transaction, inventory: Inventory): PackageRequest | undefined {
  if (!request.repair) return undefined;
  const unconfigured = new Set(inventory.unfinished().flatMap(({ name, damaged }) => (damaged ? [] : name)));
  const needless = steps.filter(({ action, name }) => action === 'install' && unconfigured.has(name));
  const install = request.install.filter(({ name }) => !needless.some((it) => it.name === inventory.canonical(name)));
  return needless.length === 0 ? undefined : { ...request, install };
}

const listOf = (packages: readonly InstalledPackage[]): string =>
  formatList(
    packages.map(({ name, status }) => `${name} (${status})`),
    5,
  );

/** Describes the packages that a failed or interrupted installation left behind, except for those in `handled`. */
export function unfinishedWarnings(
  inventory: Inventory,
  handled: ReadonlySet<string> = new Set(),
): readonly DiagnosticText[] {
  const unfinished = inventory.unfinished().filter(({ name }) => !handled.has(name));
  const [damaged, unconfigured] = [unfinished.filter((it) => it.damaged), unfinished.filter((it) => !it.damaged)];
  // Controllers recognize these messages by their first words.
  const toReinstall = diagnostic(
    'packages_half_installed',
    `${NOT_INSTALLED}: ${listOf(damaged)}`,
    // After a crash, apt refuses to work until dpkg has replayed its journal.
    `run "dpkg --configure -a; apt-get install --reinstall ${formatArguments(damaged.map(({ name }) => name))}" on the host`,
  );
  const toConfigure = diagnostic(
    'packages_half_installed',
    `${NOT_CONFIGURED}: ${listOf(unconfigured)}`,
    'run `dpkg --configure -a` on the host. Any package change runs it first, and stops if it fails',
  );
  return [...(damaged.length === 0 ? [] : [toReinstall]), ...(unconfigured.length === 0 ? [] : [toConfigure])];
}
