import { HealthChecker, whyNotStop } from '../../../plan/index.ts';
import { allowsDowntime, recipeIn } from '../../state/intent.ts';
import { clusterOf } from '../cluster-of.ts';
import type { Check } from './check.ts';

/**
 * Refuses a recipe that may not remove a healthy member from its cluster now. Recipe steps stop the member with their
 * own commands, so this is checked before the first step. A resumed recipe is not checked again.
 */
export const removesMember: Check = {
  async refuse({ planning, prepared, run }) {
    const request = recipeIn(run);
    if (request === undefined || request.host === null || request.former !== 'none' || allowsDowntime(run)) return [];
    const cluster = clusterOf(run, prepared, request.use);
    const fault = cluster && whyNotStop(cluster, await new HealthChecker(planning).findDown(cluster), request.host);
    return fault === undefined ? [] : [{ fault }];
  },
};
