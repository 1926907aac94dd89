import { printable } from '@rolecall/protocol/printable';
import { describeFinding, isRemark } from '@rolecall/protocol/run-diagnostics';
import type { RunView } from '@rolecall/protocol/run-view';
import type { ComponentChildren } from 'preact';
import { ErrorBox } from '../../parts/error-box.tsx';
import { Warnings } from '../../parts/warnings.tsx';
import { FollowUp } from './follow-up.tsx';
import { resumeHintOf } from './intent-text.ts';
import { countOf } from './status.ts';

/** Shows what stopped a run, and how to continue. `children` lists the failures of its instances. */
export function RunOutcome({ view, children }: { readonly view: RunView; readonly children?: ComponentChildren }) {
  const { created, finished, preflight } = view;
  if (created === undefined) return null;
  const findings = preflight.map((finding) => describeFinding(finding, [], created.skips));
  const hasFailed = finished !== undefined && ['failed', 'unreachable', 'cancelled'].includes(finished.outcome);
  const resume =
    hasFailed && !finished.rollback && finished.fault?.code !== 'moved' ? resumeHintOf(created) : undefined;
  return (
    <>
      {finished?.fault && <ErrorBox fault={finished.fault} />}
      <Warnings diagnostics={findings.filter(({ severity }) => severity === 'error')} />
      {children}
      {finished && created.mode !== 'plan' && <FollowUp created={created} finished={finished} />}
      {resume && (
        <p>
          Fix the cause, then {resume.action} {resume.code && <code>{resume.code}</code>}
        </p>
      )}
    </>
  );
}

/** Lists the remarks of the plan and of the run. */
export function Remarks({ view: { notes } }: { readonly view: RunView }) {
  const remarks = notes.filter(isRemark);
  if (remarks.length === 0) return null;
  return (
    <details class="remarks">
      <summary>{countOf(remarks.length, 'note')}</summary>
      <ul>
        {remarks.map(({ about, note }, i) => (
          <li key={i}>{printable(`${about}: ${note}`)}</li>
        ))}
      </ul>
    </details>
  );
}
