import type { Fault, UseName } from '@rolecall/protocol';
import { listReasons } from '../../plan/downtime-refusal.ts';
import { type PlanDeps, prepare } from '../../plan/index.ts';
import { appliedOf } from '../../store/applied/applied.ts';
import { RoundIndex } from '../schedule/round-index.ts';
import { mustGoTogether } from '../schedule/together.ts';
import { allowsDowntime } from '../state/intent.ts';
import type { RunState } from '../state/state.ts';

/**
 * Returns an error if `--limit` would give only some members a change that all must get together. Excluded members that
 * already have the current configuration do not count, so a single member can catch up.
 */
export async function partialChangeError(planning: PlanDeps, plan: RunState): Promise<Fault | undefined> {
  const { created } = plan;
  if (created === null || created.limit === null || created.intent.is !== 'converge') return undefined;
  const uses = allowsDowntime(plan) ? [] : changedTogether(plan);
  if (uses.length === 0) return undefined;
  const { bundle, tags, skipTags } = created;
  const request = { bundle, tags, skipTags, limit: null, recorded: plan.decided, observes: false };
  const { instances } = await prepare(planning, request);
  const applied = await appliedOf(planning.services.database, created.site);
  for (const use of uses) {
    const behind = instances
      .filter(({ instance, gone }) => instance.startsWith(`${use}@`) && !gone && !plan.instances.has(instance))
      .filter(({ instance, becomes }) => applied.get(instance) !== becomes)
      .map(({ host }) => host);
    if (behind.length === 0) continue;
    return {
      code: 'not_together',
      message: `all members of ${use} must get this change together, but --limit excludes ${listReasons(behind)}`,
      hint: `apply it without --limit (--tags ${use} selects only this cluster), or accept a split cluster with --allow-downtime`,
    };
  }
  return undefined;
}

function changedTogether(plan: RunState): readonly UseName[] {
  const index = new RoundIndex(plan);
  return [...plan.instances.byUse.keys()].filter((use) =>
    plan.instances.ofUse(use).some((member) => member.disturbs && mustGoTogether(member, index.tallyOf(use))),
  );
}
