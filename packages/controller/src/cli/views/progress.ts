import type { InstanceId, Stage, StoredEvent } from '@rolecall/protocol';
import { foldNames } from '@rolecall/protocol/fold-names';
import { jobOf, partsOfAssignment, partsOfInstance, titleOf } from '@rolecall/protocol/id-parts';
import { printable } from './printable.ts';
import { paintAction, paintOutcome, type Style } from './style.ts';

/** What is told of an event: a line `WHO | what`. */
export interface Progress {
  /** A host, a job, or what else it is about. */
  readonly who: string;
  readonly what: string;
}

/** Staging happens on all members at once, and must not look as if their change had started. */
const STARTED: Readonly<Record<Stage, string>> = {
  stage: 'staging',
  drain: 'draining',
  converge: 'started',
  undrain: 'undraining',
  job: 'started',
};

/** Lines for what was told, in its order; what many say is said once: `db-[1-3] | redis | started`. */
export const progressLines = (told: readonly Progress[]): readonly string[] =>
  [...Map.groupBy(told, ({ what }) => what)].map(
    ([what, same]) => `${foldNames(same.map(({ who }) => who))} | ${what}`,
  );

/** One event for its reader, or nothing where a reader has no use for it: `HOST | USE | what`. */
export function progressOf({ body }: StoredEvent, style: Style): Progress | undefined {
  switch (body.event) {
    case 'reported': {
      if (body.report.report !== 'resource') return undefined;
      const { change, outcome } = body.report;
      return step(
        body.instance,
        `${paintAction(style, change.action)} ${change.kind} ${printable(change.key)} ${paintOutcome(style, outcome)}`,
      );
    }
    case 'assigned':
      return step(body.instance, STARTED[partsOfAssignment(body.assignment).stage]);
    case 'begun':
      return { who: body.host, what: `${titleOf(body.instance)} | is it done already?` };
    case 'asked':
      return step(body.instance, `${body.done ? 'done already' : 'to be done'}: ${printable(body.why)}`);
    case 'known':
      return step(body.instance, 'what it wants is known now');
    case 'held':
      return step(body.instance, body.holds.map(({ gate, reason }) => `waits: ${reason} (${gate})`).join('; '));
    case 'probed':
      return step(
        body.instance,
        body.holds && body.why === '' ? `${body.probe} holds` : `${body.probe}: ${printable(body.why)}`,
      );
    case 'ended':
      return step(body.instance, paintOutcome(style, body.outcome));
    case 'passed':
      return step(body.instance, `point of no return: ${printable(body.what)}`);
    case 'linked':
      return {
        who: body.host,
        what: body.linked ? 'linked again' : 'away: what it has begun goes on there, the rest waits for it',
      };
    case 'noted':
      return { who: body.about, what: body.note };
    default:
      return undefined;
  }
}

function step(instance: InstanceId, what: string): Progress | undefined {
  if (what === '') return undefined;
  const { host, use } = partsOfInstance(instance);
  return jobOf(instance) === undefined ? { who: host, what: `${use} | ${what}` } : { who: titleOf(instance), what };
}
