export type { AnsibleResult } from './api/ansible.ts';
export { type Api, ApiError, type ApiMethod, api, type Input, type Output } from './api/api.ts';
export { Approval } from './api/approvals.ts';
export type { ArtifactRow, ArtifactUse, UploadRow } from './api/artifacts.ts';
export { ChangedHost, ChangeFilter, MadeChange } from './api/changes.ts';
export type { DeployedVersion, HeldWork, RunbookRow, VersionRow } from './api/deployments.ts';
export { Drift, SiteDrift } from './api/drift.ts';
export { ExchangeRequest, ExchangeResponse } from './api/exchange.ts';
export type { HostHealth } from './api/fleet.ts';
export { CertificateNote, CommandEvent, HostRow, LiveAnswer, UpgradeEvent } from './api/fleet.ts';
export { Grant, Grants, type RunScope } from './api/grants.ts';
export { HostChange } from './api/history.ts';
export type { Deadline, RemovalReport } from './api/host-removal.ts';
export {
  FollowedHosts,
  HostDrift,
  HostEvent,
  HostEventKind,
  HostInstance,
  HostWithValues,
  TimelinePlace,
} from './api/hosts.ts';
export { OfflineAgent } from './api/offline.ts';
export { Expiry, FailedRun, OpenRun, Overview } from './api/overview.ts';
export type { Access, Route } from './api/route.ts';
export { Finding, GraphNode, LogChunk, RunRow, type SiteContents, type Wait, type Waiting } from './api/runs.ts';
export type { SessionRow } from './api/sessions.ts';
export { ShellEvent, ShellHeld, ShellRow } from './api/shell.ts';
export type {
  AppliedUse,
  DriftGroup,
  DriftStatus,
  HostSummary,
  PlannedChange,
  PlanPage,
  SiteRow,
} from './api/sites.ts';
export type { HostGroup } from './api/summaries.ts';
export type { Period } from './api/windows.ts';
export { FollowedSite, FollowSettings, Rotation, Schedule, ScheduledTask } from './api/workflow.ts';
export { Answer, Ask } from './ask.ts';
export { BYTES_IN } from './byte-units.ts';
export { Catalog, CatalogResource, KindPaths, OnlyIf, Parallel, Removal } from './catalog.ts';
export { Action, Change, Difference, type RunWarning, Warning } from './change.ts';
export { Declared } from './declared.ts';
export { decode } from './decode.ts';
export { Details, detailsIn } from './details.ts';
export { encodingOf, notUtf8 } from './encoding.ts';
export {
  APPLIED_ON,
  ASSUME_BLANK,
  ClusterRecord,
  type EvaluatorAnswer,
  EvaluatorCall,
  type EvaluatorCallOf,
  EvaluatorLine,
  evaluatorAnswers,
  REPEATS,
  RoleContext,
  SHARED_PARTS,
  type SharedPart,
} from './evaluation.ts';
export { Facts } from './facts.ts';
export type { FormField } from './form-field.ts';
export { FromAgent, type FromAgentOf, Hello } from './from-agent.ts';
export { GitOrigin } from './git-origin.ts';
export { matchesGlob } from './glob.ts';
export { Baseline, HealthReport } from './health.ts';
export {
  assignmentId,
  instanceId,
  jobId,
  jobOf,
  jobOn,
  nodeOf,
  partsOfAssignment,
  partsOfInstance,
  resourceId,
  titleOf,
} from './id-parts.ts';
export {
  AssignmentId,
  HostId,
  HostName,
  InstanceId,
  JobName,
  KindName,
  ResourceId,
  RunId,
  Sha256,
  Stage,
  Tag,
  UseName,
  UseOrJob,
} from './ids.ts';
export { InterruptedCluster, Interruption } from './interruption.ts';
export { JobDocument, JobForm, JobKey, JobNode } from './job.ts';
export { Json, JsonObject } from './json.ts';
export { jsonDepth } from './json-depth.ts';
export type { Decoded } from './json-text.ts';
export {
  ANSWERS_TOO_LARGE,
  MAX_BLOB_BYTES,
  MAX_DECLARED_PACKAGES,
  MAX_DOWNLOADS,
  MAX_FRAME_BYTES,
  MAX_INLINE_CATALOG_BYTES,
  MAX_JSON_DEPTH,
  MAX_PACK_BYTES,
  MAX_PLANNED_STEPS,
  MAX_SIBLINGS,
  MAX_TYPED_BYTES,
  MISSED_BEATS,
  PACK_API,
  REVISION,
  REVISION_OF_CODES,
  REVISION_OF_COMMANDS,
  REVISION_OF_DETAILS,
  REVISION_OF_DISCOVERY,
  REVISION_OF_EARLY_INSTALLS,
  REVISION_OF_GUARDS,
  REVISION_OF_HEALTH,
  REVISION_OF_HTTP_HEADERS,
  REVISION_OF_INLINE_CATALOGS,
  REVISION_OF_LIVE_QUERIES,
  REVISION_OF_MASKS,
  REVISION_OF_PACKAGES,
  REVISION_OF_PACKS,
  REVISION_OF_PATHS,
  REVISION_OF_PREPARATION,
  REVISION_OF_READING,
  REVISION_OF_RESTORED,
  REVISION_OF_SIBLINGS,
  REVISION_OF_SIDE_EFFECTS,
  REVISION_OF_SOURCES,
  REVISION_OF_TERMINALS,
  REVISION_OF_TRANSACTIONS,
  REVISION_OF_UNSTATED,
  REVISION_OF_UPDATES,
} from './limits.ts';
export { ClusterLock, excludedBy, LockName, LockRequest, lockName } from './lock.ts';
export { Measured, MeasuredCertificate, MeasuredHost, MeasuredSecret, Reached, Taken } from './measured.ts';
export { nearestFirst } from './nearest.ts';
export { Listens, Needs, SiteMode, Transport } from './needs.ts';
export { Fault, Outcome } from './outcome.ts';
export { decodeOutput, encodeOutput, type OutputChunk, type OutputStream, placeOutput } from './output-frame.ts';
export { Admitted, CustomKind, MAX_ADMITTED, PackManifest, PackRow } from './pack.ts';
export { PackageList } from './package-list.ts';
export { PreflightCheck, PreflightCode, PreflightFinding } from './preflight.ts';
export {
  Given,
  RecipeDocument,
  RecipeName,
  RecipeRequest,
  recipeHolder,
  SINGLE_MEMBER_RECIPES,
  StepDocument,
  type StepDocumentOf,
  StepNode,
  UnsupportedOperation,
} from './recipe.ts';
export { renewalText } from './renewal-text.ts';
export { RanCommand, Report, type ReportOf } from './report.ts';
export {
  Batch,
  BatchSize,
  Calendar,
  Freeze,
  MaintenanceWindow,
  PrometheusCheck,
  Rollout,
  RolloutOptions,
  RolloutSettings,
  SoakCheck,
} from './rollout.ts';
export { ALL_AT_ONCE } from './rollout-choices.ts';
export { CommandStep, Hold, RunEvent, type RunEventOf, RunMode, StoredEvent } from './run-event.ts';
export { PatchOptions, RunIntent } from './run-intent.ts';
export { makeSealingKeys, openSealed, seal, sealingPublicKey } from './sealed-box.ts';
export { SealedSecret, SecretName, SecretVersion } from './secret.ts';
export { fillSecrets, secretMarker, secretsIn } from './secret-marker.ts';
export { certificateRenewalText, SERVICES_AUTHORITY, serviceCertificateText } from './services-authority.ts';
export { showSource } from './show-source.ts';
export type { EffectChecks, SideEffects, Stopped } from './side-effects.ts';
export { FileEffect, PackageEffect, Simulation } from './simulation.ts';
export {
  AddressesReference,
  HostReference,
  Member,
  OutputReference,
  RoleDocument,
  RolePart,
  Selector,
  SiteDocument,
  TextWithValues,
  UseDocument,
} from './site-document.ts';
export { SiteRequirements } from './site-requirements.ts';
export { Source } from './source.ts';
export { FromTab, ToTab } from './tab.ts';
export { TerminalSize } from './terminal-size.ts';
export { ToAgent, type ToAgentOf, Welcome } from './to-agent.ts';
