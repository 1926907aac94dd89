import type { PackageStep } from '@rolecall/protocol/package-transaction';
import { ResourceError } from '../contract/error.ts';
import { formatList, type TransactionRules } from '../package/rules.ts';
import type { Inventory, PackageManager, PackageRequest, Simulation, Transaction } from '../package-manager/manager.ts';
import type { PackageUpdatesParams } from './resource.ts';

export const UPGRADE_FAILED = 'upgrading packages failed';

/** An available update that is not installed. */
export interface HeldBack {
  readonly name: string;
  readonly from: string;
  readonly to: string;
  readonly security: boolean;
  readonly reason: string;
}

type Update = Omit<HeldBack, 'reason'> & { readonly unclassified?: true };

/** Each round can reveal further dependents that must be upgraded too. */
const MAX_ROUNDS = 5;

/** On the RHEL family, `kernel` is an empty package, so holding only that would still install a new kernel. */
function withKernelParts(inventory: Inventory, names: readonly string[]): readonly string[] {
  if (!inventory.isRpm) return names;
  const parts = inventory.all().filter(({ name }) => {
    const kernel = /^(kernel.*?)-(core|modules.*)$/.exec(name)?.[1];
    return kernel !== undefined && (names.includes(kernel) || inventory.find(kernel).some(({ hold }) => hold));
  });
  return [...names, ...parts.map(({ name }) => name)];
}

/** Determines which updates to install, and which are held back. Use a new instance after the host has changed. */
export class UpdateResolver {
  readonly #manager: PackageManager;
  readonly #rules: TransactionRules;
  readonly #securityOnly: boolean;
  readonly #packages: readonly string[] | undefined;
  /** The installed versions of the packages that the site pins or excludes. */
  readonly #fixed: ReadonlyMap<string, string>;
  #unrestricted: Promise<Simulation> | undefined;
  #available: Promise<readonly Update[]> | undefined;

  constructor(manager: PackageManager, rules: TransactionRules, { only, except, packages }: PackageUpdatesParams) {
    this.#manager = manager;
    this.#rules = rules;
    this.#packages = packages;
    this.#securityOnly = only === 'security';
    const names = withKernelParts(rules.inventory, [...except, ...rules.pinned.map(({ name }) => name)]);
    const invalid = rules.inventory.isRpm ? undefined : except.find((name) => /[A-Z_]/.test(name));
    if (invalid !== undefined)
      throw new ResourceError('package_name', `\`except\` has ${invalid}, which is not a Debian package name.`);
    this.#fixed = new Map(names.flatMap((name) => rules.inventory.find(name)).map((it) => [it.name, it.version]));
  }

  async transaction(): Promise<Transaction> {
    const unrestricted = await this.#everything();
    let all = unrestricted;
    const absent = unrestricted.steps.filter((step) => this.#rules.installsAbsent(step) && step.from === null);
    // Requesting the installed version keeps a package in place, and with it every update that needs a newer one.
    const limits = {
      install: [...this.#fixed].map(([name, version]) => ({ name, version })),
      remove: absent.map(({ name }) => name),
    };
    if (unrestricted.steps.some((step) => this.#isForbidden(step)))
      all = await this.#simulate({ ...this.#withAbsentFixed(limits, unrestricted), upgrade: 'all' });
    return (this.#securityOnly || this.#packages) && all.steps.length > 0 ? this.#selectedPart(all, limits) : all;
  }

  /** Returns the selected updates that `transaction` omits, with the reason for each. */
  async heldBack({ steps }: Transaction): Promise<readonly HeldBack[]> {
    const unrestricted = await this.#everything();
    const blockers = unrestricted.steps.filter((step) => this.#isForbidden(step)).map(({ name }) => name);
    if (!unrestricted.leavesOutdated && blockers.length === 0) return [];
    const upgraded = new Set(steps.map(({ name }) => name));
    const left = (await this.#updates()).filter(
      ({ name, security, unclassified }) =>
        !upgraded.has(name) && this.#isListed(name) && (security || unclassified || !this.#securityOnly),
    );
    const phased = await this.#manager.phased(left.map(({ name }) => name));
    const reasonOf = ({ name, security }: Update): string => {
      if (this.#securityOnly && !security) return 'may be a security fix, but its repository publishes no advisories';
      if (this.#rules.inventory.find(name).some(({ hold }) => hold)) return 'on hold';
      if (this.#fixed.has(name) || blockers.includes(name)) return 'pinned or excluded by the site';
      if (unrestricted.steps.some((step) => step.name === name))
        return `needs a change to a pinned or excluded package: ${formatList(blockers, 3)}`;
      if (phased.has(name) && !security) return 'phased update that has not reached this host';
      const excluded = this.#rules.inventory.isRpm ? "excluded in dnf's configuration, or " : '';
      return `${excluded}needs a removal, or a package that is held back or unavailable`;
    };
    return left.map((update) => ({ ...update, reason: reasonOf(update) }));
  }

  #isListed(name: string): boolean {
    return this.#packages?.includes(name.replace(/:.*/, '')) ?? true;
  }

  #isForbidden(step: PackageStep): boolean {
    return this.#fixed.has(step.name) || this.#rules.installsAbsent(step);
  }

  /** A package that is declared absent but still installed is left for its own resource to remove. */
  #withAbsentFixed(limits: PackageRequest, { steps }: Transaction): PackageRequest {
    const installed = steps.flatMap((step) =>
      step.from !== null && this.#rules.installsAbsent(step) ? [{ name: step.name, version: step.from }] : [],
    );
    return { ...limits, install: [...limits.install, ...installed] };
  }

  /** Narrows a full upgrade to the selected packages, and whatever has to be upgraded along with them. */
  async #selectedPart(all: Simulation, limits: PackageRequest): Promise<Transaction> {
    const fixes = (await this.#updates()).filter(({ security }) => security).map(({ name }) => name);
    const upgrades = new Set(all.steps.filter(({ from }) => from !== null).map(({ name }) => name));
    const names = new Set(
      (this.#securityOnly ? [...fixes, ...all.fromSecurity] : [...upgrades]).filter(
        (name) => upgrades.has(name) && this.#isListed(name),
      ),
    );
    if (names.size === 0) return { request: { install: [], remove: [], upgrade: 'listed' }, steps: [] };
    for (let round = 1; ; round++) {
      const install = [...[...names].map((name) => ({ name })), ...limits.install];
      const part = await this.#simulate({ install, remove: limits.remove, upgrade: 'listed' });
      // The package manager may prefer removing a dependent to upgrading it.
      const dependents = part.steps.filter(({ action, name }) => action === 'remove' && upgrades.has(name));
      if (dependents.length === 0 || round === MAX_ROUNDS) return part;
      for (const { name } of dependents) names.add(name);
    }
  }

  #everything(): Promise<Simulation> {
    this.#unrestricted ??= this.#simulate({ install: [], remove: [], upgrade: 'all' });
    return this.#unrestricted;
  }

  #updates(): Promise<readonly Update[]> {
    this.#available ??= this.#manager.upgradable().then((packages) =>
      packages.map(({ name, architecture, installed, candidate, security, unclassified }) => ({
        name: this.#rules.inventory.canonical(`${name}:${architecture}`),
        from: installed,
        to: candidate,
        security,
        ...(unclassified && { unclassified }),
      })),
    );
    return this.#available;
  }

  #simulate(request: PackageRequest): Promise<Simulation> {
    return this.#manager.simulate(UPGRADE_FAILED, request);
  }
}
