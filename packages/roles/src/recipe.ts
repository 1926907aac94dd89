import type { Given, UnsupportedOperation } from '@rolecall/protocol';
import type { StoredBackup } from './backups/stored-backup.ts';
import type { ClusterContext, Decided, Host, NetworkedHost } from './context.ts';
import type { Lock } from './job.ts';
import type { Step } from './step.ts';

/** Context common to all recipes. `peers` includes departing and joining hosts. */
export interface RecipeContext<Params, Decision, H extends Host = Host>
  extends ClusterContext<Params, H>,
    Decided<Decision> {
  /** The operator's options: `--with NAME=VALUE`, `--from` and `--to`. Declare them in the role's `recipeOptions`. */
  readonly given: Given;
  /** Whether this resumes an earlier run, whose effects may already be present. */
  readonly begun: boolean;
}

/** Context for removing a member. */
export interface Leaving<H extends Host = Host> {
  readonly leaving: H;
  /** All other members. */
  readonly staying: readonly H[];
}

/** Context for replacing a member with another host. */
export interface Replacement<H extends Host = Host> extends Leaving<H> {
  /** The replacement. It is the same host if that was rebuilt under its old name. */
  readonly joining: H;
}

/** @deprecated Use `Replacement`. */
export interface Exchange<H extends Host = Host> extends Leaving<H> {
  /** @deprecated Use `joining`. */
  readonly coming: H;
}

/** Context for a recipe that applies to the whole cluster. */
export interface Members<H extends Host = Host> {
  readonly members: readonly H[];
}

/** Context for restoring a backup. */
export interface Restoring {
  /** Set if `--from` selects a backup in the cluster's repository. */
  readonly stored?: StoredBackup | undefined;
}

/** Context for an upgrade. */
export interface Upgrading {
  /** Returns the steps of `controller backup`. Set if the cluster has a repository. */
  readonly repositoryBackup?: (() => readonly Step[]) | undefined;
}

/** Additional context for each recipe. */
interface Subject {
  /** Moves a healthy member to another host. */
  readonly move: Replacement<NetworkedHost> & Exchange<NetworkedHost>;
  /** Rebuilds a lost member. */
  readonly replace: Replacement<NetworkedHost> & Exchange<NetworkedHost>;
  readonly decommission: Leaving<NetworkedHost>;
  readonly upgrade: Members<NetworkedHost> & Upgrading;
  readonly backup: Members<NetworkedHost>;
  /** Bootstraps the cluster again from a backup. `members` are its future members. */
  readonly restore: Members<NetworkedHost> & Restoring;
  /**
   * Restores a backup onto throwaway hosts, as `restore` does. The last step must verify the data, and its last line of
   * output should report what it counted. The role's resources are removed automatically afterwards.
   */
  readonly drill: Members<NetworkedHost> & Restoring;
}

/** A short procedure, as a list of steps. */
export interface Recipe {
  /** Steps that run in order, stopping at the first failure. */
  readonly steps: readonly Step[];
  /** Cleanup steps. They run at the end, even after a failure, provided that any step has started. */
  readonly finally?: readonly Step[];
  /**
   * Locks held from the first step to the last, and after a failure until the recipe is resumed. Defaults to
   * `maintenance` for a backup and `topology` otherwise.
   */
  readonly locks?: readonly Lock[];
  /** Sentences shown to the operator before confirmation. Use `diagnostic` for those that are warnings. */
  readonly notes?: readonly string[];
}

/**
 * For each unsupported operation, the reason and an alternative, as a sentence without a full stop. `successor` means
 * replacing a member with a differently named host.
 */
export type Cannot = { readonly [What in UnsupportedOperation]?: string };

/** Operations that a role supports in addition to apply. Any other is rejected. */
export type Recipes<Params, Decision> = {
  readonly [R in keyof Subject]?: (context: RecipeContext<Params, Decision, NetworkedHost> & Subject[R]) => Recipe;
};

/** The options of one recipe, each with its valid values, or with `true` if the recipe checks the value itself. */
export type OptionValues = Readonly<Record<string, true | readonly string[]>>;

/** The options of a role's recipes. A recipe that is not listed takes none. */
export type RecipeOptions = { readonly [R in keyof Subject]?: OptionValues };
