import type { RunId } from '@rolecall/protocol';
import { foldNames } from '@rolecall/protocol/fold-names';
import type { RunView } from '@rolecall/protocol/run-view';
import { link } from '../../link/link.ts';
import { useMayCall } from '../../link/may-call.ts';
import { DialogButton } from '../../parts/form/dialog-button.tsx';
import { Field } from '../../parts/form/fields.tsx';
import { pluralize } from '../../parts/text.ts';
import { rolloutsIn } from './rollout-progress.ts';
import type { Waits } from './status.ts';

interface Props {
  readonly run: RunId;
  readonly view: RunView;
  readonly waits: Waits;
}

/** The buttons of a running apply. Each explains its effect before it acts. */
export function Controls(props: Props) {
  const isActive = props.view.cancelledBy.length === 0;
  return (
    <>
      {isActive &&
        [Confirm, Promote, OverrideWindow, Pause].map((Control, index) => <Control key={index} {...props} />)}
      <Cancel key={`${isActive}`} {...props} />
    </>
  );
}

function Cancel({ run, view: { cancelledBy, created } }: Props) {
  if (!useMayCall('runs.cancel')) return null;
  const isFirst = cancelledBy.length === 0;
  return (
    <DialogButton
      label={isFirst ? 'Cancel the run' : 'Stop work in progress'}
      onSubmit={() => link.call('runs.cancel', { run })}
    >
      <p>
        {isFirst && created?.intent.is !== 'ansible'
          ? 'No new work will start. Work in progress will finish, and then the run is cancelled. Changes already made are kept.'
          : 'Work in progress is stopped where possible, and health checks are skipped. Services may be left partially changed.'}
      </p>
    </DialogButton>
  );
}

function Pause({ run, view: { pausedBy, created } }: Props) {
  const isPausable = created?.intent.is !== 'recipe' && created?.intent.is !== 'ansible';
  if (!useMayCall('runs.pause') || pausedBy !== undefined || !isPausable) return null;
  return (
    <DialogButton label="Pause" onSubmit={() => link.call('runs.pause', { run })}>
      <p>No more changes start until the run is resumed. Work in progress and soaks continue.</p>
    </DialogButton>
  );
}

function Promote({ run, view }: Props) {
  if (!useMayCall('runs.promote')) return null;
  if (view.pausedBy !== undefined)
    return (
      <DialogButton isPrimary label="Resume" onSubmit={() => link.call('runs.promote', { run, expects: [] })}>
        <p>{view.pausedBy} paused this run. It continues with its plan, and still stops at a manual gate.</p>
      </DialogButton>
    );
  const waiting = rolloutsIn(view).filter(({ behindGate }) => behindGate.length > 0);
  const expects = waiting.map(({ rollout }) => rollout.use);
  if (waiting.length === 0) return null;
  // The key closes an open dialog if the gates change.
  return (
    <DialogButton
      key={`${expects}`}
      isPrimary
      label="Promote"
      onSubmit={() => link.call('runs.promote', { run, expects })}
    >
      {waiting.map(({ rollout: { use }, behindGate }) => (
        <p key={use}>
          <b>{use}</b> continues on {foldNames(behindGate.flatMap(({ hosts }) => hosts))}, in{' '}
          {pluralize(behindGate.length, 'batch', 'batches')}.
        </p>
      ))}
    </DialogButton>
  );
}

function OverrideWindow({ run, waits }: Props) {
  const closed = [...new Set(waits.values())].flat().find(({ gate }) => gate === 'calendar');
  if (!useMayCall('runs.promote') || closed === undefined) return null;
  return (
    <DialogButton
      label="Override the window"
      onSubmit={({ reason = '' }) => link.call('runs.promote', { run, overrideWindow: reason })}
    >
      <p>The run is waiting, because {closed.reason}. It will ignore all windows and freezes from now on.</p>
      <Field label="Reason" name="reason" required hint="Recorded in the audit log" />
    </DialogButton>
  );
}

function Confirm({ run, view, waits }: Props) {
  const [step] = [...waits].find(([, reasons]) => reasons.some(({ gate }) => gate === 'confirmation')) ?? [];
  if (!useMayCall('runbooks.confirm') || step === undefined) return null;
  return (
    <DialogButton key={step} isPrimary label="Confirm" onSubmit={() => link.call('runbooks.confirm', { run, step })}>
      <p>
        The runbook continues once you confirm this step: <b>{view.instances.get(step)?.step?.title}</b>
      </p>
    </DialogButton>
  );
}
