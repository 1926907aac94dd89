import type { FaultCode } from '@rolecall/protocol/codes/errors';
import { type PackageStep, stepId } from '@rolecall/protocol/package-transaction';
import { ResourceError } from '../contract/error.ts';
import type { PackageDeclaration, PackageScope } from '../contract/package-scope.ts';
import type { Inventory, Transaction } from '../package-manager/manager.ts';

/** A broken rule, which keeps a transaction from running. */
export interface Refusal {
  readonly code: FaultCode;
  /** Continues the sentence "installing X failed: …". */
  readonly reason: string;
  readonly hint: string;
  readonly steps: readonly PackageStep[];
}

/** Keeps a message well within the protocol's limit. The plan has the complete list. */
const MAX_LISTED = 20;

export const formatList = (items: readonly string[], max = MAX_LISTED): string =>
  items.length > max ? `${items.slice(0, max).join(', ')} and ${items.length - max} more` : items.join(', ');

/** Lists packages for a suggested command. Any beyond the limit are named by the next attempt. */
export const formatArguments = (names: readonly string[]): string => names.slice(0, MAX_LISTED).join(' ');

export const refusalError = (what: string, { code, reason, hint }: Refusal, concerns: readonly object[] | 'all') =>
  new ResourceError(code, `${what}: ${reason}.`, { hint, concerns });

interface Rule {
  readonly code: FaultCode;
  readonly isBrokenBy: (step: PackageStep) => boolean;
  readonly reason: (names: string) => string;
  readonly hint: string | ((names: readonly string[]) => string);
}

/** Decides whether a transaction respects the host's declarations and the plan. */
export class TransactionRules {
  readonly inventory: Inventory;
  readonly #declared: ReadonlyMap<string, PackageDeclaration>;
  readonly #planned: ReadonlySet<string> | undefined;
  readonly #listsRefreshed: boolean;
  readonly #isRollback: boolean;

  constructor(inventory: Inventory, scope: PackageScope | undefined) {
    this.inventory = inventory;
    this.#declared = new Map(
      (scope?.declared ?? []).toReversed().map((item) => [inventory.canonical(item.name), item]),
    );
    this.#planned = scope?.planned;
    this.#listsRefreshed = scope?.lists?.refreshed === true;
    this.#isRollback = scope?.undone !== undefined;
  }

  /** Whether transactions are limited to the steps of a plan. */
  get hasPlan(): boolean {
    return this.#planned !== undefined;
  }

  /** The packages that are declared with an exact version, by canonical name. */
  get pinned(): readonly { readonly name: string; readonly version: string }[] {
    return [...this.#declared].flatMap(([name, { version }]) => (version === undefined ? [] : [{ name, version }]));
  }

  breaksPin({ name, to }: PackageStep): boolean {
    return (this.#declared.get(name)?.version ?? to) !== to;
  }

  installsAbsent({ name, to }: PackageStep): boolean {
    return to !== null && this.#declared.get(name)?.state === 'absent';
  }

  isRequired(name: string): boolean {
    return this.#declared.get(name)?.state === 'present';
  }

  /** Returns true if a package is declared absent, or is leaving the site. */
  isUnwanted(name: string): boolean {
    return this.#declared.has(name) && !this.isRequired(name);
  }

  /** Returns the first rule that a transaction breaks. `replaces` lists further packages that it may remove. */
  refusalOf(transaction: Transaction, replaces: readonly string[] = []): Refusal | undefined {
    for (const { code, isBrokenBy, reason, hint } of this.#rules(transaction, replaces)) {
      const steps = transaction.steps.filter(isBrokenBy);
      if (steps.length === 0) continue;
      const names = steps.map(({ name }) => name);
      return { code, reason: reason(formatList(names)), hint: typeof hint === 'string' ? hint : hint(names), steps };
    }
    return this.#unplanned(transaction);
  }

  #rules({ request, superseded = [] }: Transaction, replaces: readonly string[]): readonly Rule[] {
    const setOf = (names: readonly string[]) => new Set(names.map((name) => this.inventory.canonical(name)));
    const [requested, replaced, released] = [
      setOf(request.remove),
      setOf([...replaces, ...superseded]),
      setOf(request.released ?? []),
    ];
    const release = this.inventory.isRpm ? 'dnf versionlock delete' : 'apt-mark unhold';
    const isCollateral = ({ action, name }: PackageStep): boolean => action === 'remove' && !requested.has(name);
    return [
      {
        code: 'package_needed',
        isBrokenBy: (step) => isCollateral(step) && this.isRequired(step.name),
        reason: (names) => `it would remove ${names}, which a role on this host declares`,
        hint: 'No package was changed. Declare versions that work together, or stop declaring one of the packages.',
      },
      {
        code: 'package_needed',
        isBrokenBy: (step) => isCollateral(step) && !this.#declared.has(step.name) && !replaced.has(step.name),
        reason: (names) => `it would also remove ${names}`,
        hint: this.#isRollback
          ? 'No package was changed. If they are not needed, remove them on the host, then roll back again.'
          : 'No package was changed. To allow the removal, declare each of them with `absent: true`, or list them in `replaces`.',
      },
      {
        code: 'package_pinned',
        isBrokenBy: (step) => step.to !== null && this.breaksPin(step),
        reason: (names) => `it needs another version of ${names} than the site declares`,
        hint: 'No package was changed. Declare versions that work together.',
      },
      {
        code: 'package_absent',
        isBrokenBy: (step) => this.installsAbsent(step),
        reason: (names) => `it needs ${names}, which is declared absent`,
        hint: 'No package was changed. Remove one of the two declarations.',
      },
      {
        code: 'package_held',
        isBrokenBy: ({ name }) =>
          !released.has(name) && this.inventory.find(name).some((entry) => entry.name === name && entry.hold),
        reason: (names) => `it would change ${names}, which is on hold`,
        hint: (names) =>
          `No package was changed. Declare \`hold\` for it, or run "${release} ${formatArguments(names)}" on the host.`,
      },
    ];
  }

  /** Mirrors drop superseded versions, so a plan that was made from stale lists can only be held to its packages. */
  #isPlanned(step: PackageStep): boolean {
    if (this.#planned === undefined || this.#planned.has(stepId(step))) return true;
    const anyVersion = stepId({ ...step, to: '' });
    return this.#listsRefreshed && [...this.#planned].some((id) => id.startsWith(anyVersion));
  }

  /** Planned steps may be missing, because an earlier resource or another role can have done them already. */
  #unplanned(transaction: Transaction): Refusal | undefined {
    const steps = transaction.steps.filter((step) => !this.#isPlanned(step));
    if (steps.length === 0) return undefined;
    return {
      code: 'package_unplanned',
      reason: `it now needs steps that the plan did not show: ${formatList(steps.map(stepId))}`,
      hint: 'No package was changed. The package lists or the installed packages have changed since the plan. Run the command again to review the new transaction.',
      steps,
    };
  }
}
