import type { Check } from './check.ts';

/** Reports the notes from evaluating the site. Deferred uses add only their own warnings. */
export const evaluationNotes: Check = {
  report: ({ prepared: { notes }, run, nodes, uses }) =>
    nodes.length === run.instances.size
      ? notes
      : notes.filter(({ about, code }) => code !== undefined && uses.some((use) => use === about)),
};
