import type { Approval, DriftStatus, HostSummary, PlanPage, RunRow } from '@rolecall/protocol';
import { pluralize } from '../../parts/text.ts';

export const hostsOf = (count: number): string => pluralize(count, 'host');

/** Returns the label for a site's drift, and the status whose colour it uses. */
export function driftLabel({ is, hosts }: DriftStatus): { readonly tone: string; readonly text: string } {
  switch (is) {
    case 'none':
      return { tone: 'ok', text: 'no drift' };
    case 'drifted':
      return { tone: 'drifted', text: `${hostsOf(hosts)} drifted` };
    case 'unchecked':
      return { tone: 'unknown', text: 'not checked' };
    case 'unknown':
      return { tone: 'unknown', text: 'unknown' };
  }
}

/** Returns the label for a run's outcome. Plans use conditional wording, since they change nothing. */
export const outcomeOf = ({ mode, outcome }: Pick<RunRow, 'mode' | 'outcome'>): string => {
  if (outcome === null) return mode === 'plan' ? 'planning' : 'running';
  if (mode === 'apply') return outcome;
  return outcome === 'changed' ? 'would change' : outcome === 'ok' ? 'no changes' : outcome;
};

/** Labels for the disruptions that applying a plan can cause. */
export const DISTURBS: Readonly<Record<PlanPage['disturbed'][number]['how'], string>> = {
  drains: 'Drained first',
  stops: 'Stops or restarts',
  'may stop': 'May stop',
  'may cut off': 'May disconnect the host',
};

/** Above this many hosts, the approver must type the count, to prevent an accidental mass apply. */
const MAX_HOSTS_WITHOUT_TYPING = 10;

export const needsTypedConfirmation = (hosts: number): boolean => hosts > MAX_HOSTS_WITHOUT_TYPING;

/** Describes the outcome of an approval request. */
export function settledText({ state, settledBy, reason }: Approval): string {
  switch (state) {
    case 'approved':
      return `${settledBy} approved this plan.`;
    case 'moved':
      return `${settledBy} approved this plan, but nothing was applied: ${reason}.`;
    case 'refused':
      return `${settledBy} rejected this plan: ${reason}`;
    case 'withdrawn':
      return `${settledBy} withdrew the request.`;
    case 'expired':
      return 'The request expired: it was not approved within a day.';
    case 'open':
      return 'Another operator must approve this plan.';
  }
}

/** Describes a plan's purpose, or returns undefined for an ordinary apply. */
export function intentText(intent: PlanPage['intent']): string | undefined {
  switch (intent.is) {
    case 'converge':
      return undefined;
    case 'destroy':
      return 'Removes everything that was applied.';
    case 'undo':
      return `Rolls back the changes from run ${intent.run}.`;
    case 'recipe':
      return `Runs ${intent.recipe} on ${intent.use}.`;
    case 'ansible':
      return 'Runs Ansible.';
    case 'patch':
      return `Installs ${intent.cve ? `the fix for ${intent.cve}` : `${intent.only} updates`}. Reboot: ${intent.reboot}.`;
    case 'check':
      return 'Checks hosts for drift. This plan cannot be applied.';
  }
}

/** Formats a set of hosts for use in a sentence. */
export const inShort = ({ count, text }: Pick<HostSummary, 'count' | 'text'>): string =>
  count > 1 ? `${text} (${count.toLocaleString('en')})` : text;
