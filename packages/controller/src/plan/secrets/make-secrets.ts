import type { SiteDocument } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { PlanDeps } from '../deps.ts';

/** Creates missing generated secrets. Throws `unknown_secret` if any other secret is neither set nor `unused`. */
export async function makeSecrets(
  { services }: PlanDeps,
  site: SiteDocument,
  unused?: ReadonlySet<string>,
): Promise<void> {
  // Other secrets may belong to parts of the site that are not planned. A catalog that uses one is refused.
  const known = site.secrets.filter(({ name }) => services.scope?.knowsSecret(name) ?? true);
  const wanted = known.flatMap(({ name, generate }) => (generate === undefined ? [] : [{ name, length: generate }]));
  await services.secrets.ensureGenerated(wanted);
  for (const { name, source } of known.filter((secret) => !unused?.has(secret.name))) {
    try {
      services.secrets.versions([name]);
    } catch (cause) {
      throw new ControllerError('unknown_secret', `the secret ${name} is not set`, {
        at: source,
        hint: `pipe its value into: controller secrets set ${name}`,
        cause,
      });
    }
  }
}
