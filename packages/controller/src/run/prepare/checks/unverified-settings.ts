import type { Json, JsonObject, SiteDocument } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { secretsIn } from '@rolecall/protocol/secret-marker';
import { flatMapAsync } from '../../../async-arrays.ts';
import type { PlanDeps } from '../../../plan/index.ts';
import { type Note, warned } from '../../../plan/notes.ts';
import { shortList } from '../../../plan/preflight/not-measured.ts';
import { secretsOfCatalog } from '../../../plan/secrets/catalog-secrets.ts';
import { type AppliedState, appliedStates } from '../../../store/applied/applied-state.ts';
import type { Check, CheckedPlan } from './check.ts';

/** Returns a setting as canonical JSON. `setting` is a key of `settings`, or a path in the parameters. */
function settingIn(site: SiteDocument | undefined, use: string, setting: Json): string {
  const path: readonly Json[] = Array.isArray(setting) ? setting : ['settings', setting];
  const params = site?.uses.find((other) => other.use === use)?.params ?? null;
  return canonical(path.reduce<Json>((value, key) => (value as JsonObject | null)?.[String(key)] ?? null, params));
}

/** An applied version that can no longer be evaluated must not fail the plan that replaces it. */
function asUnknown(error: unknown): undefined {
  if (!(error instanceof ControllerError)) throw error;
}

/** Whether a secret in `value` has changed since one of these instances was applied. */
async function hasNewSecret(
  services: PlanDeps['services'],
  value: string,
  states: readonly (AppliedState | undefined)[],
): Promise<boolean> {
  const { secrets } = services;
  const current = secrets.versions(secretsIn(value).filter((name) => secrets.look(name, () => true)));
  if (current.length === 0) return false;
  const applied = await flatMapAsync(
    states,
    async (state) => (state && (await secretsOfCatalog(services, state.catalog).catch(asUnknown))) ?? [],
  );
  return applied.some((old) => current.some(({ name, version }) => name === old.name && version !== old.version));
}

/** Names the changed `settings` that a role cannot read back. Its `decide` lists them in `unverifiedSettings`. */
async function report({
  planning: { services, evaluatorOf },
  prepared: { site },
  run: plan,
  created,
  uses,
}: CheckedPlan): Promise<readonly Note[]> {
  if (created.intent.is !== 'converge') return [];
  return flatMapAsync(
    plan.decided.filter(({ use }) => uses.includes(use)),
    async ({ use, decided: { unverifiedSettings } }) => {
      if (!Array.isArray(unverifiedSettings)) return [];
      const applied = new Map(
        (await appliedStates(services.database, site.name)).map((state) => [state.instance, state]),
      );
      const changing = plan.instances
        .ofUse(use)
        .filter(({ job, planned }) => job === null && planned?.outcome === 'changed');
      const states = changing.map(({ instance }) => applied.get(instance));
      const bundles = new Set(states.map((state) => state?.bundle));
      const changed = await flatMapAsync([...bundles], async (bundle) => {
        const before = bundle ? await evaluatorOf(bundle).ask({ call: 'site' }).catch(asUnknown) : undefined;
        return flatMapAsync(unverifiedSettings, async (setting: Json) => {
          const value = settingIn(site, use, setting);
          const isChanged = value !== settingIn(before, use, setting) || (await hasNewSecret(services, value, states));
          return isChanged ? [Array.isArray(setting) ? setting.join('.') : String(setting)] : [];
        });
      });
      const message = `these settings cannot be read back from the service: ${shortList([...new Set(changed)])}`;
      return changed.length === 0
        ? []
        : [warned(use, diagnostic('check_skipped', message, 'check their effect after the apply'))];
    },
  );
}

export const unverifiedSettings: Check = { report };
