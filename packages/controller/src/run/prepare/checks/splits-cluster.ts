import type { Fault, UseName } from '@rolecall/protocol';
import { listReasons } from '../../../plan/downtime-refusal.ts';
import { prepare } from '../../../plan/index.ts';
import { appliedOf } from '../../../store/applied/applied.ts';
import { RoundIndex } from '../../schedule/round-index.ts';
import { mustGoTogether } from '../../schedule/together.ts';
import { allowsDowntime } from '../../state/intent.ts';
import type { RunState } from '../../state/state.ts';
import type { Check, CheckedPlan, Refusal } from './check.ts';

/**
 * Refuses a `--limit` that would give only some members a change that all must get together. Excluded members that
 * already have the current configuration do not count, so a single member can catch up.
 */
async function refuse({ planning, run: plan, created, uses: checked }: CheckedPlan): Promise<readonly Refusal[]> {
  if (created.limit === null || created.intent.is !== 'converge' || allowsDowntime(plan)) return [];
  const uses = changedTogether(plan, checked);
  if (uses.length === 0) return [];
  const { bundle, tags, skipTags } = created;
  const request = { bundle, tags, skipTags, limit: null, recorded: plan.decided, observes: false };
  const { instances } = await prepare(planning, request);
  const applied = await appliedOf(planning.services.database, created.site);
  return uses.flatMap((use) => {
    const behind = instances
      .filter(({ instance, gone }) => instance.startsWith(`${use}@`) && !gone && !plan.instances.has(instance))
      .filter(({ instance, becomes }) => applied.get(instance) !== becomes)
      .map(({ host }) => host);
    if (behind.length === 0) return [];
    const fault: Fault = {
      code: 'not_together',
      message: `all members of ${use} must get this change together, but --limit excludes ${listReasons(behind)}`,
      hint: `apply it without --limit (--tags ${use} selects only this cluster), or accept a split cluster with --allow-downtime`,
    };
    return plan.instances.ofUse(use).map(({ instance }) => ({ instance, fault }));
  });
}

export const splitsCluster: Check = { refuse };

function changedTogether(plan: RunState, uses: readonly UseName[]): readonly UseName[] {
  const index = new RoundIndex(plan);
  return uses.filter((use) =>
    plan.instances.ofUse(use).some((member) => member.disturbs && mustGoTogether(member, index.tallyOf(use))),
  );
}
