// The CLI, its JSON documents and the web console all show this summary, so that they agree.

import { parseDiagnostic } from './diagnostic.ts';
import { partsOfInstance } from './id-parts.ts';
import type { InstanceView, RunView } from './run-view.ts';
import { type Risk, risksOf } from './summary/risks.ts';
import { describeUse } from './summary/services.ts';
import { usePlansOf } from './summary/use-plan.ts';

export type { Risk };

/** A plan's effect on each service, and its risks. */
export interface PlanSummary {
  readonly services: readonly { readonly use: string; readonly text: string }[];
  /** The most serious come first. */
  readonly risks: readonly Risk[];
  /** True only if there are changes, and all of them are known to restart and remove nothing. */
  readonly isHarmless: boolean;
}

export const HARMLESS = 'Nothing is restarted or removed.';

/** The heading of each kind of risk, from the most to the least serious. */
export const RISK_LABELS: Readonly<Record<Risk['kind'], string>> = {
  removal: 'Removes',
  downtime: 'Downtime',
  restart: 'Restarts',
  irreversible: 'Cannot be undone',
  unknown: 'Not known yet',
};

const pointsOfNoReturn = ({ instances }: RunView): readonly Risk[] => [
  ...new Map(
    [...instances.values()].flatMap(({ instance, job, step, planned }) =>
      step?.noReturn == null || planned?.outcome === 'ok'
        ? []
        : [
            [
              step.noReturn,
              { kind: 'irreversible', use: job?.use ?? partsOfInstance(instance).use, text: step.noReturn },
            ] as const,
          ],
    ),
  ).values(),
];

/** The losses that warnings imply, although no resource is removed. */
const LOSSES: Readonly<Record<string, string>> = {
  retention_lowered: 'older backups, after the next backup',
  password_revoked: "a secret's current value; clients that still log in with it are locked out",
};

const losses = ({ notes }: RunView): readonly Risk[] =>
  notes.flatMap(({ about, code, note }) => {
    const text = LOSSES[code ?? parseDiagnostic(note).code ?? ''];
    return text === undefined ? [] : [{ kind: 'removal', use: about, text }];
  });

/** Only its provider knows what a custom kind or a rollback deletes, and packet rules can cut clients off. */
const isOpaque = ({ planned }: InstanceView): boolean =>
  planned?.outcome === 'failed' ||
  planned?.changes.some(
    ({ kind, action }) => kind.includes('.') || kind === 'firewall' || kind === 'guardedFile' || action === 'restore',
  ) === true;

/** Summarizes the plan of a run. A recipe's steps already say what it does, so it gets only the risks. */
export function summaryOf(run: RunView): PlanSummary {
  const intent = run.created?.intent.is;
  const plans = usePlansOf(run);
  const services = (intent === 'recipe' ? [] : plans).flatMap((plan) => {
    const text = describeUse(plan, intent === 'converge');
    return text === undefined ? [] : [{ use: plan.use, text }];
  });
  const risks = [...pointsOfNoReturn(run), ...losses(run), ...plans.flatMap(risksOf)];
  return {
    services,
    risks: Object.keys(RISK_LABELS).flatMap((kind) => risks.filter((risk) => risk.kind === kind)),
    isHarmless: services.length > 0 && risks.length === 0 && ![...run.instances.values()].some(isOpaque),
  };
}
