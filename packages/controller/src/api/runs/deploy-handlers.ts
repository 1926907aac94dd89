import { type Archive, decodeArchive } from '@rolecall/compiler/archive';
import { encodeArchive } from '@rolecall/compiler/encode-archive';
import { hasReplaceableParameters, withParameters } from '@rolecall/compiler/parameters';
import type { Input, Output, RunId } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { allScopes } from '../../auth/operators/rights.ts';
import type { Caller, Handler, Handlers } from '../../contract/handler.ts';
import { contentOf, type PlanDeps } from '../../plan/deps.ts';
import { type SourceApply, withinOf } from '../../plan/history/site-version.ts';
import { settingsOf } from '../../run/rollout/settings.ts';
import { PLAN_DEFAULTS } from '../../run/unattended/runs.ts';
import { renamesRevertedBy } from '../../run/versions/reverted-renames.ts';
import type { Database } from '../../store/core/database.ts';
import { followedSites } from '../../store/records.ts';
import { createdOf } from '../../store/runs/runs.ts';
import { deployedVersions, versionHistory, visibleVersions } from './deployed-versions.ts';

async function versionOf(database: Database, run: RunId): Promise<SourceApply> {
  const created = await createdOf(database, run);
  if (created?.mode === 'apply' && created.intent.is === 'converge') return created;
  throw new ControllerError('no_run', `run ${run} is not an apply of a site`);
}

/** The code keeps the limits of the operator who uploaded it. Changing a parameter adds none. */
const uploadOf = async (database: Database, version: SourceApply): Promise<SourceApply> =>
  (version.codeFrom && (await createdOf(database, version.codeFrom))) ?? version;

async function archiveOf({ services }: PlanDeps, { site, bundle, run }: SourceApply): Promise<Archive> {
  const archive = decodeArchive(await contentOf(services, bundle));
  if (hasReplaceableParameters(archive)) return archive;
  throw new ControllerError('old_bundle', `run ${run} was made by an earlier release, so its parameters are fixed`, {
    hint: `apply ${site} once with the current command line`,
  });
}

const followedBranch = async (database: Database, site: string): Promise<string | undefined> =>
  (await followedSites.list(database)).find((followed) => (followed.site ?? followed.head?.built?.site) === site)
    ?.branch;

/** Returns the caller for a plan of stored code. The plan may bring its programs to hosts on which they need approval. */
const withLimitsOfUpload = (caller: Caller, upload: SourceApply): Caller => ({
  ...caller,
  codeFrom: upload.run,
  scopes: allScopes(upload.scopes, caller.scopes),
  ...(upload.needsApproval && upload.approvedBy === undefined && { needsApproval: () => true }),
});

async function planRollback(
  planning: PlanDeps,
  start: Handler<'runs.start'>,
  { site, version, ...options }: Input<'site.rollback'>,
  caller: Caller,
): Promise<Output<'site.rollback'>> {
  const { services } = planning;
  const { database, blobs } = services;
  const stored = (await visibleVersions(database, site, caller.reach)).find((other) => other.version === version);
  const source = stored && ((await createdOf(database, stored.trustedRun)) ?? (await createdOf(database, stored.run)));
  const hint = `list the versions with: controller sites history ${site}`;
  if (source === undefined)
    throw new ControllerError(
      'not_found',
      `the site ${site} has no version ${version}${caller.reach ? ' that concerns only your hosts' : ''}`,
      { hint },
    );
  if (stored?.succeeded !== 1)
    throw new ControllerError(
      'not_undoable',
      `cannot roll back to version ${version} of ${site}: it has not succeeded on any host`,
      { hint },
    );
  const [rename] = await renamesRevertedBy(planning, site, source.bundle);
  if (rename !== undefined)
    throw new ControllerError('not_undoable', `cannot roll back to version ${version} of ${site}: ${rename}`, {
      hint: 'restore the previous values in the site, keep the new name, and apply it',
    });
  const archive = decodeArchive(await contentOf(services, source.bundle));
  const bundle =
    archive.enrolled === undefined
      ? source.bundle
      : await blobs.put(encodeArchive({ ...archive, enrolled: undefined }));
  const { git, parameters } = source;
  const overrideWindow = `rollback to version ${version}`;
  return start(
    { ...PLAN_DEFAULTS, intent: { is: 'converge' }, bundle, git, parameters, overrideWindow, ...options },
    { ...withLimitsOfUpload(caller, await uploadOf(database, source)), returnsTo: version },
  );
}

/** API methods that show the applied versions of a site, and plan them again. */
export function deployHandlers(
  planning: PlanDeps,
  start: Handler<'runs.start'>,
): Handlers<'site.versions' | 'site.history' | 'site.rollback' | 'site.form' | 'site.calendars' | 'site.deploy'> {
  const { database, blobs } = planning.services;
  return {
    'site.versions': ({ site }, { reach }) => deployedVersions(database, site, reach),
    'site.history': (request, { reach }) => versionHistory(database, request, reach),
    'site.rollback': (request, caller) => planRollback(planning, start, request, caller),
    'site.form': async ({ run }) => {
      const version = await versionOf(database, run);
      await archiveOf(planning, version);
      const fields = await planning.evaluatorOf(version.bundle).ask({ call: 'form', runbook: null });
      const within = withinOf(await uploadOf(database, version));
      return { fields, within: within && [...within], branch: await followedBranch(database, version.site) };
    },
    'site.calendars': async ({ run }) => {
      const site = await planning.evaluatorOf((await versionOf(database, run)).bundle).ask({ call: 'site' });
      const calendars = site.uses.flatMap(({ use }) => {
        const { windows = [], freezes = [] } = settingsOf(site, use);
        return windows.length + freezes.length === 0 ? [] : [{ use, calendar: { windows, freezes } }];
      });
      return [...Map.groupBy(calendars, ({ calendar }) => canonical(calendar)).values()].flatMap((same) =>
        same.slice(0, 1).map(({ calendar }) => ({ ...calendar, uses: same.map(({ use }) => use) })),
      );
    },
    'site.deploy': async ({ run, ...request }, caller) => {
      const version = await versionOf(database, run);
      const upload = await uploadOf(database, version);
      // `enrolled()` selects its hosts again, as it would for the command line.
      const archive = { ...(await archiveOf(planning, version)), enrolled: undefined };
      const bundle = await blobs.put(encodeArchive(withParameters(archive, request.parameters)));
      return start(
        { ...PLAN_DEFAULTS, ...request, intent: { is: 'converge' }, bundle, git: version.git, skips: version.skips },
        withLimitsOfUpload(caller, upload),
      );
    },
  };
}
