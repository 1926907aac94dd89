import type { RunEventOf, StoredEvent } from '@rolecall/protocol';
import { readable } from '@rolecall/protocol/diagnostic';
import { titleOf } from '@rolecall/protocol/id-parts';
import { printable } from '@rolecall/protocol/printable';
import { countOf } from './status.ts';

/** Describes an event for the run's timeline slider. */
export function eventText({ body }: StoredEvent): string {
  switch (body.event) {
    case 'created':
      return `${body.operator} started the run`;
    case 'preflight':
      return body.findings.length === 0
        ? 'preflight passed'
        : `preflight found ${countOf(body.findings.length, 'issue')}`;
    case 'decided':
      return `${body.use}: cluster roles assigned`;
    case 'graph':
      return `scheduled ${countOf(body.instances.length, 'instance')}`;
    case 'noted':
      return printable(`${body.about}: ${body.note}`);
    case 'linked':
      return `${body.host} ${body.linked ? 'reconnected' : 'went offline'}`;
    case 'gave':
      return `${body.use}${body.host === null ? '' : `@${body.host}`} published its outputs`;
    case 'cancelling':
      return `${body.operator} cancelled the run`;
    case 'rollout':
      return `${body.use}: rollout planned`;
    case 'paused':
      return `${body.operator} paused the run`;
    case 'promoted':
      return `${body.operator} ${body.overrideWindow === undefined ? 'promoted the run' : 'overrode the windows and freezes'}`;
    case 'rollingBack':
      return `planning the rollback of ${body.uses.join(', ')}`;
    case 'finished':
      return `the run ended: ${body.outcome}`;
    default:
      return printable(`${titleOf(body.instance)}: ${readable(instanceText(body))}`);
  }
}

type InstanceEvent = Extract<StoredEvent['body'], { readonly instance: unknown }>;

function instanceText(body: InstanceEvent): string {
  switch (body.event) {
    case 'planned':
      return body.outcome === 'changed'
        ? `${countOf(body.changes.length, 'resource')} to change`
        : `planned, ${body.outcome}`;
    case 'known':
      return 'desired state resolved';
    case 'held':
      return `waiting: ${body.holds.map(({ reason }) => reason).join('; ')}`;
    case 'begun':
      return `assigned to ${body.host}`;
    case 'asked':
      return `${body.done ? 'already done' : 'needs to run'}: ${body.why}`;
    case 'assigned':
      return STAGES[body.assignment.split('/')[2] ?? ''] ?? 'started';
    case 'passed':
      return `point of no return: ${body.what}`;
    case 'probed':
      return `${body.holds ? 'probe passed' : 'probe has not passed yet'}${body.why === '' ? '' : `: ${body.why}`}`;
    case 'interrupts':
      return body.reboots ? 'may reboot the host' : `may stop ${body.clusters.map(({ use }) => use).join(', ')}`;
    case 'sampled':
      return 'health recorded before the change';
    case 'soaking':
      return 'soak started';
    case 'judged':
      return body.fault?.message ?? body.verdict;
    case 'ended':
      return `${body.outcome}${body.fault === null ? '' : `: ${body.fault.message}`}`;
    case 'reported':
      return reportText(body);
  }
}

const STAGES: Readonly<Record<string, string>> = {
  stage: 'staging on the host',
  drain: 'taken out of service',
  undrain: 'returned to service',
};

function reportText({ report }: RunEventOf<'reported'>): string {
  switch (report.report) {
    case 'accepted':
      return 'accepted by the host';
    case 'resource':
      return `${report.change.kind} ${report.change.key} ${report.outcome}`;
    case 'finished':
      return `finished on the host: ${report.outcome}`;
    case 'command':
      return 'a command finished';
  }
}
