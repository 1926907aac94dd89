import type { Json, JsonObject, RunEventOf, SiteDocument } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { flatMapAsync } from '../../async-arrays.ts';
import type { PlanDeps } from '../../plan/index.ts';
import { shortList } from '../../plan/preflight/not-measured.ts';
import { appliedStates } from '../../store/applied/applied-state.ts';
import type { RunState } from '../state/state.ts';

const settingIn = (site: SiteDocument | undefined, use: string, name: string): Json =>
  (site?.uses.find((other) => other.use === use)?.params.settings as JsonObject | undefined)?.[name] ?? null;

/** An applied version that can no longer be evaluated must not fail the plan that replaces it. */
function asUnknown(error: unknown): undefined {
  if (!(error instanceof ControllerError)) throw error;
}

/** Names the changed `settings` that a role cannot read back. Its `decide` lists them in `unverifiedSettings`. */
export async function unverifiedSettingNotes(
  { services, evaluatorOf }: PlanDeps,
  plan: RunState,
  site: SiteDocument,
): Promise<readonly RunEventOf<'noted'>[]> {
  if (plan.created?.intent.is !== 'converge') return [];
  return flatMapAsync(
    plan.decided,
    async ({ use, decided: { unverifiedSettings } }): Promise<RunEventOf<'noted'>[]> => {
      if (!Array.isArray(unverifiedSettings)) return [];
      const applied = new Map(
        (await appliedStates(services.database, site.name)).map(({ instance, bundle }) => [instance, bundle]),
      );
      const changing = plan.instances
        .ofUse(use)
        .filter(({ job, planned }) => job === null && planned?.outcome === 'changed');
      const bundles = new Set(changing.map(({ instance }) => applied.get(instance)));
      const changed = await flatMapAsync([...bundles], async (bundle) => {
        const before = bundle ? await evaluatorOf(bundle).ask({ call: 'site' }).catch(asUnknown) : undefined;
        return unverifiedSettings
          .map(String)
          .filter((name) => canonical(settingIn(before, use, name)) !== canonical(settingIn(site, use, name)));
      });
      const note = `these settings cannot be read back from the service, so check their effect after the apply: ${shortList([...new Set(changed)])}`;
      return changed.length === 0 ? [] : [{ event: 'noted', about: use, note }];
    },
  );
}
