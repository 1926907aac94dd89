import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { DOWNTIME_HINT, listReasons } from '../../../plan/downtime-refusal.ts';
import { HealthChecker, mapWithConcurrency, stillListed, whyNotStop } from '../../../plan/index.ts';
import { warned } from '../../../plan/notes.ts';
import { needsHealthCheck } from '../../schedule/availability.ts';
import { RoundIndex } from '../../schedule/round-index.ts';
import { allowsDowntime, recipeIn } from '../../state/intent.ts';
import type { RunState } from '../../state/state.ts';
import { clusterOf } from '../cluster-of.ts';
import type { Check } from './check.ts';

/** Warns about each cluster in which the plan would stop a member while others are down. The apply checks again before every stop. */
export const membersDown: Check = {
  async report({ planning, prepared, run, uses }) {
    const index = new RoundIndex(run);
    const checker = new HealthChecker(planning);
    const warnings = await mapWithConcurrency(uses, async (use) => {
      const stopping = run.instances.ofUse(use).filter((member) => needsHealthCheck(member, index));
      const cluster = clusterOf(run, prepared, use);
      if (cluster === undefined || stopping.length === 0) return [];
      const subject = recipeIn(run)?.host;
      const down = (await checker.findDown(cluster)).filter(({ instance }) => instance !== `${use}@${subject}`);
      if (stopping.every(({ host }) => whyNotStop(cluster, down, host) === undefined)) return [];
      return [
        warned(use, downMembersWarning(run, listReasons(stillListed(cluster, down).map(({ reason }) => reason)))),
      ];
    });
    return warnings.flat();
  },
};

export const downMembersWarning = (run: RunState, reasons: string): DiagnosticText =>
  allowsDowntime(run)
    ? diagnostic(
        'downtime_allowed',
        `${reasons}. With --allow-downtime, healthy members are stopped anyway, which can interrupt the service`,
      )
    : diagnostic('members_down', `${reasons}. Until that is fixed, no healthy member will be stopped`, DOWNTIME_HINT);
