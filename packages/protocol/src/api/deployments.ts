import { z } from 'zod';
import { FormField } from '../form-field.ts';
import { GitOrigin } from '../git-origin.ts';
import { RunId, UseName } from '../ids.ts';
import { PreflightCheck } from '../preflight.ts';
import { Calendar, OverrideReason, RolloutOptions } from '../rollout.ts';
import { SiteParameters } from '../site-document.ts';
import { answers } from './route.ts';
import { HostSummary } from './sites.ts';

/** A version of a site, and the hosts that have it. */
export const DeployedVersion = z.strictObject({
  /** Its number in the site's history. Null if that is not known. */
  version: z.int().nullable(),
  /** The apply that introduced it. Null if that is not known. */
  origin: z
    .strictObject({
      run: RunId,
      operator: z.string(),
      at: z.number(),
      git: GitOrigin.optional(),
      parameters: SiteParameters,
    })
    .nullable(),
  uses: z.array(UseName),
  hosts: HostSummary,
});
export type DeployedVersion = z.infer<typeof DeployedVersion>;

/** A numbered version of a site. `run`, `operator`, `at` and `git` describe the apply that introduced it. */
export const VersionRow = z.strictObject({
  version: z.int(),
  state: z.enum(['deployed', 'partial', 'superseded', 'rolled-back', 'not-applied']),
  /** Whether it has ever succeeded on a host. Only then can a rollback return to it. */
  succeeded: z.boolean(),
  /** The hosts on which a role has it now, and those on which a role had it before its current version. */
  hosts: HostSummary,
  previousHosts: HostSummary,
  run: RunId,
  operator: z.string(),
  at: z.number(),
  git: GitOrigin.optional(),
  parameters: SiteParameters,
});
export type VersionRow = z.infer<typeof VersionRow>;

/** Unattended work that cannot continue. */
export const HeldWork = z.strictObject({
  site: z.string(),
  cause: z.enum(['commit', 'repair', 'rotation', 'automatic']),
  why: z.string(),
  since: z.number(),
  /** False if it continues automatically, for example after a freeze. */
  needsOperator: z.boolean(),
});
export type HeldWork = z.infer<typeof HeldWork>;

export const RunbookRow = z.strictObject({
  site: z.string(),
  name: UseName,
  hosts: HostSummary,
  fields: z.array(FormField),
  /** Set if its parameters could not be described. */
  error: z.string().optional(),
});
export type RunbookRow = z.infer<typeof RunbookRow>;

/** Methods that work with applied code, so that a client needs no copy of the site. */
export const deploymentRoutes = {
  /** Lists the versions of a site that its hosts have now. */
  'site.versions': answers(
    'view',
    z.strictObject({ site: z.string().max(63) }),
    z.strictObject({
      /** Newest first. `more` counts the omitted ones. */
      versions: z.array(DeployedVersion),
      more: z.int(),
      /** Hosts that also have changes from a run that has not succeeded there. */
      partial: z.array(z.strictObject({ run: RunId, hosts: HostSummary })),
    }),
  ),
  /** Lists a site's versions, newest first. `more` counts the omitted ones. */
  'site.history': answers(
    'view',
    z.strictObject({ site: z.string().max(63), limit: z.int().min(1).max(1_000) }),
    z.strictObject({ desired: z.int().nullable(), versions: z.array(VersionRow), more: z.int() }),
  ),
  /** Plans a rollback to a version. */
  'site.rollback': answers(
    'operate',
    z.strictObject({
      site: z.string().max(63),
      version: z.int().min(1),
      limit: z.string().max(4096).nullable(),
      skips: z.array(PreflightCheck).max(16).optional(),
      allowDowntime: z.boolean().optional(),
    }),
    z.strictObject({ run: RunId }),
  ),
  /** Lists the unattended work that cannot continue. */
  'sites.held': answers('view', z.strictObject({}), z.array(HeldWork)),
  /** Describes the parameters of an apply's site. */
  'site.form': answers(
    'operate',
    z.strictObject({ run: RunId }),
    z.strictObject({
      fields: z.array(FormField),
      /** The branch that the controller follows for this site. Its next commit brings its own parameters. */
      branch: z.string().optional(),
      /** Expressions for the only hosts on which its code may run. */
      within: z.array(z.string()).optional(),
    }),
  ),
  /** Returns the maintenance windows and freezes that an apply's site declares. */
  'site.calendars': answers(
    'view',
    z.strictObject({ run: RunId }),
    z.array(Calendar.omit({ hosts: true }).extend({ uses: z.array(UseName) })),
  ),
  /** Plans the code of an earlier apply with these parameters. Omitted ones get their defaults. */
  'site.deploy': answers(
    'operate',
    z.strictObject({
      run: RunId,
      parameters: SiteParameters,
      limit: z.string().max(4096).nullable(),
      rollout: RolloutOptions.optional(),
      overrideWindow: OverrideReason.optional(),
    }),
    z.strictObject({ run: RunId }),
  ),
  /** Lists the applied runbooks and their parameters. */
  'runbooks.list': answers('view', z.strictObject({}), z.array(RunbookRow)),
} as const;
