import { type Archive, decodeArchive } from '@rolecall/compiler/archive';
import { encodeArchive } from '@rolecall/compiler/encode-archive';
import { hasReplaceableParameters, withParameters } from '@rolecall/compiler/parameters';
import type { RunId } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { allScopes } from '../../auth/operators/rights.ts';
import type { Handler, Handlers } from '../../contract/handler.ts';
import { contentOf, type PlanDeps } from '../../plan/deps.ts';
import { type SiteVersion, withinOf } from '../../plan/site-version.ts';
import { settingsOf } from '../../run/rollout/settings.ts';
import type { Database } from '../../store/database.ts';
import { followedSites } from '../../store/records.ts';
import { createdOf, listRuns } from '../../store/runs.ts';
import { PLAN_DEFAULTS } from './applied-recipe.ts';
import { deployedVersions } from './deployed-versions.ts';

async function versionOf(database: Database, run: RunId): Promise<SiteVersion> {
  const created = await createdOf(database, run);
  if (created?.mode === 'apply' && created.intent.is === 'converge') return created;
  throw new ControllerError('no_run', `Run ${run} is not an apply of a site`);
}

/** The code keeps the limits of the operator who uploaded it. Changing a parameter adds none. */
const uploadOf = async (database: Database, version: SiteVersion): Promise<SiteVersion> =>
  (version.codeFrom && (await createdOf(database, version.codeFrom))) ?? version;

async function archiveOf({ services }: PlanDeps, { site, bundle, run }: SiteVersion): Promise<Archive> {
  const archive = decodeArchive(await contentOf(services, bundle));
  if (hasReplaceableParameters(archive)) return archive;
  throw new ControllerError('old_bundle', `Run ${run} was made by an earlier release, so its parameters are fixed`, {
    hint: `apply ${site} once with the current command line`,
  });
}

async function followedBranch(database: Database, site: string): Promise<string | undefined> {
  for (const { operator, branch } of await followedSites.list(database))
    if ((await listRuns(database, 1, { operator }))[0]?.site === site) return branch;
  return undefined;
}

/** API methods that show the applied versions of a site, and plan them with other parameters. */
export function deployHandlers(
  planning: PlanDeps,
  start: Handler<'runs.start'>,
): Handlers<'site.versions' | 'site.form' | 'site.calendars' | 'site.deploy'> {
  const { database, blobs } = planning.services;
  return {
    'site.versions': ({ site }, { reach }) => deployedVersions(database, site, reach),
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
        {
          ...caller,
          codeFrom: upload.run,
          scopes: allScopes(upload.scopes, caller.scopes),
          // Other parameters may bring its programs to hosts on which they need approval.
          ...(upload.needsApproval && upload.approvedBy === undefined && { needsApproval: () => true }),
        },
      );
    },
  };
}
