import type { InstanceId, Stage, StoredEvent } from '@rolecall/protocol';
import { readable } from '@rolecall/protocol/diagnostic';
import { durationText } from '@rolecall/protocol/duration';
import { foldNames } from '@rolecall/protocol/fold-names';
import { jobOf, partsOfAssignment, partsOfInstance, titleOf } from '@rolecall/protocol/id-parts';
import { isRemark } from '@rolecall/protocol/run-diagnostics';
import type { RunView } from '@rolecall/protocol/run-view';
import { pasteable } from '../hints/pasteable.ts';
import { lastFrame } from './carriage-returns.ts';
import { printable } from './printable.ts';
import { paintAction, paintOutcome, type Style } from './style.ts';

/** A progress message, printed as `who | what`. */
export interface Progress {
  /** The subject of the message, usually a host or a job. */
  readonly who: string;
  readonly what: string;
}

/** Staging runs on all members concurrently, so it must not be shown as "started". */
const STARTED: Readonly<Record<Stage, string>> = {
  prepare: 'preparing',
  stage: 'staging',
  drain: 'draining',
  converge: 'started',
  undrain: 'undraining',
  job: 'started',
};

/** Formats messages in order, merging identical ones from different hosts: `db-[1-3] | redis | started`. */
export const progressLines = (messages: readonly Progress[]): readonly string[] =>
  [...Map.groupBy(messages, ({ what }) => what)].map(
    ([what, group]) => `${foldNames(group.map(({ who }) => who))} | ${what}`,
  );

/** Returns the progress message for an event, or undefined if even --verbose has none. */
export function progressOf({ body }: StoredEvent, style: Style, run?: RunView): Progress | undefined {
  switch (body.event) {
    case 'reported': {
      if (body.report.report !== 'resource') return undefined;
      const { change, outcome } = body.report;
      // An unnamed command's key may be a whole script.
      const key = change.key.replace(/\n.*/s, ' …');
      const subject = `${paintAction(style, change.action)} ${change.kind} ${printable(key)}`;
      const kept = change.action === 'keep' && outcome === 'ok' ? change.reason : undefined;
      return progressAbout(
        body.instance,
        `${subject} ${kept === undefined ? paintOutcome(style, outcome) : `kept: ${printable(kept)}`}`,
      );
    }
    case 'assigned': {
      const { job, step } = run?.instances.get(body.instance) ?? {};
      const started = STARTED[partsOfAssignment(body.assignment).stage];
      return progressAbout(body.instance, job && step ? `${started}: ${printable(step.title)}` : started);
    }
    case 'begun':
      return { who: body.host, what: `${titleOf(body.instance)} | checking whether it needs to run` };
    case 'asked':
      return progressAbout(body.instance, `${body.done ? 'already done' : 'needs to run'}: ${whyText(body.why)}`);
    case 'known':
      return progressAbout(body.instance, 'desired state resolved');
    case 'held':
      return progressAbout(
        body.instance,
        body.holds.map(({ gate, reason }) => `waits: ${pasteable(reason)} (${gate})`).join('; '),
      );
    case 'probed':
      // The recap lists the warnings of probes that passed.
      return progressAbout(body.instance, body.holds ? `${body.probe} passed` : `${body.probe}: ${whyText(body.why)}`);
    case 'ended':
      return progressAbout(body.instance, paintOutcome(style, body.outcome));
    case 'passed':
      return progressAbout(body.instance, `point of no return: ${printable(body.what)}`);
    case 'soaking':
      return progressAbout(body.instance, `soaking for ${durationText(body.forMs)}`);
    case 'judged':
      return progressAbout(body.instance, body.fault === null ? body.verdict : printable(body.fault.message));
    case 'paused':
      return { who: printable(body.operator), what: 'paused the run' };
    case 'promoted':
      return {
        who: printable(body.operator),
        what: body.overrideWindow === undefined ? 'promoted the run' : 'overrode the windows and freezes',
      };
    case 'rollingBack':
      return { who: body.uses.join(','), what: 'planning the rollback' };
    case 'linked':
      return {
        who: body.host,
        what: body.linked ? 'reconnected' : 'disconnected; waiting for the host to reconnect',
      };
    case 'noted':
      return isRemark(body) && body.hosts === undefined ? { who: body.about, what: pasteable(body.note) } : undefined;
    default:
      return undefined;
  }
}

export const whyText = (why: string): string => printable(readable(lastFrame(why)));

export function progressAbout(instance: InstanceId, what: string): Progress | undefined {
  if (what === '') return undefined;
  const { host, use } = partsOfInstance(instance);
  return jobOf(instance) === undefined ? { who: host, what: `${use} | ${what}` } : { who: titleOf(instance), what };
}
