import type { RunId } from '@rolecall/protocol';
import { useLocation } from 'preact-iso/router';

export const PLAN_DEFAULTS = {
  mode: 'plan',
  limit: null,
  plan: null,
  resumes: null,
  expects: null,
  simulate: false,
} as const;

/** Returns a function that navigates to a new plan. It does nothing if planning was refused. */
export function useOpenPlan(): (started: { readonly run: RunId } | undefined) => void {
  const { route } = useLocation();
  return (started) => started && route(`/plans/${started.run}`);
}
