import { forgetApplied, forgetInstance, noteApplied, recordUnproven } from './applied.ts';
import { markMismatch } from './applied-state.ts';
import { askApproval, settleApproval } from './approvals.ts';
import {
  addArtifact,
  noteUpload,
  recordCatalogArtifacts,
  removeArtifact,
  removeUpload,
  renounceVersion,
} from './artifacts.ts';
import { recordDeed } from './audit.ts';
import { dropBlobRow, dropGrants, grantBlobs, markBlobUnused, putBlobRow, unmarkBlob } from './blobs.ts';
import { addCertificate, recordCertificateUse } from './certificates.ts';
import { recordAppliedChange } from './changes.ts';
import { forgetClones, recordClones } from './clones.ts';
import { clusterFormed, forgetCluster, recordClusterBootstrap } from './cluster-records.ts';
import { addCommand, endCommand } from './commands.ts';
import { recordDisconnected } from './connection-events.ts';
import type { Database } from './database.ts';
import { dropUnusedBases } from './deltas.ts';
import { forgetDepartedMember, recordDepartedMember } from './departed-members.ts';
import { putDetails } from './details.ts';
import { recordDrift, recordNotified } from './drift-results.ts';
import { recordDrill } from './drills.ts';
import { dropEvaluations } from './evaluations.ts';
import { putFacts } from './facts.ts';
import { keepAutomaticVersions, setHostPolicy } from './host-policies.ts';
import { setSiteHosts } from './host-roles.ts';
import {
  declareHost,
  enrolHost,
  recordHostAddress,
  recordHostConnection,
  recordLastSeen,
  revokeHost,
  setLabels,
} from './hosts.ts';
import { forgetIdentity, markIdentitiesRestored, markIdentityForRestore, recordIdentityFile } from './identities.ts';
import { recordInstanceOwner } from './instance-owners.ts';
import { jobAccepted, jobFoundDone, recordJobEnd, recordJobOutput, recordJobStart, renameJobs } from './jobs.ts';
import { advanceTermAfterRestore, recordHostTerm, setLease } from './leases.ts';
import { breakLock, claimLocks, dropKept, dropLocks, keepLocks, releaseLocks } from './locks.ts';
import { setImportedAgent, setPackages } from './offline.ts';
import { addOperator, recordOperatorUse, revokeOperator, setGrants } from './operators.ts';
import { putPackages } from './packages.ts';
import { addPack, recordPackList, setPackState } from './packs.ts';
import { beginWrites, endWrites, recordWrite, restoreWrites } from './partial-writes.ts';
import { dropCommands, dropDrills, dropEnrollTokens, dropRun, dropStream, releasePages } from './pruning.ts';
import { setMark } from './report-marks.ts';
import { raiseRollbackLimit, setRetention } from './retention.ts';
import { appendEvents, copyEvents, createRun } from './runs.ts';
import { addVersion, dropValues, makeWriteOnly } from './secrets.ts';
import { addSession, dropSession, dropSessionsBefore, touchSession } from './sessions.ts';
import { addShell, addShellSize } from './shells.ts';
import { recordSiteMode } from './site-modes.ts';
import { addToken, recordEnrollResponse, revokeToken, spendToken } from './tokens.ts';

/** All write operations, by name. Each takes the database followed by plain data. */
const WRITES = {
  ...{ noteApplied, recordUnproven, forgetApplied, forgetInstance, recordInstanceOwner, setSiteHosts, recordSiteMode },
  ...{ markMismatch, recordDrift, recordNotified, beginWrites, endWrites, recordWrite, restoreWrites },
  ...{ askApproval, settleApproval },
  ...{ addArtifact, recordCatalogArtifacts, noteUpload, removeArtifact, removeUpload, renounceVersion },
  ...{ dropBlobRow, dropGrants, grantBlobs, markBlobUnused, putBlobRow, unmarkBlob, dropUnusedBases },
  ...{ dropCommands, dropDrills, dropEnrollTokens, dropEvaluations, dropRun, dropStream, releasePages },
  ...{ raiseRollbackLimit, setRetention },
  ...{ addCertificate, recordCertificateUse, addToken, recordEnrollResponse, revokeToken, spendToken },
  ...{
    declareHost,
    enrolHost,
    recordHostAddress,
    recordHostConnection,
    recordDisconnected,
    recordLastSeen,
    revokeHost,
    setLabels,
    setMark,
  },
  ...{ putDetails, putFacts, putPackages },
  ...{ addCommand, endCommand, addOperator, recordOperatorUse, revokeOperator, setGrants, recordDeed },
  ...{ addSession, dropSession, dropSessionsBefore, touchSession },
  ...{ createRun, appendEvents, copyEvents, recordAppliedChange, advanceTermAfterRestore, recordHostTerm, setLease },
  ...{ addShell, addShellSize },
  ...{ recordClones, forgetClones, setHostPolicy, keepAutomaticVersions },
  ...{ jobAccepted, recordJobStart, recordJobEnd, jobFoundDone, recordJobOutput, renameJobs, recordDrill },
  ...{ breakLock, claimLocks, dropKept, dropLocks, keepLocks, releaseLocks },
  ...{ clusterFormed, forgetCluster, recordClusterBootstrap, forgetDepartedMember, recordDepartedMember },
  ...{ forgetIdentity, markIdentitiesRestored, recordIdentityFile, markIdentityForRestore },
  ...{ addVersion, dropValues, makeWriteOnly },
  ...{ addPack, setPackState, recordPackList, setImportedAgent, setPackages },
} as const;

type Writes = typeof WRITES;
type DataOf<F> = F extends (database: Database, ...data: infer Data) => unknown ? Data : never;

/** A write operation as data: its name followed by its arguments. */
export type StoreWrite = { readonly [Name in keyof Writes]: readonly [Name, ...DataOf<Writes[Name]>] }[keyof Writes];

type ResultOf<C> = C extends readonly [infer Name extends keyof Writes, ...unknown[]]
  ? ReturnType<Writes[Name]>
  : never;
type ResultsOf<All extends readonly StoreWrite[]> = { readonly [I in keyof All]: ResultOf<All[I]> };

const write = (database: Database, [name, ...data]: StoreWrite): unknown =>
  (WRITES[name] as (database: Database, ...data: readonly unknown[]) => unknown)(database, ...data);

/**
 * The only way to write to the store. Applies the changes in order in one transaction, which is rolled back if any of
 * them throws. Returns their results once they are on disk.
 */
export const commit = <const All extends readonly StoreWrite[]>(database: Database, ...changes: All): ResultsOf<All> =>
  (changes.length === 0
    ? []
    : database.transaction(() => changes.map((change) => write(database, change)))) as unknown as ResultsOf<All>;

/** Like `commit`, but batched with other writes into a group commit. Use it for independent work on many hosts. */
export const commitBatched = async (database: Database, ...changes: readonly StoreWrite[]): Promise<void> => {
  await database.together(() => commit(database, ...changes));
};
