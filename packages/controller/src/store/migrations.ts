import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Migration } from './migration.ts';
import { appliedSchema, frozenSchema, outputSchema, unprovenSchema } from './schema/applied.ts';
import { appliedStateSchema } from './schema/applied-state.ts';
import { approvalSchema } from './schema/approvals.ts';
import { approveRightSchema } from './schema/approve-right.ts';
import { artifactSchema, offlineSchema } from './schema/artifacts.ts';
import { auditSchema } from './schema/audit.ts';
import { blobSchema, smallBlobSchema } from './schema/blobs.ts';
import { certificateSchema } from './schema/certificates.ts';
import { changeBackfillSchema, changeSchema } from './schema/changes.ts';
import { cloneSchema } from './schema/clones.ts';
import { commandSchema } from './schema/commands.ts';
import { departedMemberSchema } from './schema/departed-members.ts';
import { detailsSchema } from './schema/details.ts';
import { driftEditSchema } from './schema/drift-edits.ts';
import { drillSchema } from './schema/drills.ts';
import { enrolmentSchema } from './schema/enrollment.ts';
import { factHistorySchema, hostHistorySchema } from './schema/fact-history.ts';
import { factsSchema } from './schema/facts.ts';
import { grantSchema } from './schema/grants.ts';
import { changedHostSchema, hostEventSchema } from './schema/host-events.ts';
import { hostPolicySchema } from './schema/host-policies.ts';
import { hostsSchema } from './schema/hosts.ts';
import { identitySchema } from './schema/identities.ts';
import { instanceOwnerSchema } from './schema/instance-owners.ts';
import { earlierJobKeysSchema, endedLockSchema, jobSchema, lockScopeSchema } from './schema/jobs.ts';
import { lastBackupSchema } from './schema/last-backup.ts';
import { obeyedTermSchema, restoredTermSchema } from './schema/obeyed-term.ts';
import { operatorSchema } from './schema/operators.ts';
import { outputSizeSchema } from './schema/output-size.ts';
import { packagesSchema } from './schema/packages.ts';
import { packSchema } from './schema/packs.ts';
import { recipeRunSchema } from './schema/recipe-runs.ts';
import { relaySchema } from './schema/relays.ts';
import { deltaSchema, retentionSchema } from './schema/retention.ts';
import { runKindSchema } from './schema/run-kind.ts';
import { runOrderSchema } from './schema/run-order.ts';
import { driftWarningSchema, runResultSchema } from './schema/run-results.ts';
import { runsSchema } from './schema/runs.ts';
import { secretsSchema } from './schema/secrets.ts';
import { sessionSchema } from './schema/sessions.ts';
import { shellSchema } from './schema/shells.ts';
import { siteSchema } from './schema/site.ts';
import { siteModeSchema } from './schema/site-mode.ts';
import { siteVersionSchema } from './schema/site-versions.ts';
import { unaddressedNoticeSchema } from './schema/unaddressed-notices.ts';
import { vulnerabilitySchema } from './schema/vulnerabilities.ts';
import { workflowSchema } from './schema/workflow.ts';
import { writeOnlySchema } from './schema/write-only.ts';

/** All migrations, in execution order. Append new ones at the end. */
export const migrations: readonly Migration[] = [
  hostsSchema,
  enrolmentSchema,
  factsSchema,
  commandSchema,
  blobSchema,
  secretsSchema,
  auditSchema,
  runsSchema,
  siteSchema,
  certificateSchema,
  appliedSchema,
  operatorSchema,
  outputSchema,
  outputSizeSchema,
  artifactSchema,
  frozenSchema,
  offlineSchema,
  siteModeSchema,
  jobSchema,
  packSchema,
  departedMemberSchema,
  identitySchema,
  drillSchema,
  instanceOwnerSchema,
  endedLockSchema,
  obeyedTermSchema,
  smallBlobSchema,
  packagesSchema,
  detailsSchema,
  factHistorySchema,
  hostHistorySchema,
  restoredTermSchema,
  writeOnlySchema,
  sessionSchema,
  runOrderSchema,
  approvalSchema,
  changeSchema,
  changeBackfillSchema,
  shellSchema,
  hostEventSchema,
  changedHostSchema,
  grantSchema,
  unprovenSchema,
  lockScopeSchema,
  retentionSchema,
  deltaSchema,
  approveRightSchema,
  cloneSchema,
  appliedStateSchema,
  earlierJobKeysSchema,
  hostPolicySchema,
  relaySchema,
  workflowSchema,
  driftEditSchema,
  vulnerabilitySchema,
  runKindSchema,
  lastBackupSchema,
  runResultSchema,
  driftWarningSchema,
  siteVersionSchema,
  recipeRunSchema,
  unaddressedNoticeSchema,
];

/** @throws ControllerError `newer_store` if one of the completed migrations is unknown */
export function pendingMigrations(completed: readonly string[]): readonly Migration[] {
  const unknownId = completed.find((id) => !migrations.some((migration) => migration.id === id));
  if (unknownId === undefined) return migrations.filter(({ id }) => !completed.includes(id));
  throw new ControllerError(
    'newer_store',
    `the store was written by a newer release (unknown migration "${unknownId}")`,
    {
      hint: 'run that release, or choose another store with --data or --database',
    },
  );
}
