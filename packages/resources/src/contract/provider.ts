import type { WarningText } from '@rolecall/protocol/diagnostic';
import type { Footprint } from './footprint.ts';
import type { Guard, Host, PendingRestart } from './host.ts';
import type { Prior } from './prior.ts';
import type { Shared } from './shared.ts';
import type { Observed, Write } from './write.ts';

export type { Observed, Write } from './write.ts';

/** A directory that the catalog declares. */
export interface DeclaredFolder {
  readonly path: string;
  /** The owner, if one is declared. */
  readonly owner?: string | undefined;
}

/** An upcoming change to a resource. */
export interface PlannedWrite<Params, State> {
  readonly params: Params;
  /** The current state, if the resource exists. */
  readonly state: State | undefined;
  /** True if the resource is being removed rather than written. */
  readonly going: boolean;
  /** If set, the resource is being restored to this snapshot, regardless of `params`. */
  readonly back?: Prior;
}

/**
 * Implements a resource kind on a host. A provider reads and writes, but never decides: the engine compares `want` with
 * the result of `read`, calls `write` only if they differ, and then reads again. That makes check mode correct for
 * every kind.
 *
 * Import only types from `resource.ts`, so that the schema library stays out of the agent.
 */
export interface Provider<Params, State extends object> {
  /** Returns the desired state in the same shape as `read`. Omitted properties are unmanaged. */
  want(params: Params): Partial<State>;
  /** Reads a batch of resources, and returns one result for each, in order. Must not change anything. */
  read(host: Host, wanted: readonly Params[]): Promise<readonly Observed<State>[]>;
  /** Returns the site's own program that `read` runs, if there is one. An unapproved plan must know it in advance. */
  guardOf?(params: Params): Guard | undefined;
  /**
   * Brings the differing resources to their desired state, or throws a `ResourceError`. Unless `together` is set, it may
   * resolve to a `diagnostic`, which the result shows as a warning. An action that is not `provable` may resolve to
   * `{ changed: false }` if it found nothing to do, optionally with a `warning`.
   */
  write(host: Host, changes: readonly Write<Params, State>[]): Promise<unknown>;
  /**
   * Passes adjacent resources of this kind to `write` in one call, for example to share a transaction or a reload. By
   * default, each is written and verified before the next. An error that affects only some of them should name them.
   */
  readonly together?: true;
  /**
   * Returns true if a resource that a new instance creates may be written while earlier services are still being
   * watched. The write must neither use nor disturb them. By default, the engine waits.
   */
  canOverlap?(change: Write<Params, State>): boolean;
  /** Repeats the checks of an interrupted `write` whose resource now has the desired state. Throws if they fail. */
  checkInterrupted?(host: Host, params: Params, state: State): Promise<void>;
  /** For built-in kinds: downloads what `write` will need, without any effect on what runs. */
  download?(host: Host, params: Params): Promise<void>;
  /** @deprecated Has no effect. */
  readonly runsCommands?: true;
  /** @deprecated Has no effect. */
  readonly waitsForCommands?: true;
  /**
   * Removes what `write` created, and does nothing if it is already gone. Afterwards, `read` must find it absent or
   * `gone`. Secret values in `params` may be missing. `always` means that the author asked to delete its data too.
   */
  remove(host: Host, params: Params, how?: { readonly always: boolean }): Promise<void>;
  /**
   * Removes several resources in one call, for kinds where that takes hardly longer than removing one. An error that
   * affects only some of them should name them. If omitted, and on older agents, they are removed one by one.
   */
  removeTogether?(host: Host, params: readonly Params[], how: { readonly always: boolean }): Promise<void>;
  /**
   * For kinds that are never truly absent, such as a service, returns true if the state is what it would be had the
   * resource never been declared. By default, only an absent resource is gone.
   */
  gone?(state: State): boolean;
  /**
   * Given undeclared resources that would be removed together, returns for each, in order, the reason if something
   * outside the set still needs it. Must not change anything. By default, none is needed. `withData` says for each
   * whether the author asked to delete its data too.
   */
  neededBy?(
    host: Host,
    params: readonly Params[],
    withData?: readonly boolean[],
  ): Promise<readonly (string | undefined)[]>;
  /** For kinds that let several instances own parts of one resource. */
  readonly shared?: Shared<Params, State>;
  /**
   * Throws any error of `write` that can be predicted, so that the plan reports it. `folders` holds the directories
   * that are declared earlier, by path. Must not change anything.
   */
  foresee?(host: Host, change: Write<Params, State>, folders: ReadonlyMap<string, DeclaredFolder>): Promise<void>;
  /** Returns the prerequisites of a write, and the trees that it creates. If omitted, a plan assumes that a write may create anything. */
  footprint?(params: Params): Footprint;
  /** @deprecated Declare `paths` in `defineKind`, which also protects them from deletion. */
  managedPaths?(params: Params): readonly string[];
  /** Returns the directory that this resource declares, for later resources inside it. */
  folder?(params: Params): DeclaredFolder;
  /**
   * Mirrors the kind's declaration: once undeclared, the resource is kept and reported. Use a function if only some
   * resources hold data.
   */
  readonly holdsData?: true | ((params: Params) => boolean);
  /** Set for a property of the host, such as its name. Once undeclared, its value is kept and reported. */
  readonly alwaysExists?: true;
  /** Parameters that are not reset when a site stops declaring them. The plan warns about that. */
  readonly keptIfOmitted?: readonly string[];
  /** Set for kinds that leave no state on the host, such as `wait`. There is nothing to remove or restore. */
  readonly leavesNothing?: true;
  /**
   * Takes a snapshot for `restore`. It is called before every write and removal, and must not change anything. `found`
   * is the latest result of `read`, if the caller has it.
   *
   * During a rollback, `restoring` is the snapshot that the result is compared with.
   *
   * Implement both `capture` and `restore`, or neither. Without them, changes can't be undone.
   */
  capture?(host: Host, params: Params, found?: Observed<State>, restoring?: Prior): Promise<Prior>;
  /**
   * Names anything that this write or removal destroys and `capture` does not save, such as `the previous password`. The
   * plan of a rollback warns about it. `state` is undefined for a removal. Must not change anything.
   */
  unsaved?(host: Host, planned: PlannedWrite<Params, State>): Promise<string | undefined>;
  /**
   * Restores a snapshot regardless of the current state. It must be idempotent, and `capture` must return the same
   * snapshot afterwards. Secret values in `params` may be missing, so rely only on `prior`.
   */
  restore?(host: Host, params: Params, prior: Prior): Promise<void>;
  /**
   * Returns the reason why an undo should keep the resource, for example because it may hold data. Return undefined to
   * restore it.
   */
  keptByUndo?(prior: Prior): string | undefined;
  /** Returns an error message if restoring the snapshot would break the host now. The rollback then fails its plan. */
  checkRestore?(host: Host, params: Params, prior: Prior): Promise<string | undefined>;
  /**
   * Returns true if this should be restored after everything else. For example, a service needs its files before it can
   * run again.
   */
  restoresLast?(prior: Prior): boolean;
  /**
   * Returns the actions that changes to other resources trigger. The engine records them on disk before it writes those
   * resources, so that none is lost to a failure or a power cut.
   */
  listensTo?(params: Params): readonly PendingRestart[];
  /**
   * Returns warnings for every plan to show even if nothing differs, such as a key that expires soon. They must not
   * contain secrets or numbers that vary between plans. `state` is the observed state, if any.
   */
  warnings?(params: Params, state: State | undefined): readonly WarningText[];
  /** Returns plan warnings about edited parameters whose effect `read` cannot see. `before` are the last applied ones. */
  warningsAboutEdit?(before: Params, params: Params, state: State | undefined): readonly WarningText[];
  /**
   * Returns warnings about a running service, which plans and applies both show. A plan omits them if it changes an
   * earlier resource, because that may resolve them.
   */
  findings?(state: State): readonly WarningText[];
  /**
   * For kinds that earlier changes can trigger in ways that a plan cannot predict. Returns the warning to show if the
   * resource is unchanged so far, but an earlier one is about to change.
   */
  warningAfterChanges?(params: Params): WarningText | undefined;
  /**
   * Describes a change's current impact for the plan, such as connections that a restart would drop or a port that
   * would be blocked. Only called if the resource differs. Must not change anything.
   */
  affects?(host: Host, planned: PlannedWrite<Params, State>): Promise<readonly WarningText[]>;
  /**
   * Properties to show as a text diff instead of old and new values. A table, such as a file's keys, is shown per key.
   */
  readonly textProperties?: readonly (keyof State & string)[];
  /**
   * Returns false if a write can't be verified by reading afterwards, as for a command without a guard. Defaults to
   * true.
   */
  provable?(params: Params): boolean;
  /** Returns true for an action that runs every time but isn't reported as a change. Defaults to false. */
  changesNothing?(params: Params): boolean;
  /** Returns true if an unverifiable action should be rerun after a power loss interrupts it. By default, it fails. */
  repeatable?(params: Params): boolean;
  /**
   * True if writes only affect files and packages, so that they can run on a copy of the host. Otherwise a simulation
   * skips the resource and reports that.
   */
  readonly simulates?: boolean;
  /** The action that a plan shows instead of `create` or `update`. */
  readonly action?: 'run';
}

/** A provider with its types erased, for the engine. */
// biome-ignore lint/suspicious/noExplicitAny: the engine pairs params and state by kind, which TypeScript cannot follow through a table
export type AnyProvider = Provider<any, any>;
