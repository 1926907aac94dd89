import { z } from 'zod';
import { FormField } from '../form-field.ts';
import { GitOrigin } from '../git-origin.ts';
import { RunId, UseName } from '../ids.ts';
import { Calendar, OverrideReason, RolloutOptions } from '../rollout.ts';
import { SiteParameters } from '../site-document.ts';
import { answers } from './route.ts';
import { HostSummary } from './sites.ts';

/** A version of a site, and the hosts that have it. */
export const DeployedVersion = z.strictObject({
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
  'runbooks.list': answers('view', z.strictObject({}), z.array(RunbookRow)),
} as const;
