import { ControllerError } from '@rolecall/protocol/controller-error';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import type { Caller } from '../../contract/handler.ts';
import type { PlanDeps } from '../../plan/index.ts';
import { realSiteName } from '../../plan/recipe/drill.ts';
import { instanceVersions } from '../../store/versions/instance-versions.ts';
import { desiredOf } from '../../store/versions/site-versions.ts';
import type { RunState } from '../state/state.ts';
import { runbookNotes } from '../versions/runbook-notes.ts';
import { canMakeProgress, refuseClosed } from './calendars.ts';
import { hesitationsIn } from './hesitations.ts';
import { refuseVersionChange, superseded } from './same-version.ts';

/**
 * The gate for all unattended work. It checks that a plan is still wanted, needs no person, and is allowed now. Every such
 * apply passes it while it takes the site's lease, so no other apply can come in between.
 * @throws WindowClosed if the work has to wait
 * @throws ControllerError `superseded` if it should be planned again, `mixed_versions` or `not_automatic` if it needs a person
 */
export async function admit(
  planning: PlanDeps,
  plan: RunState,
  { unattended, repeats, approvedBy }: Pick<Caller, 'unattended' | 'repeats' | 'approvedBy'>,
): Promise<void> {
  const { database } = planning.services;
  const { created } = plan;
  if (unattended === undefined || created === null) return;
  const { site, intent, bundle } = created;
  if (unattended.term !== undefined && (await desiredOf(database, site)).term > unattended.term) throw superseded(site);
  if (repeats !== undefined) await refuseVersionChange(database, plan, { ...created, repeats });
  if (intent.is === 'recipe') {
    const members = (await instanceVersions(database, realSiteName(site))).filter(
      ({ instance }) => partsOfInstance(instance).use === intent.use,
    );
    if (!members.some((member) => member.bundle === bundle)) throw superseded(site);
  }

  const [hesitation] = approvedBy === undefined ? await hesitationsIn(planning, plan) : [];
  if (hesitation !== undefined)
    throw new ControllerError('not_automatic', `${hesitation}. That needs an operator, so apply the site`);

  if (unattended.overrideWindow !== undefined) return;
  if (unattended.cause === 'commit' && (await commitMayStart(planning, plan))) return;
  await refuseClosed(database, plan);
}

/** A commit that changes no host may always take effect, unless it would replace the code of a runbook during a freeze. */
async function commitMayStart({ services: { database }, evaluatorOf }: PlanDeps, plan: RunState): Promise<boolean> {
  const changing = new Set(
    plan.instances.values().flatMap(({ use, planned }) => (planned?.outcome === 'ok' ? [] : use)),
  );
  if (await canMakeProgress(database, plan, changing)) return true;
  if (changing.size > 0 || plan.created === null) return false;
  return (
    (await runbookNotes(database, plan, await evaluatorOf(plan.created.bundle).ask({ call: 'site' }))).length === 0
  );
}
