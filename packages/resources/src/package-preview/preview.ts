import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { type PackageStep, type PackageTransaction, stepId } from '@rolecall/protocol/package-transaction';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { Prior } from '../contract/prior.ts';
import { shortfallsOf } from '../package/minimum-version.ts';
import {
  type Operation,
  operationsOf,
  removalOf,
  restorationOf,
  stateIn,
  stepsByMember,
} from '../package/operations.ts';
import { read } from '../package/read.ts';
import { unfinishedWarnings } from '../package/repair.ts';
import { resolve } from '../package/resolve.ts';
import type { PackageParams } from '../package/resource.ts';
import { isInEffect, type VersionOf, versionIn, withReverts } from '../package/reverts.ts';
import { formatList, type Refusal, TransactionRules } from '../package/rules.ts';
import { installedProvider } from '../package/virtual.ts';
import { packageManagerOf } from '../package-manager/index.ts';
import type { Inventory, PackageManager, PackageRequest, Transaction } from '../package-manager/manager.ts';
import { UpdateResolver } from '../packageUpdates/resolve.ts';
import type { PackageUpdatesParams } from '../packageUpdates/resource.ts';

export type { PackageParams, PackageUpdatesParams };

/** The predicted transaction for one resource. */
export interface Preview extends PackageTransaction {
  /** The reason that the apply would stop here. */
  readonly failure?: string;
}

/** Previews by resource key. */
export type Previews = ReadonlyMap<string, Preview>;

const failureOf = ({ reason, hint }: Refusal): string => `${reason}. ${hint.replace('No package was changed. ', '')}`;

/**
 * Predicts the transactions of one catalog. Call it in catalog order: each result assumes that the earlier ones have
 * run.
 */
export class PackagePreview {
  readonly #host: Host;
  readonly #manager: PackageManager;
  /** The latest step so far for each package. */
  readonly #earlier = new Map<string, PackageStep>();
  readonly #released = new Set<string>();
  #unknown: string | undefined;

  constructor(host: Host) {
    this.#host = host;
    this.#manager = packageManagerOf(host);
  }

  /** Set once later transactions may differ from their previews, to the reason. */
  get unknown(): string | undefined {
    return this.#unknown;
  }

  markUnknown(reason: string): void {
    this.#unknown ??= reason;
  }

  /** Previews declared packages that are written in one call. */
  async ofWrite(packages: readonly PackageParams[]): Promise<Previews> {
    const observed = await read(this.#manager, packages);
    const changes = packages.flatMap((params, index) => {
      const found = observed[index];
      return found === undefined || found.is === 'unknown' ? [] : [{ params, found }];
    });
    for (const change of changes)
      if (change.params.hold === false && stateIn(change)?.hold) this.#released.add(change.params.name);
    return this.#ofAll(operationsOf(changes));
  }

  ofRemoval(packages: readonly PackageParams[]): Promise<Previews> {
    return this.#ofAll(removalOf(packages));
  }

  async ofRestore(params: PackageParams, prior: Prior): Promise<Previews> {
    const inventory = await this.#manager.inventory();
    const [operation] = restorationOf(params, prior, inventory);
    if (operation === undefined) return new Map();
    const versionOf = this.#versionAfter(inventory);
    return this.#ofOne(await withReverts(this.#manager, this.#host.packageScope, operation, versionOf));
  }

  /** Returns warnings about half-installed packages that no preview has dealt with, apart from the `changing` ones. */
  async unfinished(changing: readonly string[]): Promise<readonly DiagnosticText[]> {
    const inventory = await this.#manager.inventory();
    const names = [...this.#earlier.keys(), ...changing.map((name) => inventory.canonical(name))];
    return unfinishedWarnings(inventory, new Set(names));
  }

  /** In a rollback, returns a warning about the side effects of a resource that the previews so far leave in place. */
  async unreverted(key: string, restored: readonly string[]): Promise<DiagnosticText | undefined> {
    const inventory = await this.#manager.inventory();
    const provider = await installedProvider(this.#manager, inventory, key);
    if (provider !== undefined)
      return diagnostic('rollback_incomplete', `not removed: ${provider.name}, which provides this virtual package`);
    const own = new Set(restored.map((name) => inventory.canonical(name)));
    const left = (this.#host.packageScope?.undone?.get(key) ?? [])
      .filter((step) => !own.has(step.name) && isInEffect(step, this.#versionAfter(inventory)))
      .map(({ name, from, to }) => `${name} ${from} (${to === null ? 'stays removed' : `stays at ${to}`})`);
    if (left.length === 0) return undefined;
    return diagnostic(
      'rollback_incomplete',
      `not restored: ${formatList([...new Set(left)], 5)}. The earlier version is unavailable, or conflicts with a hold, a declaration or another package`,
    );
  }

  async ofUpdates(params: PackageUpdatesParams): Promise<Previews> {
    const rules = await this.#rules();
    const transaction = await new UpdateResolver(this.#manager, rules, params).transaction();
    const steps = transaction.steps.filter(({ name }) => !this.#earlier.has(name));
    const refusal = rules.refusalOf(transaction);
    if (refusal === undefined) this.#remember(steps);
    return new Map([[params.only, this.#preview(steps, refusal && failureOf(refusal))]]);
  }

  async #ofAll(operations: readonly Operation[]): Promise<Previews> {
    const previews: (readonly [string, Preview])[] = [];
    for (const operation of operations) previews.push(...(await this.#ofOne(operation)));
    return new Map(previews);
  }

  async #ofOne(operation: Operation): Promise<Previews> {
    const { members, request } = operation;
    const installs = members.filter(({ name }) => !request.remove.includes(name));
    const [short] = await shortfallsOf(this.#manager, installs);
    if (short !== undefined)
      return this.#needsRefresh(members, `${short.params.name} ${short.params.atLeast} or later`);
    const rules = await this.#rules();
    try {
      const simulate = (next: PackageRequest) => this.#simulate(next, rules.inventory);
      const { steps, refusal, culprit = members.at(-1) } = await resolve(simulate, operation, rules);
      if (refusal === undefined) this.#remember(steps, request.released);
      const byMember = stepsByMember(operation, steps, rules.inventory, culprit);
      const failure = (member: PackageParams) => (refusal && member === culprit ? failureOf(refusal) : undefined);
      return new Map(members.map((it) => [it.name, this.#preview(byMember.get(it.name) ?? [], failure(it))]));
    } catch (error) {
      if (!(error instanceof ResourceError)) throw error;
      return this.#unresolved(members, error);
    }
  }

  #unresolved(members: readonly PackageParams[], error: ResourceError): Previews {
    const blamed = members.find((member) => error.concerns !== 'all' && error.concerns?.includes(member));
    if (this.#manager.needsRefresh(error))
      return this.#needsRefresh(members, [blamed?.name ?? 'a package', blamed?.version ?? []].flat().join(' '));
    // Other sources may well fix the error, and a timeout does not predict one in the apply.
    const isCertain = this.#unknown === undefined && error.code !== 'command_timeout';
    const detail = error.code === 'command_failed' ? error.lastLines?.slice(-3).map((line) => line.trim()) : undefined;
    const failure = isCertain ? [error.message, ...(detail ?? []), error.hint ?? []].flat().join(' ') : undefined;
    this.markUnknown(`the transaction for ${(blamed ?? members[0])?.name} could not be simulated`);
    return new Map(
      members.map((it) => [it.name, this.#preview([], it === (blamed ?? members[0]) ? failure : undefined)]),
    );
  }

  #needsRefresh(members: readonly PackageParams[], missing: string): Previews {
    this.markUnknown(`the package lists do not have ${missing}, and will be refreshed first`);
    return new Map(members.map(({ name }) => [name, this.#preview([])]));
  }

  /** A plan cannot install anything, so it repeats the earlier steps in each request and drops them from the result. */
  async #simulate(request: PackageRequest, inventory: Inventory): Promise<Transaction> {
    const what = 'resolving the dependencies failed';
    const names = [...request.install.map(({ name }) => name), ...request.remove];
    const own = new Set(names.map((name) => inventory.canonical(name)));
    const earlier = [...this.#earlier.values()].filter((step) => !own.has(step.name));
    const released = [...(request.released ?? []), ...this.#released];
    const { steps, superseded = [] } = await this.#manager.simulate(what, {
      ...request,
      install: [...request.install, ...earlier.flatMap(({ name, to }) => (to === null ? [] : [{ name, version: to }]))],
      remove: [...request.remove, ...earlier.filter(({ to }) => to === null).map(({ name }) => name)],
      released,
    });
    const done = new Set([...this.#earlier.values()].map(stepId));
    const added = steps.filter((step) => !done.has(stepId(step)));
    const result = { ...request, released };
    if (!request.recommends || earlier.length === 0) return { request: result, superseded, steps: added };
    // The combined request also picked up what the earlier packages recommend, which the apply does not install.
    const alone = await this.#manager.simulate(what, request).catch(() => ({ steps: added }));
    const needed = new Set(alone.steps.map(({ name }) => name));
    return {
      request: result,
      superseded,
      steps: added.filter(({ action, name }) => action !== 'install' || needed.has(name)),
    };
  }

  #versionAfter(inventory: Inventory): VersionOf {
    return (name) => {
      const step = this.#earlier.get(name);
      return step === undefined ? versionIn(inventory)(name) : step.to;
    };
  }

  #remember(steps: readonly PackageStep[], released: readonly string[] = []): void {
    for (const step of steps) this.#earlier.set(step.name, step);
    for (const name of released) this.#released.add(name);
  }

  #preview(steps: readonly PackageStep[], failure?: string): Preview {
    const unknown = this.#unknown;
    return { steps, ...(unknown === undefined ? {} : { unknown }), ...(failure === undefined ? {} : { failure }) };
  }

  async #rules(): Promise<TransactionRules> {
    return new TransactionRules(await this.#manager.inventory(), this.#host.packageScope);
  }
}
