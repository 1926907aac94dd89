import type { IfCodesRequired, WarningText } from '@rolecall/protocol/diagnostic';
import type { z } from 'zod';
import type { Answers } from './agree.ts';
import type { Asked } from './ask.ts';
import type { BackupSource } from './backups/source.ts';
import type { ClusterContext, Decided, HostContext, NetworkedHost } from './context.ts';
import type { AnyKindInput } from './custom-kind.ts';
import type { DataSet } from './data/data-set.ts';
import type { Declared } from './declared.ts';
import type { Job } from './job.ts';
import type { NeedsInput } from './needs.ts';
import type { AtBackend, Passing } from './passing.ts';
import type { Cannot, RecipeOptions, Recipes } from './recipe.ts';
import type { RolloutInput } from './rollout.ts';
import type { RotationInput } from './rotation.ts';

/** Size, placement and rollout rules for a cluster. */
export interface ClusterInput {
  /** Allowed numbers of hosts. Any number is allowed by default. */
  readonly sizes?: readonly number[];
  /** The number of hosts in a drill. By default, any of `sizes` is allowed. */
  readonly drillSize?: number;
  /** Label whose values are used to spread members apart. */
  readonly apartBy?: string;
  /**
   * Maximum number of members that may be down at the same time during a change.
   * @default 1
   */
  readonly maxUnavailable?: number;
  /**
   * Rollout strategy.
   * - `rolling`: changes members in order, at most `maxUnavailable` at a time.
   * - `together`: changes all members concurrently, for changes that would otherwise make them incompatible. With
   *   `stage`, waits until every member is staged. Members are not drained.
   * - `togetherOn`: rolling, except when a restart is triggered by one of these resources (`KIND:KEY`, as in
   *   `restartOn`; every member must have all of them), or when nothing is running: during bootstrap, or when all
   *   members are down.
   * @default 'rolling'
   */
  readonly change?: 'rolling' | 'together' | { readonly togetherOn: readonly [string, ...string[]] };
  /** Minimum number of members in a site whose mode is `production`. */
  readonly minInProduction?: number;
  /** @deprecated Use `minInProduction`. */
  readonly leastInProduction?: number;
}

interface DecidedWarnings {
  readonly warnings?: readonly WarningText[];
  readonly restartWarning?: WarningText;
  /** Adds to the line that sums up the use in a plan. */
  readonly planSummary?: {
    /** Describes the first apply, such as `new cluster of 3; db-1 is the primary`. */
    readonly first?: string;
    /** Follows a restart, such as `the primary hands over first`. */
    readonly restart?: string;
    /** Names what goes away although no resource is removed, such as `the site old.example`. Every operator sees it. */
    readonly removes?: string;
  };
}

/**
 * Definition of a role. Its functions must be pure, with no access to the clock, randomness or the network. `Observed`
 * and `Decision` are the result types of `observe` and `decide`.
 */
export interface Definition<
  Params extends z.ZodObject,
  Observed extends Record<string, unknown>,
  Decision extends object,
  Output,
  ClusterOutput,
  Jobs extends readonly Job[],
> {
  readonly name: string;
  /** Schema of the parameters that a site passes to the role. By default the role takes none. */
  readonly params?: Params;
  /**
   * Delegates to another role depending on the parameters, for example when the service runs in a cluster instead of
   * directly on the hosts. Receives the parameters as written in the site. Return undefined to use this role. The use
   * keeps its name.
   */
  readonly instead?: (params: Readonly<Record<string, unknown>>) => object | undefined;
  readonly needs?: NeedsInput;
  readonly cluster?: ClusterInput;
  /** Canaries, batches and soak for this role. Overrides the site's `rollout`, setting by setting. */
  readonly rollout?: RolloutInput;
  /**
   * Declares that a newer version of the role's software may rewrite its data. A rollout that changes the role's
   * packages, artifacts, containers, links or hosts then stops instead of rolling back. Implied by `data`,
   * `recipes` and `identity`. Set it to false if the role has `data` that every version can read.
   */
  readonly storesData?: boolean;
  /**
   * Declares that the role only sets up its own service: no other role's packages or downloads depend on its files,
   * accounts or commands. Other roles on its hosts can then download and install their software ahead of it.
   */
  readonly selfContained?: boolean;
  /**
   * Repairs drift automatically, without confirmation, as soon as a scheduled check finds it. By default, drift is only
   * reported.
   * With `'immediately'`, it is also repaired as soon as the agent sees it, at most 3 times an hour on each host.
   */
  readonly repairsDrift?: true | 'immediately';
  /**
   * A note for plans whose `--limit` selects only some of the role's hosts. At most 500 characters.
   * @example 'Only the first host migrates the database.'
   */
  readonly limitWarning?: string;
  /**
   * Files that a member generates once and that identify it, such as a node key or ID. The controller backs them up
   * once the member is up. If one later disappears or changes, every plan fails until an operator resolves it.
   */
  readonly identity?: readonly string[];
  /** Opts in to `controller secrets rotate`. Read the state of a rotation with `rotationOf` or `rotatingLogin`. */
  readonly rotation?: RotationInput;
  /**
   * Custom resource kinds that the role uses, its own or from another package. Only the kinds listed here are sent to
   * hosts.
   */
  readonly kinds?: readonly AnyKindInput[];
  /**
   * Queries sent to each member of the live cluster before anything else is evaluated. Return `null` to skip a query,
   * for example one that detects an existing installation and matters only until the cluster is recorded.
   */
  readonly observe?: {
    readonly [K in keyof Observed]: (
      context: HostContext<z.output<Params>, NetworkedHost>,
    ) => Asked<Observed[K]> | null;
  };
  /**
   * Returns the results that `observe` would get from a blank host. `controller validate` and `artifacts export` query
   * no hosts, and use these instead. Without it, `decide` gets no results there, as if all hosts were offline.
   *
   * @example
   *   whenBlank: () => ({ setup: [] })
   */
  readonly whenBlank?: (context: HostContext<z.output<Params>, NetworkedHost>) => Partial<NoInfer<Observed>>;
  /**
   * Derives the cluster's state from the query results and the site's record. The result must be plain data. If it has
   * a `restartWarning`, plans show that message for each member that they would stop. Every plan shows the sentences
   * in its `warnings`. `controller patch` holds back the packages in its `patchHolds`, a list of
   * `{ host, packages, reason }`. Its `unverifiedSettings` are the keys of the `settings` parameter that cannot be read
   * back, which plans name when they change. For other parameters, give a path such as `['nodes', 'db-1', 'key']`.
   * Its `planSummary` has the phrases `first`, `restart` and `removes` for the summary of a plan.
   *
   * Two keys speed up a first deployment, in which everything on all of the role's hosts is new. With
   * `startsTogether: true`, the members start at the same time, without a canary; if the role has an `order`, its first
   * member still goes first. With `startsWithout: ['proxy']`, they do not wait for the roles whose outputs are passed
   * only under those keys of the parameters, at any depth.
   */
  readonly decide?: (
    context: ClusterContext<z.output<Params>, NetworkedHost> & {
      readonly answers: { readonly [K in keyof Observed]: Answers<Observed[K]> };
      /** The hosts that the use has been applied on, even if the site no longer lists them. */
      readonly appliedOn: readonly string[];
      /** Whether unattended work repeats the deployed version. A role that follows a branch must then keep its commit. */
      readonly repeats: boolean;
    },
  ) => Decision & IfCodesRequired<DecidedWarnings, unknown>;
  /** Returns the host names in the order in which members are changed. */
  readonly order?: (
    context: ClusterContext<z.output<Params>, NetworkedHost> &
      Decided<Decision> & { readonly instances: readonly string[] },
  ) => readonly string[];
  /**
   * Returns named settings that are fixed once a member first starts, such as its cluster name or rack. They are stored
   * with the instance, and a site that changes them is rejected before anything is modified. The record and the
   * decision are not available here, because this may run when no member is reachable.
   */
  readonly frozen?: (
    context: Omit<HostContext<z.output<Params>, NetworkedHost>, 'record'>,
  ) => Readonly<Record<string, string | number | boolean | readonly string[]>>;
  /**
   * Returns resources to apply before any member is changed, such as a new version unpacked next to the current one.
   * They are applied to all hosts concurrently and without draining, so they must not restart or stop anything. Also
   * list them in `resources`, in their final form.
   */
  readonly stage?: (context: HostContext<z.output<Params>, NetworkedHost> & Decided<Decision>) => readonly Declared[];
  /** Takes a member out of service before a change that restarts or stops it. */
  readonly drain?: (context: HostContext<z.output<Params>, NetworkedHost> & Decided<Decision>) => readonly Declared[];
  /** Puts a member back into service afterwards, even after a failure. */
  readonly undrain?: (context: HostContext<z.output<Params>, NetworkedHost> & Decided<Decision>) => readonly Declared[];
  /**
   * For proxies such as load balancers: returns the resources and drain steps to add to the role whose outputs this one
   * receives, or `null` if it sends no requests there. That role's members are then changed one at a time, even if it
   * is not a cluster.
   */
  readonly backends?: (passing: Passing) => AtBackend | null;
  /**
   * Declares the data that the role keeps on a host, or returns `null` if it has none there. Rolecall adds a start
   * guard, which keeps the service from starting on missing, foreign or older data, and installs `dataProgram(name)`.
   *
   * @example
   *   data: () => ({ name: 'ledger', unit: 'ledger.service', paths: ['/var/lib/ledger'] })
   */
  readonly data?: (
    context: HostContext<z.output<Params>, NetworkedHost> & Decided<Decision>,
  ) => DataSet | readonly DataSet[] | null;
  /**
   * Declares what to back up. Rolecall derives the timer, the retention and the catalog from it and the site's `backups`.
   * Unless the role has a `restore` recipe, it also derives the restore and the drill.
   *
   * @example
   *   backup: () => ({ dump: ['ledgerctl', 'dump'], load: ['ledgerctl', 'load'] })
   */
  readonly backup?: (context: HostContext<z.output<Params>, NetworkedHost> & Decided<Decision>) => BackupSource;
  /** Returns the resources for a host, in the order in which they are applied. */
  readonly resources: (
    context: HostContext<z.output<Params>, NetworkedHost> & Decided<Decision>,
  ) => readonly Declared[];
  /**
   * Returns the warnings that every plan shows for a host.
   *
   * @example
   *   warnings: ({ params }) => params.tls ? [] : [diagnostic('shop.no_tls', 'logins are not encrypted', 'set `tls`')]
   */
  readonly warnings?: (
    context: HostContext<z.output<Params>, NetworkedHost> & Decided<Decision>,
  ) => readonly WarningText[];
  /** Health check for one member. */
  readonly probe?: (context: HostContext<z.output<Params>, NetworkedHost> & Decided<Decision>) => Asked<unknown> | null;
  /** Health check for the whole cluster, as seen from one member. */
  readonly clusterProbe?: (
    context: HostContext<z.output<Params>, NetworkedHost> & Decided<Decision>,
  ) => Asked<unknown> | null;
  /**
   * Returns one-time jobs and checks for the cluster, which run once all members are up. Called for the member that
   * runs them. Names, order and locks must be the same for every member.
   */
  readonly jobs?: (context: HostContext<z.output<Params>, NetworkedHost> & Decided<Decision>) => Jobs;
  /**
   * Step-by-step procedures to move, replace and remove members, and to upgrade, back up and restore the cluster. Used
   * by commands such as `controller replace`.
   */
  readonly recipes?: Recipes<z.output<Params>, Decision>;
  /**
   * The options that `recipes` read from `given`. Any other is refused. `from` is `--from` with a backup on the
   * controller, and `to` is `--to`. If this is omitted, an option that a recipe did not read causes a warning.
   * @example { restore: { from: true, relocate: ['yes', 'no'] } }
   */
  readonly recipeOptions?: RecipeOptions;
  /**
   * Overrides parameters for a drill, in which `peers` are throwaway hosts. Use it for parameters that name real
   * members or need more hosts. The others keep their values from the site.
   */
  readonly drillParams?: (
    context: Omit<ClusterContext<z.output<Params>, NetworkedHost>, 'record'>,
  ) => Partial<z.output<Params>>;
  /** Explanations for the recipes that this role does not support, shown to an operator who requests one. */
  readonly cannot?: Cannot;
  /** Returns the values that a member exposes to other roles. */
  readonly outputs?: (context: HostContext<z.output<Params>, NetworkedHost> & Decided<Decision>) => Output;
  /** Returns the values that the cluster as a whole exposes to other roles. */
  readonly clusterOutputs?: (
    context: ClusterContext<z.output<Params>, NetworkedHost> & Decided<Decision>,
  ) => ClusterOutput;
}

type Erased = (context: never) => unknown;

/** A role definition with its types erased. The evaluator calls its functions with the input that it receives. */
export interface ErasedDefinition {
  readonly name: string;
  readonly params: z.ZodObject;
  readonly instead?: (params: Readonly<Record<string, unknown>>) => object | undefined;
  readonly needs?: NeedsInput;
  readonly cluster?: ClusterInput;
  readonly rollout?: RolloutInput;
  readonly storesData?: boolean;
  readonly selfContained?: boolean;
  readonly runbookParameters?: z.ZodObject | undefined;
  readonly recipeOptions?: RecipeOptions;
  readonly repairsDrift?: true | 'immediately';
  readonly limitWarning?: string;
  readonly identity?: readonly string[];
  readonly kinds?: readonly AnyKindInput[];
  /** Set by `placeholderRole`. */
  readonly declaredOnly?: true;
  readonly rotation?: RotationInput;
  readonly observe?: Readonly<Record<string, Erased>>;
  readonly whenBlank?: Erased;
  readonly decide?: Erased;
  readonly order?: Erased;
  readonly frozen?: Erased;
  readonly stage?: Erased;
  readonly drain?: Erased;
  readonly undrain?: Erased;
  readonly backends?: Erased;
  readonly data?: Erased;
  readonly backup?: Erased;
  readonly resources: Erased;
  readonly warnings?: Erased;
  readonly probe?: Erased;
  readonly clusterProbe?: Erased;
  readonly jobs?: Erased;
  readonly recipes?: Readonly<Record<string, Erased>>;
  readonly drillParams?: Erased;
  readonly cannot?: Cannot;
  readonly outputs?: Erased;
  readonly clusterOutputs?: Erased;
}
