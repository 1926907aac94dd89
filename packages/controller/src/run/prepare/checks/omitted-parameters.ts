import { diagnostic } from '@rolecall/protocol/diagnostic';
import { currentVersionOf } from '../../../plan/history/current-version.ts';
import { warned } from '../../../plan/notes.ts';
import { appliesSite, type Check } from './check.ts';

/** Warns about parameters that the site's current version sets and a plan omits. Not every operator may see their values. */
export const omittedParameters: Check = {
  async report(plan) {
    const { site, bundle, parameters = {}, returnsTo } = plan.created;
    if (!appliesSite(plan) || returnsTo !== undefined) return [];
    const current = await currentVersionOf(plan.planning.services.database, site);
    // A bundle contains its parameters, even if the request does not repeat them.
    if (current === undefined || current.bundle === bundle) return [];
    const omitted = Object.keys(current.parameters ?? {}).filter((name) => !Object.hasOwn(parameters, name));
    if (omitted.length === 0) return [];
    const message = `this plan omits parameters that version ${current.version} set, so their defaults apply: ${omitted.join(', ')}`;
    const hint = `to see the values and pass them again, run: controller runs show ${current.run}`;
    return [warned(site, diagnostic('parameters_omitted', message, hint))];
  },
};
