import type { Check } from './check.ts';

/** Shows what came up while the site was evaluated. The part that an apply plans late adds only its own warnings. */
export const evaluationNotes: Check = {
  report: ({ prepared: { notes }, run, nodes, uses }) =>
    nodes.length === run.instances.size
      ? notes
      : notes.filter(({ about, code }) => code !== undefined && uses.some((use) => use === about)),
};
