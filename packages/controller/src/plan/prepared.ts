import type {
  ClusterRecord,
  Fault,
  HostName,
  InstanceId,
  JobDocument,
  JobNode,
  JsonObject,
  LockRequest,
  Member,
  RecipeRequest,
  RoleDocument,
  RolePart,
  RunEventOf,
  RunId,
  Sha256,
  SiteDocument,
  StepDocument,
  StepNode,
  Tag,
  UseName,
} from '@rolecall/protocol';
import type { DeclaredPackage } from '@rolecall/protocol/package-rules';
import type { SiteHost } from '../store/hosts/host-roles.ts';
import type { InstanceBefore } from '../store/versions/deployments.ts';
import type { Evaluator } from './evaluator/evaluator.ts';
import type { Graph } from './graph/graph.ts';
import type { SourceApply } from './history/site-version.ts';

/** The arguments passed to a role's functions for one use. */
export interface UseContext {
  readonly use: UseName;
  readonly params: JsonObject;
  readonly peers: Member[];
  readonly record: ClusterRecord | null;
  readonly decided: JsonObject;
}

/** A use of a role, resolved as far as possible. */
export interface PreparedUse {
  readonly use: UseName;
  readonly role: RoleDocument;
  readonly hosts: readonly HostName[];
  /** Null if an input is not known yet. `why` gives the reason. */
  readonly context: UseContext | null;
  readonly why: Fault | null;
  readonly decision: RunEventOf<'decided'> | null;
  /** Jobs for the use as a whole. Empty if the use could not be resolved. */
  readonly jobs: readonly JobDocument[];
  /** Set in a rollback, where uses may return to different versions of the site. */
  readonly evaluator?: Evaluator;
}

/** The recipe step that an instance or job represents. */
export interface PreparedStep {
  readonly node: StepNode;
  readonly document: StepDocument;
  readonly request: RecipeRequest;
}

/** An instance with its host's desired state, or a job with the work for one of its hosts. */
export interface PreparedInstance {
  readonly instance: InstanceId;
  readonly host: HostName;
  readonly after: readonly InstanceId[];
  /** Hash of the stored catalog, which the host may fetch. If null, the plan shows `outcome` and `why` instead. */
  readonly catalog: Sha256 | null;
  readonly secrets: readonly string[];
  readonly outcome: 'skipped' | 'unreachable' | 'failed' | null;
  readonly why: Fault | null;
  readonly position: number;
  readonly maxUnavailable: number;
  readonly together: boolean;
  /** Resources (`KIND:KEY`) whose changes rule out a rolling restart. */
  readonly togetherOn?: readonly string[];
  readonly mayFail?: { readonly group: UseName; readonly max: number };
  readonly formed: boolean;
  readonly parts: readonly RolePart[];
  /** Its role comes from a package. */
  readonly installed?: true;
  readonly context: UseContext | null;
  /** Settings that take effect only at first start. Null if the role has none. */
  readonly frozen: JsonObject | null;
  /** True if the site no longer declares the instance. */
  readonly gone: boolean;
  /** Previous names of the instance. */
  readonly formerly: readonly InstanceId[];
  /** The catalog to record as applied on success. Null if the instance is removed entirely. */
  readonly becomes: Sha256 | null;
  /** Locks held exclusively while the instance runs. */
  readonly locks: readonly LockRequest[];
  readonly job: JobNode | null;
  /** The error with which the job fails if it is due. */
  readonly refusal?: Fault;
  readonly step?: PreparedStep;
  /** Set in a rollback: the version of the site that `context` belongs to. */
  readonly evaluator?: Evaluator;
  /** Set in a rollback: the deployment whose version it returns to. */
  readonly deployment?: RunId;
  /** Everything on its host, if the host is drained as a whole. */
  readonly carries?: readonly Carried[];
}

/** An instance running on a host, together with the site it was evaluated in. */
export interface Carried {
  readonly of: Pick<Prepared, 'site' | 'evaluator' | 'uses'>;
  readonly one: PreparedInstance;
}

/** Some uses of one version of a site, on some or all hosts. */
export interface SiteSelection {
  readonly bundle: Sha256;
  readonly limit: string | null;
  readonly tags: Tag[];
  readonly version: SourceApply;
}

/** A site evaluated as far as possible without changing any host. */
export interface Prepared {
  readonly site: SiteDocument;
  readonly graph: Graph;
  readonly evaluator: Evaluator;
  /** Every use with all its members, whatever the run selects. */
  readonly uses?: ReadonlyMap<string, PreparedUse>;
  /** The packages of the uses that `--tags` or `--skip-tags` exclude, by host. They must stay as they are declared. */
  readonly unselectedPackages?: ReadonlyMap<HostName, readonly DeclaredPackage[]>;
  /** In a rollback: the parts of earlier sites that it restores. */
  readonly restores?: readonly SiteSelection[];
  /** In a rollback: the labels and roles that the site's hosts have afterwards. */
  readonly restoredHosts?: readonly SiteHost[];
  /** In a rollback: the instances that need no change on their hosts to return to their earlier version. */
  readonly untouched?: readonly InstanceBefore[];
  readonly decisions: readonly RunEventOf<'decided'>[];
  readonly notes: readonly RunEventOf<'noted'>[];
  /** In the order in which they run on each host. */
  readonly instances: readonly PreparedInstance[];
}
