import type { InstanceId, RunId } from '@rolecall/protocol';
import type { Acceptance } from '@rolecall/protocol/acceptance';
import { jobOn, partsOfInstance } from '@rolecall/protocol/id-parts';
import { printable } from '@rolecall/protocol/printable';
import { describeRunWarning } from '@rolecall/protocol/run-diagnostics';
import { warningsOfInstance } from '@rolecall/protocol/run-result';
import type { InstanceView, RunView } from '@rolecall/protocol/run-view';
import { useEffect, useRef } from 'preact/hooks';
import { ChangeBox } from '../../parts/change/change-box.tsx';
import { ChangeList } from '../../parts/change/change-list.tsx';
import { foldRows } from '../../parts/change/fold-rows.ts';
import { ErrorBox } from '../../parts/error-box.tsx';
import { StatusLabel } from '../../parts/status-label.tsx';
import { Warnings } from '../../parts/warnings.tsx';
import { chainOf } from './chain.ts';
import { Output } from './output.tsx';
import { Sentence } from './sentence.tsx';
import { countOf, instanceStatusIn, nameOf, type Waits } from './status.ts';

const MAX_CHANGES = 200;

interface Props {
  readonly run: RunId;
  readonly one: InstanceView;
  readonly view: RunView;
  readonly waits: Waits;
  readonly now: number;
  readonly linkTo: (instance: InstanceId | undefined) => string;
}

/** Details of one instance: its error, what it is waiting for, its changes and its command output. */
export function InstancePanel({ run, one, view, waits, now, linkTo }: Props) {
  const title = useRef<HTMLHeadingElement>(null);
  useEffect(() => title.current?.focus(), []);
  const { word, about } = instanceStatusIn(view, one, waits);
  const { instance, job, fault, done } = one;
  const host = one.host ?? partsOfInstance(instance).host;
  const [, ...others] = waits.get(instance) ?? [];
  return (
    <section class="panel" aria-labelledby="instance">
      <div class="title">
        <h2 id="instance" tabIndex={-1} ref={title}>
          {nameOf(one)}
        </h2>
        <StatusLabel word={word} />
        <a href={`/hosts/${host}`}>Host {host}</a>
        <a href={linkTo(undefined)}>Close</a>
      </div>
      {fault ? <ErrorBox fault={fault} /> : word !== 'waiting' && about !== '' && <p>{about}</p>}
      {word === 'waiting' && (
        <p>
          It <Sentence pieces={chainOf(view, instance, waits, now)} linkTo={linkTo} />
        </p>
      )}
      {word === 'waiting' && others.map(({ gate, reason }) => <p key={gate}>Also: {printable(reason)}</p>)}
      <Changes one={one} acceptances={view.created?.acceptWarnings} />
      {view.created?.mode === 'apply' &&
        view.created.intent.is !== 'ansible' &&
        (done.length > 0 || one.doing !== 'waiting') && (
          <>
            <h3>Output</h3>
            <Output
              run={run}
              instance={job === undefined ? instance : jobOn(job.use, job.name, host)}
              linkTo={linkTo}
            />
          </>
        )}
    </section>
  );
}

/** Lists completed changes, followed by those that are planned but not done. */
function Changes({
  one,
  acceptances,
}: Pick<Props, 'one'> & { readonly acceptances: readonly Acceptance[] | undefined }) {
  const { done, planned, okCount } = one;
  const owner = { use: partsOfInstance(one.instance).use, installed: one.node?.installed };
  const completed = new Set(done.map(({ change }) => `${change.kind}:${change.key}`));
  const pending = (planned?.changes ?? []).filter(({ kind, key }) => !completed.has(`${kind}:${key}`));
  // Show failures first.
  const sorted = done.toSorted((a, b) => Number(b.outcome === 'failed') - Number(a.outcome === 'failed'));
  return (
    <>
      {done.length > 0 && <h3>Done</h3>}
      <ChangeList
        rows={foldRows(sorted.slice(0, MAX_CHANGES).map((result) => ({ ...result, ...owner })))}
        show={({ change, outcome, fault, durationMs, commands }) => (
          <ChangeBox
            key={`${change.index}:${change.kind}:${change.key}`}
            change={change}
            outcome={outcome}
            durationMs={durationMs}
            fault={fault}
            open={outcome === 'failed'}
          >
            {commands?.map(({ command }, i) => (
              <pre key={i}>$ {printable(command)}</pre>
            ))}
          </ChangeBox>
        )}
      />
      {pending.length > 0 && <h3>{done.length > 0 ? 'Planned but not applied' : 'Planned'}</h3>}
      <ChangeList
        rows={foldRows(pending.slice(0, MAX_CHANGES).map((change) => ({ change, ...owner })))}
        show={({ change }) => <ChangeBox key={`${change.kind}:${change.key}`} change={change} />}
      />
      {Math.max(done.length, pending.length) > MAX_CHANGES && (
        <p class="quiet">Only the first {MAX_CHANGES} are shown.</p>
      )}
      <Warnings
        diagnostics={warningsOfInstance(one).map((warning) =>
          describeRunWarning({ ...warning, hosts: [] }, acceptances),
        )}
      />
      {okCount > 0 && <p class="quiet">{countOf(okCount, 'resource')} unchanged</p>}
    </>
  );
}
