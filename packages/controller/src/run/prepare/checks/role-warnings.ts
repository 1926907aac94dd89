import type { Json } from '@rolecall/protocol';
import { fitDiagnostics, withDefaultCode } from '@rolecall/protocol/diagnostic';
import { mapWithConcurrency, type PreparedInstance } from '../../../plan/index.ts';
import { limitNotes, type Note, warned } from '../../../plan/notes.ts';
import { appliesSite, type Check, type CheckedPlan } from './check.ts';

const MAX_LENGTH = 1_000;

const textsIn = (warnings: Json | undefined) =>
  (Array.isArray(warnings) ? warnings : [])
    .filter((warning) => typeof warning === 'string')
    .map((warning) => withDefaultCode('role_warning', fitDiagnostics(warning, MAX_LENGTH)));

function fromDecisions(plan: CheckedPlan): readonly Note[] {
  const { intent } = plan.created;
  const uses = intent.is === 'recipe' ? [intent.use] : appliesSite(plan) ? plan.uses : [];
  return plan.prepared.decisions
    .filter(({ use }) => uses.includes(use))
    .flatMap(({ use, decided }) => limitNotes(textsIn(decided.warnings).map((text) => warned(use, text))));
}

async function fromHosts(plan: CheckedPlan): Promise<readonly Note[]> {
  const { instances, evaluator } = plan.prepared;
  const checked = new Set(appliesSite(plan) ? plan.nodes.map(({ instance }) => instance) : []);
  const warns = ({ instance, job, catalog, parts }: PreparedInstance): boolean =>
    job === null && catalog !== null && parts.includes('warnings') && checked.has(instance);
  const found = await mapWithConcurrency(instances.filter(warns), async ({ context, host }) => {
    if (context === null) return [];
    const texts = textsIn(await evaluator.ask({ call: 'warnings', ...context, host }));
    return texts.map((text) => ({ use: context.use, host, text }));
  });
  return [...Map.groupBy(found.flat(), ({ use }) => use)].flatMap(([use, ofUse]) =>
    limitNotes(
      [...Map.groupBy(ofUse, ({ text }) => text)].map(([text, alike]) =>
        warned(
          use,
          text,
          alike.map(({ host }) => host),
        ),
      ),
    ),
  );
}

/** Shows what roles return from `warnings`, and in the `warnings` of their decision. */
export const roleWarnings: Check = { report: async (plan) => [...fromDecisions(plan), ...(await fromHosts(plan))] };
