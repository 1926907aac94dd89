import { z } from 'zod';
import { HostName, InstanceId, RunId, Sha256, UseName } from '../ids.ts';
import { Given } from '../recipe.ts';
import { OverrideReason } from '../rollout.ts';
import { PatchOptions } from '../run-intent.ts';
import { SecretName } from '../secret.ts';
import { SiteParameters } from '../site-document.ts';
import { Grants } from './grants.ts';
import { answers } from './route.ts';

/** Omitted if there are none. */
const warnings = z.array(z.string()).optional();

const Name = z.string().regex(/^[a-z0-9][a-z0-9-]{0,39}$/, 'use at most 40 lowercase letters, digits and "-"');
const Site = z.string().min(1).max(63);
const empty = z.strictObject({});
const named = z.strictObject({ name: Name });
const started = z.strictObject({ run: RunId });

/** A branch that the controller plans and applies. */
export const FollowSettings = z.strictObject({
  name: Name,
  url: z
    .string()
    .max(2_000)
    .regex(
      /^((https?|git):\/\/[\w[][^\s@/]*\/|ssh:\/\/(\w[\w.-]*@)?[\w[][^\s@/]*\/|\w[\w.-]*@\w[\w.-]*:)[^\s?]+$/,
      'expected an HTTPS or SSH URL without credentials',
    ),
  branch: z
    .string()
    .max(200)
    .regex(/^\w[\w./+-]*$/, 'expected a branch name'),
  /** The site file, relative to the root of the repository. */
  path: z
    .string()
    .max(500)
    .regex(/^(\w[\w.-]*\/)*\w[\w.-]*\.[cm]?[jt]s$/, 'expected a file in the repository, such as prod/site.ts'),
  parameters: SiteParameters,
  everyMs: z.int().min(1_000).max(86_400_000),
  /** An SSH allowed-signers file, or armored OpenPGP public keys. */
  signers: z.string().min(1).max(200_000).optional(),
  webhookSecret: SecretName.optional(),
  /** Applies only plans that equal a plan submitted for review. */
  reviewed: z.boolean(),
});
export type FollowSettings = z.infer<typeof FollowSettings>;

export const FollowedSite = FollowSettings.extend({
  /** The operator whose grants limit the site. */
  operator: z.string(),
  /** Set when the controller is restored from a backup. */
  paused: z.literal(true).optional(),
  /** The error of the last fetch. */
  fetchError: z.string().optional(),
  /** The last commit with an accepted signature. Later commits must descend from it. */
  verified: z.string().optional(),
  /** The site that it has deployed. */
  site: Site.optional(),
  /** Set by `git.sync` until the next fetch, whose commit then ignores windows and freezes. */
  overrideWindow: OverrideReason.optional(),
  head: z
    .strictObject({
      commit: z.string(),
      /**
       * `overridden` means that an operator has applied other code, or destroyed roles. `partial` means that some hosts
       * still have the commit after a rollback, or after an apply that did not succeed.
       */
      state: z.enum([
        'planning',
        'waiting',
        'awaiting-approval',
        'applying',
        'applied',
        'unchanged',
        'failed',
        'rolled-back',
        'overridden',
        'partial',
      ]),
      /** The last commit that could be built, and its apply. A deployment with a term above `term` overrides it. */
      built: z
        .strictObject({ commit: z.string(), site: Site, code: Sha256, term: z.int(), run: RunId.optional(), warnings })
        .optional(),
      /** The reason why it waits. */
      why: z.string().optional(),
      /** The run of another site that occupies one of its hosts. */
      waitingFor: RunId.optional(),
      overrideWindow: OverrideReason.optional(),
      plan: RunId.optional(),
      run: RunId.optional(),
      error: z.string().optional(),
    })
    .optional(),
});
export type FollowedSite = z.infer<typeof FollowedSite>;

const ofUse = { use: UseName, site: Site.optional(), given: Given };

export const ScheduledTask = z.discriminatedUnion('is', [
  z.strictObject({ is: z.literal('apply'), site: Site }),
  z.strictObject({ is: z.literal('drift') }),
  PatchOptions.pick({ only: true, reboot: true, atOnce: true }).extend({
    is: z.literal('patch'),
    where: z.string().min(1).max(4096),
  }),
  z.strictObject({ is: z.literal('backup'), ...ofUse }),
  z.strictObject({ is: z.literal('runbook'), ...ofUse }),
  z.strictObject({
    is: z.literal('drill'),
    ...ofUse,
    from: z.string().max(300),
    on: z.array(HostName).min(1).max(256),
  }),
]);
export type ScheduledTask = z.infer<typeof ScheduledTask>;

const ScheduleSettings = z.strictObject({
  name: Name,
  cron: z.string().max(200),
  timeZone: z.string().min(1).max(100),
  task: ScheduledTask,
  /** The rule for occurrences during which no controller was running. `run` makes up for all of them once. */
  missed: z.enum(['skip', 'run']),
  /** Applies if the previous occurrence is still running. At most one is queued. */
  overlap: z.enum(['skip', 'queue']),
});

/** Times are milliseconds since the epoch. */
export const Schedule = ScheduleSettings.extend({
  /** Set if it comes from `backups` in a site. */
  declared: z.literal(true).optional(),
  next: z.number(),
  /** Set when the controller is restored from a backup. */
  paused: z.literal(true).optional(),
  active: z.strictObject({ due: z.number(), plan: RunId.optional(), run: RunId.optional() }).optional(),
  queued: z.number().optional(),
  last: z
    .strictObject({ due: z.number(), outcome: z.string(), run: RunId.optional(), error: z.string().optional() })
    .optional(),
});
export type Schedule = z.infer<typeof Schedule>;

export const Rotation = z.strictObject({
  name: SecretName,
  operator: z.string(),
  phase: z.enum(['prepare', 'accept', 'switch', 'revoke', 'clean-up', 'done']),
  /** The error that stopped it. It stays in its phase until an operator resumes it. */
  error: z.string().optional(),
  /** The secret keeps its old value. */
  aborted: z.boolean().optional(),
  /** A login is revoked even if it still has sessions. */
  force: z.boolean().optional(),
  /** The run that occupies one of its sites. */
  waitingFor: RunId.optional(),
  /** The freeze or window that it waits for. */
  heldBy: z.string().optional(),
  /** A hash of the parameters of each `SITE/USE` that accepts the secret. */
  servers: z.record(z.string(), z.string()),
});
export type Rotation = z.infer<typeof Rotation>;

/** Followed branches, runbooks, schedules and the rotation of secrets. */
export const workflowRoutes = {
  /** Follows a branch, or replaces the settings and grants of one with the same name. */
  'git.follow': answers('admin', FollowSettings.extend({ grants: Grants }), FollowedSite),
  /** Stops following a branch. */
  'git.unfollow': answers('admin', named, empty),
  /** Fetches now, resumes a paused site, and tries a failed, rolled-back or overridden commit again. */
  'git.sync': answers('admin', named.extend({ overrideWindow: OverrideReason.optional() }), empty),
  /** Lists the followed branches and their latest commits. */
  'git.list': answers('view', empty, z.array(FollowedSite)),
  /** Plans the applied version of a runbook. */
  'runbooks.plan': answers(
    'operate',
    z.strictObject({ name: UseName, site: Site.optional(), parameters: Given }),
    started,
  ),
  /** Executes the caller's own plan of a runbook. */
  'runbooks.start': answers('operate', z.strictObject({ plan: RunId }), started),
  /** Confirms the step at which a runbook is waiting. */
  'runbooks.confirm': answers('operate', z.strictObject({ run: RunId, step: InstanceId }), empty),
  /** Creates or replaces a schedule. A task with options is planned once, and `warnings` come from that plan. */
  'schedules.set': answers('admin', ScheduleSettings, Schedule.extend({ warnings: z.array(z.string()).optional() })),
  /** Removes a schedule. */
  'schedules.remove': answers('admin', named, empty),
  /** Lists the schedules. */
  'schedules.list': answers('view', empty, z.array(Schedule)),
  /** Lists the uses that a rotation would change, as `SITE/USE`, for one secret or for a host's secrets. */
  'rotations.preview': answers(
    'admin',
    z.strictObject({ of: z.union([z.strictObject({ name: SecretName }), z.strictObject({ host: HostName })]) }),
    z.array(
      z.strictObject({
        name: SecretName,
        servers: z.array(z.string()),
        clients: z.array(z.string()),
        refusal: z.string().optional(),
        warning: z.string().optional(),
      }),
    ),
  ),
  /** Starts a rotation, or resumes one that has stopped. */
  'rotations.start': answers(
    'admin',
    z.strictObject({ name: SecretName, force: z.boolean().optional() }),
    z.strictObject({ warnings }),
  ),
  /** Takes back a stopped rotation whose clients still use the old value. */
  'rotations.abort': answers('admin', z.strictObject({ name: SecretName }), empty),
  /** Revokes a host, and starts a rotation for each secret that it has received. */
  'rotations.seenBy': answers(
    'admin',
    z.strictObject({ host: HostName }),
    /** `recordedSince` is set if secrets were in use before the controller began to record their deliveries. */
    z.strictObject({ names: z.array(SecretName), recordedSince: z.number().nullable(), warnings }),
  ),
  /** Lists the rotations of secrets. */
  'rotations.list': answers('admin', empty, z.array(Rotation)),
} as const;
